// SPDX-License-Identifier: Apache-2.0
// The calls of the JDK that cannot call the program back, because they get none of its objects.
#pragma once

#include <optional>

#include <heapsum/classfile/class_file.hpp>
#include <heapsum/programs/data_flow.hpp>

namespace heapsum::equiv {

/// A value is *inert* if it is a number, a string or a box, or an array of these.
bool is_inert_type(const classfile::FieldType& type);

/// The call sites of one method.
class CallOperands {
 public:
  /// The method has code.
  CallOperands(const classfile::ClassFile& c, const classfile::Method& m) : file_(c), method_(m) {}

  /// The receiver and all arguments of the call or the invokedynamic instruction are inert.
  bool are_inert(const classfile::Instruction& call);
  /// The invokedynamic instruction concatenates inert values.
  bool is_inert_concatenation(const classfile::Instruction& site);
  /// The first argument of the call is inert.
  bool has_inert_key(const classfile::Instruction& call);

 private:
  programs::ValueOrigin operand(const classfile::Instruction& i, std::size_t depth);
  [[nodiscard]] bool is_inert(const programs::ValueOrigin& value) const;
  bool has_inert_varargs(const classfile::Instruction& call);

  const classfile::ClassFile& file_;
  const classfile::Method& method_;
  std::optional<programs::DataFlow> flow_{};
};

}  // namespace heapsum::equiv
