// SPDX-License-Identifier: Apache-2.0
// --elements lawful (docs/reference/java.md). The classes of src/java/models/elements take the place of the stubs of Comparable and Comparator.
// For a generic entry, an input whose erased type is Object or Comparable has no other class, unless the code or the user asks for it.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "implementations.hpp"

namespace heapsum::lower {

class LawfulElements : Part {
 public:
  LawfulElements(const Part& part, Stubs& stubs, Implementations& implementations)
      : Part(part), stubs_(stubs), implementations_(implementations) {}

  /// Turns the option on. `named` has the classes of a scope or a heap file, as they are written.
  void use(const std::vector<std::string>& named);
  [[nodiscard]] bool is_on() const { return is_on_; }
  /// The program starts in this method, on an object of the class `of`.
  void enter(const MethodPlace& entry, const std::string& of);
  /// The method is part of the program.
  void note(const MethodPlace& place);
  /// The method casts a value of the type `of` to another type, or tests it with `instanceof`.
  void note_test(const MethodPlace& in, const std::string& of, const std::string& type);
  /// That test is an `instanceof`.
  void note_choice(const MethodPlace& in, const std::string& of, const std::string& type);
  /// Returns whether the checked code may treat the elements of some class apart, without failing on the others.
  [[nodiscard]] bool are_told_apart() const { return are_told_apart_; }
  /// The method passes an array where the callee may take it for an element.
  void note_array(const MethodPlace& in, classfile::Pc pc) {
    if (is_checked_code(in.owner->name)) passing_arrays_.emplace(in.method, pc);
  }
  /// Returns whether the option is off, and would simplify calls that the program makes.
  [[nodiscard]] bool would_help() const { return !is_on_ && is_generic_ && compares_; }
  /// Restricts the classes of inputs, once nothing more is reached.
  void settle();
  /// Unless an element may have another class, puts the elements of the checked program into a region of their own. No element is
  /// then an alias of the receiver or of a node.
  void separate(syntax::Program& program, const JavaNames& names) const;

 private:
  [[nodiscard]] bool is_checked_code(const std::string& name) const;
  [[nodiscard]] bool may_test_element(const MethodPlace& in, const std::string& of) const;
  void admit_declared(const Klass& k);
  void admit_stored(const assumptions::FieldName& field);

  Stubs& stubs_;
  Implementations& implementations_;
  bool is_on_ = false, is_generic_ = false, compares_ = false, are_alone_ = false;
  bool orders_ = false, stores_arrays_ = false, are_told_apart_ = false;
  assumptions::Facts::Calls passing_arrays_{};
  std::set<const classfile::Method*> own_methods_{};
  const classfile::Method* entry_ = nullptr;
  std::set<std::string> named_{};
  std::set<std::string> nests_{};  // the outermost classes of the entry's class and its supertypes
  std::set<std::string> admitted_{};  // their subtypes stay inputs beside the elements
};

}  // namespace heapsum::lower
