// SPDX-License-Identifier: Apache-2.0
// The choices that a user or a command makes about how JML is read (weave.hpp).
#pragma once

#include <cstdint>
#include <string>

namespace heapsum::jml {

/// The default for a reference whose declaration and class say nothing about null.
enum class Null : std::uint8_t {
  by_annotation,  // non-null, as in JML
  by_default      // nullable
};

/// The default for integer arithmetic in clauses.
enum class Math : std::uint8_t {
  bigint,  // exact, as in JML
  java     // wraps around
};

/// The checks of the invariants of the receiver and the arguments when a method ends.
/// in_turn: each is asserted, where those before it are true.
/// apart: an arbitrary one is asserted, so that none hides another; any exception is admitted.
/// none: the method ends as it does without a contract.
enum class Exits : std::uint8_t { in_turn, apart, none };

/// A candidate invariant of a type of the source: "Outer$Inner", "size >= 0".
struct Supposed {
  std::string type, condition;
};

/// The method of a source that a question (syntax/question.hpp) is about.
struct Asked {
  std::string type, method;  // "Outer$Inner", "m"; a constructor is "<init>"
  std::size_t parameters = 0;
  std::uint32_t line = 0;  // one of its code, which tells it from its overloads
};

}  // namespace heapsum::jml
