// SPDX-License-Identifier: Apache-2.0
// One run of a Java method as plain data: its input, the call, and the outcome. Reports, JUnit tests and replay requests are
// printed from it.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/callers/calls.hpp>
#include <heapsum/java/value.hpp>

namespace heapsum::java {

struct Method {
  std::string owner{}, name{}, descriptor{};
};

struct Argument {
  std::string name{};
  std::string type{};  // for people
  Value value{};
};

struct Call {
  Method method{};
  std::optional<Argument> receiver{};
  std::vector<Argument> arguments{};
};

/// The values that the calls of a symbolic method return, from the first on.
struct GivenResults {
  Method method{};
  std::vector<Value> values{};
};

struct Outcome {
  enum class Kind : std::uint8_t { returns, throws, never_ends };
  Kind kind = Kind::returns;
  std::string exception{};  // "p.C"
  Value result{};           // only for tests, as is the next
  Heap heap{};              // the input objects keep their numbers
};

/// An invariant that must return true when the call has ended. Otherwise an AssertionError is thrown at this source location.
struct KeptInvariant {
  /// Two further operands: the result of the call, and the nearest outer object that has the invariant.
  static constexpr std::size_t kResult = 256, kOuter = 257;

  std::string owner{}, name{}, file{};
  std::uint32_t line = 0;
  bool is_static = false;
  std::vector<std::size_t>
      operands{};  // 0 is the receiver of the call, and 1 its first argument; a null receiver is skipped
};

struct Scenario {
  Heap input{};
  std::vector<GivenResults> given{};
  Call call{};
  /// If the call is that of a driver: the Java that it executes.
  std::vector<std::string> statements{};
  Outcome outcome{};
  std::vector<KeptInvariant> kept{};
  callers::Calls calls{};                // the statements as data
  std::vector<KeptInvariant> assumed{};  // a replay makes no call unless these hold of its input
};

/// The calls of a generated entry, which take its parameters in turn.
struct Sequence {
  using FieldName = std::pair<std::string, std::string>;  // the declaring class, and the name
  std::string of{};                                       // the type of the object
  std::optional<FieldName> start{};  // a static field on whose object the creation begins
  std::vector<Method> creation{};    // each is called on the result before it, if there is one
  std::vector<Method> calls{};       // on the object; all but the last may throw
  FieldName holder{};                // the static field in which the entry leaves the object
  std::set<FieldName> unobserved{};  // a test says nothing about them
};

}  // namespace heapsum::java
