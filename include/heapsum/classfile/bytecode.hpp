// SPDX-License-Identifier: Apache-2.0
// Small queries about instructions and type names, for the code that walks bytecode.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <heapsum/classfile/class_file.hpp>

namespace heapsum::classfile {

/// The field in which javac records whether assertions are off.
inline constexpr std::string_view kAssertionsOff = "$assertionsDisabled";

inline bool is_within(Opcode op, Opcode first, Opcode last) { return op >= first && op <= last; }
/// Returns how many opcodes after `first` it comes.
inline std::size_t offset(Opcode first, Opcode op) {
  return static_cast<std::size_t>(op) - static_cast<std::size_t>(first);
}
/// Any invoke instruction but invokedynamic.
inline bool is_call(Opcode op) {
  return is_within(op, Opcode::invokevirtual, Opcode::invokeinterface);
}

template <typename Kind>
const Kind& constant_of(const ClassFile& file, const Instruction& i) {
  return file.pool.get<Kind>(std::get<PoolOperand>(i.operand).constant);
}
inline const FieldRef& field_of(const ClassFile& file, const Instruction& i) {
  return constant_of<FieldRef>(file, i);
}
inline const MethodRef& called(const ClassFile& file, const Instruction& i) {
  return constant_of<MethodRef>(file, i);
}

/// Returns the method that links the call site; null if its handle names a field.
const MethodRef* bootstrap_of(const ClassFile& file, const InvokeDynamic& site);

/// Counted in words, of which a long or a double has two.
struct StackEffect {
  std::size_t takes, puts;
};
/// Not meaningful for the instructions that only move words: loads, stores, shuffles and casts.
StackEffect stack_effect(const ClassFile& file, const Instruction& i);

/// Returns the targets of a jump or switch.
std::vector<Pc> targets(const Instruction& i);
/// The next instruction may follow it.
bool goes_on(const Instruction& i);
/// The class has an initialiser that does more than ask whether assertions are on.
bool has_initialiser(const ClassFile& c);

/// javac repeats a public method that a public class inherits from a package-private one. The copy only calls the original.
bool is_visibility_bridge(const ClassFile& c, const Method& m);

/// Neither the class nor one around it is private, local or anonymous.
bool is_nameable_outside(const ClassFile& c);

/// Returns "I", "[I" or "Ljava/lang/String;".
std::string descriptor_of(const FieldType& type);
/// Returns "[I" or "java/lang/String".
std::string name_of(const FieldType& type);
/// Returns the element type of an array type. The result points into `array`.
FieldType element_of(const std::string& array);
/// Returns "Inner" for "p/Outer$Inner".
std::string simple_name(const std::string& name);
/// Returns "p/Outer" for "p/Outer$Inner".
std::string top_level(const std::string& name);

}  // namespace heapsum::classfile
