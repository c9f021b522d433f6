// SPDX-License-Identifier: Apache-2.0
// What the code of a class keeps true of its fields, so that no input has anything else: some never hold null once a
// constructor has returned, some only objects of classes that are seen to be made for them, and two of these never the same; what a
// constructor refuses, no object has. What the runtime's collections keep true is
// in models/texts/kept.txt and whole.txt. Of objects that are still being made nothing is said, nor of those that the program has made.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "ages.hpp"
#include "array_classes.hpp"
#include "first_values.hpp"
#include "whole_input.hpp"

namespace heapsum::lower {

class Kept : Part {
 public:
  Kept(const Part& part, ArrayClasses& arrays, FirstValues& first, Ages& ages)
      : Part(part), arrays_(arrays), first_(first), ages_(ages) {}

  /// Nothing is taken for granted of the runtime's classes: the program is about one of them, or the user says so.
  void leave_library_raw() { is_library_raw_ = true; }
  /// Collections of the input share no parts, and a replay puts their keys where they belong. The search for an input that satisfies
  /// an invariant cannot keep parts apart.
  void take_collections_as_built() { are_built_ = true; }
  /// A field that may hold an unmodifiable view gets one, in place of a doubt.
  void build_views() { builds_views_ = true; }
  [[nodiscard]] bool are_collections_built() const { return are_built_ && !is_library_raw_; }
  /// The method that takes what the field of an object holds, and the object, and gives it back; none where the class keeps
  /// nothing true of the field. That of a static field takes no object.
  std::optional<Member> read(const FieldPlace& field);
  [[nodiscard]] const FactReaders& readers() const { return readers_; }
  /// Returns the code that follows an assignment to the field of the object in the variable; empty if none is needed.
  std::string replaced(const FieldPlace& field, const std::string& variable);
  /// There are facts with which `read` returns a method for the instance field.
  [[nodiscard]] static bool may_have_facts(const FieldPlace& field);
  /// Of arrays that fields of the program's own classes are known to hold.
  [[nodiscard]] const std::set<std::uint32_t>& lengths() const { return lengths_; }
  /// The methods that texts call as {late name D}, with their descriptors: generics/key_types.hpp makes them.
  [[nodiscard]] const std::map<std::string, std::string>& late() const { return late_; }
  /// Returns the own fields from which the program may read an object of the input.
  [[nodiscard]] const std::vector<assumptions::FieldName>& input_fields() const {
    return input_fields_;
  }
  /// Returns the fields that are read, and may hold an object that no input can be.
  [[nodiscard]] const std::set<assumptions::FieldName>& unmodelled() const { return unmodelled_; }
  [[nodiscard]] const std::vector<JavaNames::Lambda>& lambdas() const { return lambdas_; }
  [[nodiscard]] const std::set<JavaNames::Member>& confined() const { return confined_; }
  [[nodiscard]] const std::set<JavaNames::Member>& self_containing() const {
    return self_containing_;
  }
  /// Returns JavaNames::declared_contents, once nothing more is reached.
  std::map<JavaNames::Member, std::set<std::string>> declared_contents();
  /// What a constructor of the class does first, in Javalite; empty where nothing asks for it.
  std::string begun(const Klass& of);
  /// Returns Javalite code after which the class's facts are assumed of the object `it`, as if it were of the input.
  std::string as_input(const Klass& of);
  /// Returns code after which the cell, a field of the object `it`, may hold a view of its value; empty if it never has one.
  std::string view_left_in(const assumptions::Path& cell);
  void never_captures_null(const classfile::Field& of_lambda) { captured_.insert(&of_lambda); }

 private:
  struct ViewFields {
    std::string is_view, view;
  };

  std::string made_here(const Klass& of);
  std::string checked(const FieldPlace& field);
  std::string with_lambda(const FieldPlace& field, const LambdaSite& site);
  bool has_view(const FieldPlace& field);
  ViewFields view_fields(const FieldPlace& field);
  std::string with_view(const FieldPlace& field);
  std::string is_replaced(const FieldPlace& field);
  std::string condition(const FieldPlace& field);
  std::string held(const std::set<std::string>& made);
  std::string length(const std::set<std::int32_t>& lengths);
  std::string own_condition(const FieldPlace& field);
  std::string accepted(const Klass& of, const std::string& condition);
  const std::vector<assumptions::Fact>& facts(const FieldPlace& field);
  void note_held(const FieldPlace& field);
  std::string seen(const FieldPlace& field);
  std::string library_condition(const FieldPlace& field);
  void note_part(const std::optional<FieldPlace>& field);
  std::string resolved(std::string_view text);
  std::string are_rows(const std::string& descriptor);

  ArrayClasses& arrays_;
  FirstValues& first_;
  Ages& ages_;
  FactReaders readers_{};
  bool is_library_raw_ = false, are_built_ = false, builds_views_ = false;
  std::set<std::string> asked_{};
  std::map<std::string, std::string> late_{};
  std::vector<assumptions::FieldName> input_fields_{};
  std::set<assumptions::FieldName> unmodelled_{};
  std::vector<JavaNames::Lambda> lambdas_{};
  std::set<JavaNames::Member> confined_{}, self_containing_{};
  std::map<JavaNames::Member, std::set<std::string>> content_types_{};
  std::set<std::uint32_t> lengths_{};
  std::set<const classfile::Field*> captured_{};
};

}  // namespace heapsum::lower
