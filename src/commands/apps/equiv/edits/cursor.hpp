// SPDX-License-Identifier: Apache-2.0
// A position in bytecode whose words are value numbers: equal numbers stand for equal values [jvms, 2.6].
//
// A cursor runs through the instructions that only move or compute words or read a field of `this`, and into helpers. It stops at each *operation*: an
// instruction that uses the heap, calls, may throw, or branches on a value that is not known.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "bytecode/writer.hpp"

namespace heapsum::equiv {

/// An int constant is its own number. A long or double has its number in both of its words.
using ValueNumber = std::int64_t;
/// An opcode with its operands and arguments.
using Operation = std::vector<std::int64_t>;

class ValueNumbers {
 public:
  static constexpr ValueNumber kNull = std::int64_t{1} << 32, kThis = kNull + 1, kUnset = kNull + 2;

  /// Returns the number of the operation's result.
  ValueNumber of(const Operation& operation) {
    return known_.try_emplace(operation, kUnset + 1 + std::ssize(known_)).first->second;
  }
  /// Returns the n-th of the values of which nothing is known.
  ValueNumber any(std::int64_t n) { return of({-1, n}); }

  classfile::ConstantTable constants{};

 private:
  std::map<Operation, ValueNumber> known_{};
};

struct Activation {
  const classfile::ClassFile* file;
  const classfile::Code* code;
  std::size_t at = 0;  // an index of an instruction
  std::vector<ValueNumber> locals{}, stack{};
  auto operator<=>(const Activation&) const = default;

  [[nodiscard]] const classfile::Instruction& instruction() const { return code->instructions[at]; }
};

struct Cursor {
  /// Returns the activation of the method that the caller calls next, if that is a helper.
  using Helper = std::function<std::optional<Activation>(const Activation& caller)>;
  struct Exit;

  std::vector<Activation> frames;  // the outermost first
  ValueNumber heap =
      ValueNumbers::kUnset;      // the result of the last operation that may have written a field
  bool is_constructing = false;  // final fields may still change
  bool has_looped = false;       // it has jumped back
  bool is_lost = false;          // the code is not understood
  bool operator<(const Cursor& other) const {
    return std::tie(frames, heap) < std::tie(other.frames, other.heap);
  }

  /// Runs up to the next operation.
  void advance(ValueNumbers& numbers, const Helper& helper);
  /// Returns that operation. All forms of a comparison and of its negation are one.
  Operation operation(ValueNumbers& numbers) const;
  /// Returns the ways on from it. `result` stands for what it returns or throws.
  [[nodiscard]] std::vector<Exit> exits(ValueNumber result) const;
};

struct Cursor::Exit {
  std::string_view caught;  // the class that a handler takes; empty if nothing is thrown
  Cursor cursor;
};

}  // namespace heapsum::equiv
