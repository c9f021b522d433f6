// SPDX-License-Identifier: Apache-2.0
// The origins of the operands in one method's bytecode. It is evidence for labels and for the choice of inputs, and proves nothing.
#pragma once

#include <bitset>
#include <cstddef>
#include <optional>
#include <vector>

#include <heapsum/analysis/position_samples.hpp>
#include <heapsum/classfile/class_file.hpp>

namespace heapsum::analysis {

/// By number, without the receiver.
using Parameters = std::bitset<64>;

struct ValueOrigin {
  // At most one of these two is set: the value is, on every path, that parameter or the result of that instruction.
  // Casts, conversions and unboxing keep a value.
  std::optional<std::uint8_t> parameter{};
  const classfile::Instruction* producer = nullptr;
  bool is_scaled = false;   // it is that value after arithmetic with constants
  Parameters from{};        // all that it depends on; a counter depends on its limit
  Parameters summands{};    // the numbers among them that reach it by +, -, *, / and shifts alone
  Parameters element_of{};  // the arrays and collections that it is an element of, at any depth
  PositionSamples samples{};

  /// Returns the parameters that the elements of this value are elements of.
  [[nodiscard]] Parameters containers() const {
    return parameter ? Parameters().set(*parameter) : element_of;
  }
  bool operator==(const ValueOrigin&) const = default;
};

class DataFlow {
 public:
  /// The method has code.
  DataFlow(const classfile::ClassFile& c, const classfile::Method& m);

  /// Returns the word of the operand stack before an instruction; depth 0 is the top.
  [[nodiscard]] ValueOrigin operand(const classfile::Instruction& i, std::size_t depth) const;
  /// Returns the arguments of a call, without the receiver.
  [[nodiscard]] std::vector<ValueOrigin> arguments(const classfile::Instruction& call) const;
  /// Returns the lengths of the array that the instruction allocates, if it allocates one.
  [[nodiscard]] std::vector<ValueOrigin> sizes(const classfile::Instruction& i) const;

 private:
  const classfile::ClassFile* file_;
  const classfile::Code* code_;
  std::vector<std::vector<ValueOrigin>> stacks_;  // by instruction
};

/// The instruction orders two numbers, or a number and 0.
bool is_comparison(classfile::Opcode op);
/// The instruction loads or stores an element of an array.
bool is_element_access(classfile::Opcode op);

}  // namespace heapsum::analysis
