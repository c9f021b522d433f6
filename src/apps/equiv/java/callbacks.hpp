// SPDX-License-Identifier: Apache-2.0
// The calls of the JDK that cannot call the program back, because they get none of its objects.
#pragma once

#include <optional>

#include <heapsum/classfile/class_file.hpp>
#include <heapsum/programs/data_flow.hpp>

namespace heapsum::equiv {

/// The call sites of one method. A value is *inert* if it is a number, a string or a box, or an array of these.
class CallOperands {
 public:
  /// The method has code.
  CallOperands(const classfile::ClassFile& c, const classfile::Method& m) : file_(c), method_(m) {}

  /// The receiver and all arguments of the call or the invokedynamic instruction are inert.
  bool are_inert(const classfile::Instruction& call);
  /// The method is a static initializer that only builds values and collections of the JDK, and gets no object of the program.
  [[nodiscard]] bool is_closed_initializer() const;

 private:
  programs::ValueOrigin operand(const classfile::Instruction& i, std::size_t depth);
  [[nodiscard]] bool is_inert(const programs::ValueOrigin& value) const;
  bool has_inert_varargs(const classfile::Instruction& call);

  const classfile::ClassFile& file_;
  const classfile::Method& method_;
  std::optional<programs::DataFlow> flow_{};
};

}  // namespace heapsum::equiv
