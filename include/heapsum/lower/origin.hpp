// SPDX-License-Identifier: Apache-2.0
// The origin of each class, field and method of a lowered program: its member of a class file, or its role.
//
// Only this module knows how lowered names are spelled. Functions without a JavaNames go by the spelling alone, so they
// also serve a program that `heapsum lower` has printed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::lower {

struct JavaNames;

struct ClassOrigin {
  enum class Role : std::uint8_t {
    declared,
    array,
    lambda,
    stub,
    results,  // a list of what a symbolic method returns
    generated
  };
  Role role = Role::generated;
  std::string name{};  // "p/Outer$Inner", "[I", "[[Lp/C;"; empty if Java has no such class
};
ClassOrigin origin_of(const syntax::Program& program, const JavaNames& names, syntax::ClassId of);
/// Returns the class whose code has the lambda; empty if the name is not that of a lambda's class.
std::string_view host_of_lambda(std::string_view internal_name);
/// True if the lowered class was generated for an invokedynamic: a lambda, a method of a record or a switch on patterns.
bool is_class_of_call_site(std::string_view lowered_class);

struct FieldOrigin {
  enum class Role : std::uint8_t {
    declared,
    initial_value,  // holds what earlier calls left in the static field
    stands_for,     // a boolean: the object is the one in the static field
    pooled,         // a boolean: the string or box is the JDK's shared one of its value
    output,         // leads to what the program has printed
    identity_hash,
    hash_order,   // a list of arrays, in the order in which they got their identity hashes
    bookkeeping,  // no caller can observe it
    model         // any other state of a model
  };
  Role role = Role::model;
  std::string owner{}, name{};  // of the Java field, for the first three roles
};
/// `of` is not an array class.
FieldOrigin origin_of(const syntax::Program& program, const JavaNames& names, syntax::ClassId of,
                      syntax::FieldSlot slot);

/// The fields of a list of results, and of the list of printed strings.
inline constexpr std::string_view kListNext = "next", kResultValue = "value", kPrintedText = "text",
                                  kPrintedIsError = "is-err";

enum class MethodRole : std::uint8_t {
  method,
  constructor,
  initialiser,
  of_super,     // the target of a call on `super`
  on_anything,  // its first argument is the receiver
  of_enum,      // returns the constant or static object that its argument stands for
  kept,         // assumes facts of its first argument, and returns it
  same_value,   // `==` on its arguments
  constant      // returns a string literal or a class object
};
/// The name does not tell a constructor from another method.
MethodRole role_by_name(std::string_view method);
MethodRole role_of(const syntax::Program& program, const syntax::Invoke& call);
/// True for a method such as access$000, by which classes before Java 11 use the private members of their outer class.
bool is_accessor(std::string_view lowered);
/// True if a Java method of this name may have been lowered under that one.
bool may_be_lowered_as(std::string_view java_method, std::string_view lowered);

/// Java's names for a variable, a field or method, and a type.
std::string source_variable(std::string_view name);
std::string source_member(const syntax::Program& program, std::string_view name);
std::string source_type(std::string_view name);
/// Returns the first word of a generated name.
std::string_view stem_of_name(std::string_view name);
/// Returns how many characters of its qualified Java name a lowered class has kept.
std::size_t kept_characters(std::string_view lowered_class);

/// True if no source has the expression's method.
bool is_in_model(const syntax::Program& program, syntax::ExprId at);
/// True if the expression is a test of the assumption that final fields close no cycle.
bool compares_ages(const syntax::Program& program, syntax::ExprId at);
/// True if the variable holds what an instruction left on the stack.
bool is_stack_variable(std::string_view variable);
/// Returns what such a variable holds where it is read.
std::optional<syntax::ExprId> held_by(const syntax::Program& program, std::string_view variable,
                                      syntax::ExprId read);

/// For a loop over an array, javac adds variables for the array, its length and the index.
struct ForEachVariable {
  std::optional<syntax::ExprId> copy_of;  // none for the index
};
std::optional<ForEachVariable> for_each_variable(const syntax::Program& program,
                                                 std::string_view variable, syntax::ExprId read);

struct ConstantOrigin {
  std::vector<char16_t> text{};
  bool is_class = false;  // the text is its name
};
std::optional<ConstantOrigin> constant_returned_by(const syntax::Program& program,
                                                   const syntax::Invoke& call);

struct NamedOrdinal {
  syntax::ClassId of;
  std::vector<char16_t> name;
  std::int64_t ordinal;
};
/// Finds the constructor calls that begin with a string literal and a number, as those of enum constants do.
std::vector<NamedOrdinal> constructor_calls_with_ordinals(const syntax::Program& program);

struct InitialiserStart {
  syntax::FieldSlot flag;  // static; true once the initializer has begun
  std::string of;          // an internal name
};
/// Recognizes the expression that runs a class initializer unless it has begun.
std::optional<InitialiserStart> initialiser_started_by(const syntax::Program& program,
                                                       const JavaNames& names, syntax::ExprId at);

}  // namespace heapsum::lower
