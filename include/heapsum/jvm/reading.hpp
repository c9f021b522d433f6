// SPDX-License-Identifier: Apache-2.0
// One step through the objects that a result, a receiver or an argument reaches. helper/fuzzing/Graph.java takes the steps depth
// first, so a test can repeat any prefix of a run's readings.
#pragma once

#include <cstddef>
#include <string>

#include <heapsum/jvm/draws.hpp>

namespace heapsum::jvm {

struct Reading {
  // `seen` has one of these kinds, or one of Seen.
  static constexpr char kEntered = 'W';             // an object, whose parts are the next readings
  static constexpr char kSame = '=', kApart = '!';  // its text is an earlier expression
  static constexpr char kDeclared =
      ':';                              // the expression is a declaration; its text is the variable
  static constexpr char kThrown = 'X';  // its text is the exception's simple name
  /// A container, whose parts are the next readings. Its text lists the elements, and its bits are a hash that ignores their order.
  static constexpr char kOrdered = 'Q', kUnordered = 'U';
  /// The last reading of a result that was not read to its end. Its bits are a hash of the objects that are left, with their
  /// private fields, or 0 if they are too many.
  static constexpr char kCut = '>';
  /// The search for effects assumes that a generated test has so many readings.
  static constexpr std::size_t kAsserted = 80;

  std::size_t result = 0;    // the index in TestRun::seen of the value that it starts from
  std::string expression{};  // Java, in which "@2@" stands for the value with the index 2
  bool is_primitive = false;
  Seen seen{};
  bool uses_iterator = false;  // the expression tests or advances one
  std::string methods{};       // the names of those that lead from the result to it, with spaces
};

}  // namespace heapsum::jvm
