// SPDX-License-Identifier: Apache-2.0
// Which fields the program has, and what each is called: those of class files, and those that only models have. It also
// knows which static fields are empty when the program starts. Bodies ask for fields; models have them in braces.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <heapsum/assumptions/facts.hpp>
#include <heapsum/lower/lower.hpp>

#include "classes.hpp"

namespace heapsum::lower {

/// What a variable of the type holds that nobody has written to, in Javalite.
std::string empty_value(const classfile::FieldType& type);

/// Returns "C" and "INSTANCE.left".
JavaNames::Member member_of(const assumptions::Path& path);

class Fields {
 public:
  /// A static field of the program and the value that it has before the program runs, in Javalite.
  struct Empty {
    std::string owner, name, value;
    auto operator<=>(const Empty&) const = default;
  };

  /// `is_first`: static fields are at the start as Java has them.
  Fields(Hierarchy& hierarchy, assumptions::Facts& facts, Classes& classes, bool is_first,
         bool is_stored)
      : hierarchy_(hierarchy),
        facts_(facts),
        classes_(classes),
        is_first_(is_first),
        is_stored_(is_stored) {}

  Member field(const FieldPlace& place);
  /// From now on initialisers pass over what they cannot execute (initialisers/resumption.hpp).
  void pass_over() { passes_over_ = true; }
  [[nodiscard]] bool passes_over() const { return passes_over_; }
  /// A string is an array of chars, and not the JDK's bytes with a coder.
  bool has_modelled_strings();
  /// Notes a read by code other than the initialiser of the field's class.
  void is_read(const FieldPlace& place);
  [[nodiscard]] bool reads(const classfile::Field* field) const {
    return read_.contains(field->name.data());
  }
  [[nodiscard]] const std::vector<assumptions::FieldName>& statics_read() const {
    return statics_read_;
  }
  FieldPlace place_of(const assumptions::FieldName& name) {
    return {&hierarchy_.find(name.owner), name.field};
  }
  /// Counts the fields of class files that the program has.
  [[nodiscard]] std::size_t count() const { return names_.size(); }
  /// The program has each field of the path.
  [[nodiscard]] bool has_all(const assumptions::Path& path) const;
  /// Returns a Javalite expression for the reference at the path's end, or null where the path ends early.
  std::string value_at(const assumptions::Path& path);
  /// Returns a Javalite expression for the static field of the input from which the cell takes its value.
  std::string left_by_earlier_calls(const assumptions::Cell& cell);
  /// Returns the lambda that the field holds in every object.
  std::optional<LambdaSite> lambda_in(const FieldPlace& place);
  /// A field of this name and descriptor; it is added if the class has none.
  std::string added(const std::string& in, const std::string& name, const std::string& descriptor,
                    bool of_class);
  /// The Javalite name of a field that is part of the program; empty where it is none.
  [[nodiscard]] std::string known(const std::string& owner, const std::string& java_name) const;
  [[nodiscard]] bool has_added(const std::string& owner, const std::string& name) const;
  /// A model has declared the static field with {input …}.
  [[nodiscard]] bool is_input(const std::string& owner, const std::string& name) const {
    return inputs_.contains({owner, name});
  }
  /// Returns Java's name of a field that the class declares; empty if only models have it.
  [[nodiscard]] std::string java_name(const std::string& owner, const std::string& name) const;

  /// The static field is null, false or 0 at the start.
  void starts_empty(const Member& field, const classfile::FieldType& type);
  [[nodiscard]] const std::set<Empty>& empty() const { return empty_; }
  /// A new static field, which starts empty.
  void add_static(syntax::Class& in, const std::string& name, const classfile::FieldType& type);

  /// A text whose braces name classes and fields, {C}, {field C name D} and {static C name D}, with their names in
  /// Javalite.
  std::string resolved(std::string_view text);
  std::string named(const std::vector<std::string>& words);

  /// The classes that fields have as types, where an input may say what they hold.
  [[nodiscard]] const std::set<std::string>& types() const { return types_; }
  /// Of these, those of fields of the program's own classes, and of fields of which is known what the runtime keeps true.
  [[nodiscard]] const std::set<std::string>& own_types() const { return own_types_; }
  void is_kept(const FieldPlace& place) { own_types_.emplace(place.field->type.class_name); }
  /// By the class that declares it, and Javalite's name.
  std::map<std::pair<std::string, std::string>, JavaNames::Member> java_names();
  /// Of these, the cells that take their value from the input even if it is null, false or 0.
  [[nodiscard]] const auto& all_left_by_earlier_calls() const { return always_left_; }

 private:
  using Key = std::pair<std::string, std::string>;  // owner, name

  std::string name(const FieldPlace& place);
  syntax::Class& holder_of(const FieldPlace& place);
  bool is_as_initialised(const FieldPlace& place);
  bool has_first_value(const FieldPlace& place);
  bool add_name(const std::string& owner, const std::string& name);
  bool is_taken(const std::string& owner, const std::string& wish);

  Hierarchy& hierarchy_;
  assumptions::Facts& facts_;
  Classes& classes_;
  std::map<Key, std::string> names_{};       // by Java's name
  std::map<Key, std::string> java_names_{};  // the inverse
  std::set<Key> added_{}, inputs_{};
  std::multimap<std::string, std::string> owners_{};  // of names_ and added_, by Javalite's name
  std::map<Key, JavaNames::Member> left_{};           // by earlier calls, by Javalite's names
  std::set<Key> always_left_{};
  std::set<Empty> empty_{};
  // A field of a modelled class is a copy of the library's, and shares the address of its name.
  std::set<const char*> read_{};
  std::vector<assumptions::FieldName> statics_read_{};
  std::set<std::string> types_{}, own_types_{};
  bool is_first_, is_stored_, passes_over_ = false;
};

}  // namespace heapsum::lower
