// SPDX-License-Identifier: Apache-2.0
// Implied invariants: what a checker takes for granted, as generated methods. They are assumed and asserted like the user's, so
// every strategy and every replay knows them.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/syntax/descent.hpp>

namespace heapsum::syntax {

enum class Implied : std::uint8_t {
  tree,      // no node is reached twice along the links
  keys,      // each node has keys of one class
  elements,  // the same, but a key may be null
  sentinel   // one field of the sentinel is as its initializer left it
};

inline constexpr const char* kNoTree =
    "--assume-tree: the invariant descends no links from a field of its object";
inline constexpr const char* kHintForNoTree =
    "the option is for a recursion or a loop that goes from a node to its children";

/// Takes "m" or "C.m". Returns nothing for any other method.
std::optional<Implied> implied_by(std::string_view method);
inline std::optional<Implied> implied_by(const Method& method) { return implied_by(method.name); }

/// It is the second walk of an implied invariant, which removes the marks of the first.
bool only_clears_marks(const Method& method);

/// Returns what the implied invariant says, as a phrase: "a tree along left and right".
std::string meaning_of(const Program& program, MethodId implied);

/// Returns the invariants that the entry assumes: those of the user, and the implied ones.
std::set<MethodId> named_invariants(const Program& program);
std::vector<MethodId> implied_invariants(const Program& program);

/// Adds implied invariants to a program that is not checked yet. Each function returns their names, as "C.m".
class Implier {
 public:
  /// Takes the name of a type and an expression. Returns the expression for the object that this one stands for.
  using Resolver = std::function<std::string(const std::string&, const std::string&)>;
  using Names = std::vector<std::string>;
  /// Returns the roles of a checked program with these invariants.
  using RolesOf = std::function<Roles(const Program&, const std::set<MethodId>& invariants)>;

  /// Returns nothing if the program has errors. It must outlive the result.
  static std::optional<Implier> of(Program& program, const Names& invariants,
                                   Resolver resolver = {}, const RolesOf& roles = {});

  [[nodiscard]] const Program& checked() const { return checked_; }
  [[nodiscard]] const Descent& descent() const { return descent_; }
  /// Returns the name of the class that declares the field, also of a static one, and the field's own.
  [[nodiscard]] std::pair<std::string, std::string> name_of(const FieldOf& f) const;

  /// These return no name if the invariants descend no structure.
  Names add_tree();
  Names add_keys(Implied kind, const std::vector<FieldOf>& keys, const std::string& of_class);

  /// `initial` is a static field of the input, which an initializer stores in the sentinel's field. It is assumed to have the value
  /// that this field has there.
  std::string add_sentinel(const FieldOf& f, const std::pair<std::string, std::string>& initial);

  /// Wraps the entry in the assumption that these arguments are null or of the class.
  void assume_arguments(const std::vector<std::size_t>& parameters, const std::string& of_class);

 private:
  struct Walk;

  Implier(Program& program, Program checked, Resolver resolver);

  void read_invariants(const Names& invariants, const RolesOf& roles);

  [[nodiscard]] std::optional<ClassId> class_of_nodes() const;
  [[nodiscard]] std::string read(const FieldOf& f, const std::string& variable, ClassId of) const;
  [[nodiscard]] std::string listed(const std::vector<FieldOf>& fields) const;
  Names add_walks(const Walk& walk);
  ExprId parsed(const std::string& text);
  MethodId add_method(const std::string& name, std::vector<Parameter> parameters,
                      const std::string& body);

  Program& program_;
  Program checked_;
  Resolver resolver_;
  Descent descent_;
  std::string holder_;  // the class of the first invariant
  Span where_{};
};

/// Returns the name of the method that says that the sentinel's field is unchanged.
std::string sentinel_invariant(const std::string& field);
/// Returns the name of the implied invariant without what sets it apart from others of its kind.
std::string implied_name(Implied kind);

}  // namespace heapsum::syntax
