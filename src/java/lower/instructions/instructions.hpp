// SPDX-License-Identifier: Apache-2.0
// What each kind of instruction does to the body that is being lowered.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "body/flow.hpp"
#include "body/references.hpp"
#include "contracts/frames.hpp"

namespace heapsum::lower {

using classfile::Instruction, classfile::MethodRef, classfile::Opcode;

/// The parts of a method's body. Each uses only those above it.
struct Body {
  explicit Body(const MethodCode& of) : method(of) {}

  const MethodCode& method;
  Symbols& symbols = method.symbols;
  Hierarchy& hierarchy = method.hierarchy;
  RelocatableBody result{};
  Blocks blocks = blocks_of(method.declared());
  Variables variables{symbols};
  Expressions expr{method, result};
  Operands stack{expr, variables};
  TypeArguments types{method};
  Locals locals{method, expr, stack, variables};
  Flow flow{method, blocks, locals, expr, stack, variables};
  References refs{method, expr, stack};
  Frames frames{method, expr, stack};
};

// These return false for an instruction of another kind.
bool constant_instruction(Body& b, const Instruction& i);
bool number_instruction(Body& b, Opcode op);
bool object_instruction(Body& b, const Instruction& i);
bool array_instruction(Body& b, const Instruction& i);
bool call_instruction(Body& b, const Instruction& i);
bool dynamic_instruction(Body& b, const Instruction& i);
/// `at` is the next instruction, and advances if that is lowered too.
bool jump_instruction(Body& b, const Instruction& i, std::size_t& at);

// constants.cpp
void push_constant(Body& b, const classfile::Constant& c);
void push_class(Body& b, const std::string& of);
void push_text(Body& b, std::string_view literal);
/// Pushes the known value of a static field whose class is not initialized. Returns false for other fields.
bool push_known_field(Body& b, const classfile::FieldRef& ref);

// array_loops.cpp
syntax::NewArray new_array(Body& b, const std::string& type, const Value& length);
void new_arrays(Body& b, const Instruction& i);
/// Pushes the copy that clone() makes of an array. Returns false for other methods.
bool copy_array(Body& b, const MethodRef& ref);

// conditions.cpp
/// `holds` is true where the instruction does not jump, or where it does if `jumps`.
struct Condition {
  syntax::ExprId holds{};
  bool jumps = false;
  std::optional<bool> known{};  // whether it jumps
  Value made{};                 // the effects and variables of its operands
};
/// Pops the operands of a conditional jump.
Condition condition_of(Body& b, const Instruction& i);
/// The same for a jump after lcmp, fcmpl and the like.
Condition condition_of(Body& b, const Instruction& i, Opcode ordered_by);
/// Pushes -1, 0 or 1 for such a comparison without a jump.
void push_order(Body& b, Opcode by);

// calls.cpp
std::vector<Value> pop_arguments(Body& b, const std::vector<classfile::FieldType>& parameters);
/// Calls `method` in the place of `ref`, and pushes the result, if there is one.
void call_member(Body& b, const MethodRef& ref, const Value& on, const Member& method,
                 const std::vector<Value>& values);
void call_virtual(Body& b, const MethodRef& ref, const Value& on, const std::vector<Value>& values);
/// Pops a fresh object, and calls its constructor. An AssertionError then gets the message.
void construct(Body& b, const MethodRef& ref, const std::vector<Value>& values,
               const std::optional<Value>& message = {});
/// An `assert` throws what is made there.
bool is_assert(const MethodCode& method, classfile::Pc made_at);

// modelled_calls.cpp
void call_model(Body& b, const MethodRef& ref, const ModelName& m,
                const std::vector<Value>& values);
/// These call a model in the place of the method, or return false. For the first the arguments are still on the stack.
bool replace_call(Body& b, const Instruction& i, const MethodRef& ref);
bool replace_call(Body& b, const MethodRef& ref, const std::vector<Value>& values);

// strings.cpp
/// Replaces the call of hashCode in a switch on a string by calls of equals, or returns false.
bool switch_on_string(Body& b, const Instruction& i);
/// Replaces getfield or putfield of f by a call of a model's get$f or set$f, or returns false.
bool access_by_model(Body& b, const Instruction& i);

// library_calls.cpp
void note_stores(Body& b, const Instruction& i, const MethodRef& ref);
void note_default_charset(Body& b, const MethodRef& ref);
void note_default_locale(Body& b, const MethodRef& ref);
std::optional<Value> make_message(Body& b, const Instruction& i, const MethodRef& ref);
void note_arrays_as_elements(Body& b, const Instruction& i, const MethodRef& ref);
void assume_comparable(Body& b, const MethodRef& ref);
void dispatch(Body& b, const MethodRef& ref);

}  // namespace heapsum::lower
