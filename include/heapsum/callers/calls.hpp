// SPDX-License-Identifier: Apache-2.0
// The calls of one caller as data (docs/decisions/0032-one-caller.md). Drivers, walks and the search of states all return this
// value, and the rules of a careful caller judge it. Printed Java is only its output.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace heapsum::callers {

struct Operand {
  enum class Kind : std::uint8_t {
    literal,  // a number, a string or a class
    null,
    result,     // of an earlier call
    container,  // a new array or collection of its parts
    lambda      // its part, if it has one, is what it returns or captures
  };

  Kind kind = Kind::literal;
  std::size_t call = 0;  // the index of that earlier call
  std::vector<Operand> parts{};
};

/// A constructor, a method, or the read or write of a field.
struct Call {
  enum class Outcome : std::uint8_t { unknown, returns, returns_true, throws };

  std::string owner{}, name{}, descriptor{};  // "p/C", "m" and "(I)V"; a field has that of its type
  bool has_receiver = false;                  // it is the first operand
  std::vector<Operand> operands{};
  std::size_t count = 1;  // a loop makes the call so often
  Outcome outcome = Outcome::unknown;
  bool writes = false;        // it is made in order to change an object
  std::size_t statement = 0;  // the index of the printed statement that has it, or that it guards

  [[nodiscard]] bool is_field() const { return !descriptor.starts_with('('); }
  [[nodiscard]] std::size_t first_argument() const { return has_receiver ? 1 : 0; }
};

/// In the order in which they run, so a call among the operands of another comes before it.
using Calls = std::vector<Call>;

}  // namespace heapsum::callers
