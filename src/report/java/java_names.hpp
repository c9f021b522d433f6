// SPDX-License-Identifier: Apache-2.0
// Java's names for those of a lowered program (docs/java.md), as far as their spelling tells. Lowering writes '$' as '-', and
// appends a class or a number to a name that is taken. JavaView has the exact names of classes and fields.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::report {

/// "x" for x-2, "a$b" for a-b, "new" for j-new.
std::string java_variable(std::string_view name);
/// The same for a field or method, which may also end with a class: "next" for next-Node.
std::string java_member(const syntax::Program& program, std::string_view name);
/// "Outer.Inner" of Outer-Inner, "int[]" of (array int).
std::string java_type(std::string_view name);
/// "boolean", "int", …
std::string_view java_primitive(syntax::Type::Kind kind);
/// Lowering made the variable: it holds what an instruction left on the stack.
bool is_temporary(std::string_view variable);

/// What a method of the program is, by its name.
enum class JavaCall {
  method,
  constructor,  // init-C
  initialiser,  // initialise-C
  of_super,     // m-of-C
  on_anything,  // m-of-any, whose first argument is the receiver
  of_enum,  // constant-for-C, which gives the constant or static object that its argument stands for
  kept,  // kept-in-C and promised-to-be-C, their first argument, of which they assume what is true
  same_value,  // whether its arguments are one object
  constant     // constant-1, a string or a class object
};
JavaCall kind_of_call(std::string_view method);

}  // namespace heapsum::report
