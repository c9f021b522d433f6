// SPDX-License-Identifier: Apache-2.0
// The rules for a lowered Java program: the primitives of the abstract models, and the fields that mean more than their value.
// src/java/models/abstract/README.md says what the models ask of a prover.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <span>
#include <string>

#include <heapsum/lower/lower.hpp>

#include "strings.hpp"

namespace heapsum::prover {

/// Code that the prover does not understand where the condition holds.
struct Refusal {
  Term when = kFalse;
  std::string what{};
};

/// Returns the classes that are not the user's.
std::set<syntax::ClassId> library_classes(const syntax::Program& program,
                                          const lower::JavaNames& names);

class Library {
 public:
  struct Result {
    Value value{kTrue};
    Refusal refusal{};
  };

  Library(Memory& m, const lower::JavaNames& names);

  [[nodiscard]] const lower::JavaNames& names() const { return names_; }
  /// Returns the internal name; it is empty for a class that lowering has generated.
  [[nodiscard]] std::string java_name(syntax::ClassId of) const;
  [[nodiscard]] bool is_users(syntax::MethodId method) const;

  /// Returns nothing if the method is not a primitive. The arguments have no receiver.
  std::optional<Result> primitive(State& s, syntax::MethodId method, std::span<const Value> values);
  Value literal(const std::u16string& text) { return strings().literal(text); }

  /// Applies to reads and writes.
  Refusal refusal(FieldId field, Value object);
  /// Applies to each call. The values begin with the receiver.
  Refusal refusal_of_call(syntax::MethodId method, std::span<const Value> values);
  /// Applies to `instanceof`.
  Refusal refusal_of_test(syntax::MethodId in, Value object, syntax::ClassId of);
  /// Applies to reads of an array.
  Refusal refusal_of_element(Value array, syntax::Type element);
  /// Returns the value of a field that has no column.
  std::optional<Value> computed(FieldId field, Value object);
  /// Assumes what a write of the field says of the input.
  void note_write(State& s, FieldId field, Value object, Value value);
  /// Returns the value as it is stored. The type arguments of its new holder say nothing of an object whose type was known.
  Value as_stored(Value value);
  void note_parameter(Value value) { parameters_.insert(value.term); }

 private:
  enum class Role : std::uint8_t {
    plain,
    is_allocated,
    is_pooled,
    representation,  // of a string
    declared_types,
    without_null,
    of_inner_model  // of an iterator, entry or view
  };
  static constexpr std::size_t kRows = 2;

  // library.cpp
  Role role_of(FieldId field);
  void adapt(FieldId field, Column& column);
  void make_owned(FieldId field, Column& column);
  Refusal without_class(Value input, syntax::ClassId of);
  bool has_elements_of(syntax::ClassId of);
  std::optional<syntax::ClassId> declared_class(std::size_t number, std::size_t row);
  void add_facts_of_element(std::size_t row, Term owner, Term element);
  std::optional<syntax::ClassId> class_named(const std::string& lowered) const;
  std::optional<syntax::ClassId> java_class(std::string_view internal_name) const;
  std::optional<FieldId> java_field(std::string_view owner, std::string_view name) const;
  Strings& strings();

  // primitives.cpp
  std::optional<Value> of_choices(State& s, const syntax::Method& m, const std::string& name,
                                  std::span<const Value> v);
  std::optional<Value> of_strings(State& s, const syntax::Method& m, const std::string& name,
                                  std::span<const Value> v);
  std::optional<Value> of_keys(State& s, const std::string& name, std::span<const Value> v);
  std::optional<Value> of_cells(State& s, const std::string& name, std::span<const Value> v);
  Value pairs_of(State& s, Value map, syntax::ClassId array);
  Term name_of_key(State& s, Value key);
  Term distinct_name(syntax::ClassId of, Term content);
  ColumnId row(Term number);
  ColumnId marks();
  Cell cell(const State& s, Value owner, Term row_number, Term index);
  Term function(const std::string& name, Sort sort, std::array<Term, 3> arguments);

  Memory& m_;
  Terms& t_;
  const lower::JavaNames& names_;
  const lower::AbstractModels& models_;
  std::map<std::string, syntax::ClassId> classes_;  // by their Javalite names
  std::optional<Strings> strings_;
  std::map<FieldId, Role> roles_;
  std::map<std::string, Symbol> functions_;
  std::array<std::optional<ColumnId>, kRows> rows_;
  std::optional<ColumnId> marks_;
  Kinds overriding_;  // the subclasses that override a method of a model
  std::set<Term> parameters_;
  std::map<Term, Term> holders_;             // of the parts of input collections
  std::map<Term, std::set<Term>> declared_;  // the numbers of each collection's declared types
};

}  // namespace heapsum::prover
