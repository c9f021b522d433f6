// SPDX-License-Identifier: Apache-2.0
// The declarations of a Java source: its types with their fields and methods, and the JML that belongs to each. Bodies stay tokens.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "specification.hpp"
#include "token.hpp"

namespace heapsum::jml {

/// What a declaration says of null; usual: nothing.
enum class Nullness : std::uint8_t { usual, nullable, non_null };

struct Variable {
  enum class Kind : std::uint8_t { java, ghost, model };
  std::string type;  // as written, without annotations and `final`: "List<T>", "int..."
  std::string name;
  Span where;  // of the name
  Nullness nullness = Nullness::usual;
  bool is_static = false;
  std::optional<RegionWords> region{};
  Kind kind = Kind::java;
  bool is_final = false;
  std::optional<Span> hidden_by{};  // the modifier `private` of a spec_public field
  std::string_view spelling{};      // the name of a field, in the source
  Tokens initial{};                 // the value of a ghost field

  [[nodiscard]] bool is_reference() const;
};

/// The defaults that a type or method sets for the clauses and declarations in it.
struct Defaults {
  Nullness nullness = Nullness::usual;
  std::optional<Math> math{};
  void set_by(const Specification& s);
};

struct MethodOutline {
  std::string name;             // of a constructor: that of its class
  Span where;                   // of the name
  std::string type_parameters;  // "<T>" or empty
  std::string result;           // empty: a constructor
  std::vector<Variable> parameters;
  std::vector<std::string> throws;
  Nullness nullness = Nullness::usual;
  bool is_static = false, is_private = false, is_abstract = false, has_body = false;
  std::uint32_t body = 0, end = 0;  // behind its braces; where there is none, at the semicolon
  Stretch code{};                   // the tokens between its braces
  bool is_pure = false, is_helper = false;
  bool is_implicit = false;  // a constructor that javac generates
  Defaults defaults{};
  Specification contract{};

  [[nodiscard]] bool is_constructor() const { return result.empty(); }
  [[nodiscard]] std::string parameter_list() const;  // "int a, Node b"
  [[nodiscard]] std::string argument_list() const;   // "a, b"
};

/// "model T m(…) { return e; }". Without such a body, `value` is empty and clauses cannot use it.
struct ModelMethod {
  MethodOutline head;
  Tokens value;
};

struct TypeOutline {
  enum class Kind : std::uint8_t { plain, interface, enumeration, record, annotation };
  Kind kind = Kind::plain;
  std::string name;                // "Outer$Inner"
  std::string simple;              // "Inner"
  Span where;                      // of the name
  std::string type_parameters;     // "<T>" or empty
  std::vector<std::string> above;  // its direct supertypes, as written: "p.Scale<int[]>"
  std::vector<Variable> fields;
  std::vector<MethodOutline> methods;
  std::vector<ModelMethod> model_methods;
  std::map<std::string, std::vector<Tokens>> groups;  // the locations in each data group
  Specification clauses;                              // that belong to no method
  Defaults defaults{};
  std::uint32_t close = 0;  // of its last brace
  bool is_static = true, is_abstract = false, is_private = false, is_pure = false;
  bool has_semicolon = true;  // of an enum: after its constants
  std::size_t file = 0;       // among the sources that are woven together
};

struct Outline {
  Tokens tokens;
  std::string package;               // "p.q" or empty
  std::vector<std::string> imports;  // "p.q.C", "p.q.*"
  std::uint32_t behind_imports = 0;
  std::vector<TypeOutline> types;  // a nested type comes before the one around it
  bool has_jml = false;            // a JML comment, somewhere
  bool says_null = false;          // @NonNull or @Nullable
  std::vector<Span> astray{};      // keywords `region` that stand before no field or parameter
  Specification stray{};           // JML that belongs to no type
  std::vector<Span> unread{};      // JML comments in initializers and other such places
};

/// The parts of "<A, B<C, D>>" or of "T<A, B<C, D>>": "A" and "B<C,D>".
std::vector<std::string> between_angles(std::string_view type);
/// "<T extends Node>" → "<T>": what a type takes.
std::string arguments_of(const std::string& parameters);

/// The modifiers that a declaration has in Java and in JML.
struct Prefix {
  std::vector<Token> modifiers{};
  std::vector<std::string_view> annotations{};  // their simple names
  Specification jml{};

  [[nodiscard]] bool has(std::string_view modifier) const;
  [[nodiscard]] Nullness nullness() const;
  [[nodiscard]] bool is_pure() const;
};

/// Moves the ghost and model members, the data groups and the clauses of a type from `from` into the type.
void take_members(Specification& from, TypeOutline& type);
/// "a = 1, b[] = {…}" behind its type.
std::vector<Variable> declarators(const Tokens& words, Stretch in);
/// "T a": the index of the name, in a declaration that ends before `end` or at its first "=" or ",".
std::size_t declared_name(const Tokens& words, Stretch in);
/// Returns the index behind the ">" that closes the "<" at `open`.
std::size_t behind_angles(const Tokens& words, std::size_t open);

/// Total: of what is not Java it says what it understood; javac complains about the rest.
Outline outline_of(std::string_view text);

}  // namespace heapsum::jml
