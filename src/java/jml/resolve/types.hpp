// SPDX-License-Identifier: Apache-2.0
// Resolves the names of types and members among the sources that are woven together.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "read/outline.hpp"

namespace heapsum::jml {

using TypeArguments = std::map<std::string, std::string>;  // by type variable

/// A supertype, and its type arguments as the subtype sees them.
struct Ancestor {
  const TypeOutline* type;
  TypeArguments arguments{};
};

/// A field, with its type as the type that was asked sees it.
struct FoundField {
  const TypeOutline* owner = nullptr;  // null: there is none
  const Variable* field = nullptr;
  std::string type{};
};

class Types {
 public:
  explicit Types(const std::vector<Outline>& files);

  [[nodiscard]] const std::vector<Outline>& files() const { return files_; }
  /// Returns the type that "p.C<T>" means inside `from`; null if no source declares it.
  [[nodiscard]] const TypeOutline* named(std::string_view name, const TypeOutline& from) const;
  /// Returns null for a top-level type.
  [[nodiscard]] const TypeOutline* outer(const TypeOutline& type) const;
  /// The type and its supertypes in the sources, each after its own supertypes.
  [[nodiscard]] const std::vector<Ancestor>& lineage(const TypeOutline& type) const;
  /// A declared or inherited field.
  [[nodiscard]] FoundField field(const TypeOutline& type, std::string_view name) const;
  /// The same, or a field of an enclosing type.
  [[nodiscard]] FoundField visible_field(const TypeOutline& type, std::string_view name) const;
  /// The declared and inherited methods of that name, model methods included.
  [[nodiscard]] std::vector<const MethodOutline*> methods(const TypeOutline& type,
                                                          std::string_view name) const;
  /// A model field has a value if a represents clause gives it one; a model method, if it returns an expression.
  [[nodiscard]] bool is_represented(const Variable& model) const;
  [[nodiscard]] bool is_without_value(const MethodOutline& method) const;
  [[nodiscard]] bool is_model(const MethodOutline& method) const;
  /// Returns what a ghost variable "x" or a model method "m(" gets behind its name, so that no Java code can mean it.
  [[nodiscard]] std::string ghost_suffix(std::string_view name) const;
  [[nodiscard]] std::string java_name(const Variable& field) const;
  /// Some ghost field of that name has a suffix.
  [[nodiscard]] bool is_renamed(std::string_view field) const;

 private:
  void add_lineage(const Ancestor& of, std::vector<const TypeOutline*>& seen,
                   std::vector<Ancestor>& into) const;

  const std::vector<Outline>& files_;
  std::set<std::string, std::less<>> java_words_{};  // a called one with its "("
  mutable std::map<const TypeOutline*, std::vector<Ancestor>> lineages_{};
};

std::string substituted(std::string_view type, const TypeArguments& arguments);
/// The first bound of each variable of "<T extends Node, U>".
TypeArguments bounds_of(const std::string& type_parameters);
/// Without type arguments and qualifiers: "List[]" for "java.util.List<T>...".
std::string erased(std::string_view type);
/// The Java type that holds values of a JML type; empty if there is none, as for \real or \seq.
std::string java_type(const std::string& type);
/// The model field that "represents x = e" defines, and the index of e; an empty name for other forms.
std::pair<std::string_view, std::size_t> represented_by(const Said& represents);

}  // namespace heapsum::jml
