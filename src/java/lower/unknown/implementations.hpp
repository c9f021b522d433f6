// SPDX-License-Identifier: Apache-2.0
// The classes that an input may have whose type is an interface or abstract class of the JDK, such as java.util.List: its usual
// classes, those that the program names, and one opaque class for all others. The JDK has many more, but only its own methods
// allocate most of them, and only these know their invariants.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "made/stubs.hpp"

namespace heapsum::lower {

class Implementations : Part {
 public:
  Implementations(const Part& part, Stubs& stubs) : Part(part), stubs_(stubs) {}

  /// Instead of the usual ones, as people write them. What is wrong with them, for people; empty: nothing.
  std::string instead(const std::map<std::string, std::vector<std::string>>& chosen);
  [[nodiscard]] bool is_chosen(const std::string& type) const { return chosen_.contains(type); }
  /// For an entry in the JDK, whose fields and casts ask for no classes: the user's choices apply to every input.
  void use_all_chosen() { uses_all_chosen_ = true; }
  /// The user has named this class of the JDK, so an input may have it.
  void also(const std::string& name);
  /// The user has chosen or named the class.
  [[nodiscard]] bool is_wanted(const std::string& name) const { return wanted_.contains(name); }
  /// After use_all_chosen, and once nothing more is reached: no input has another subtype of a chosen type.
  void settle();
  /// Returns an empty string if there is no such class.
  std::string internal_name(const std::string& written);
  /// A public abstract type of the runtime: nobody knows all that is below it.
  [[nodiscard]] bool is_open(const Klass& k) const;
  /// Reaches what unknowns of the program may be; true: there are more classes than before.
  bool add();
  /// The program casts a value of type `of` that may be an input to a type, or tests it with `instanceof`. An empty `type` stands
  /// for a test of its exact class.
  void note_test(const std::string& of, const std::string& type) { tests_.emplace(of, type); }
  /// The program stores an object of this type whose class the JDK hides, so no known class can stand for it.
  void note_hidden(const std::string& type) { hidden_.insert(type); }
  /// Gives each open type the opaque class, unless a usual class or one of the program fails all tests and can so stand for the
  /// others. Returns whether there are more classes than before.
  bool add_others();
  /// Something may be handed in as this one.
  [[nodiscard]] bool is_usual(const std::string& name) const { return usual_.contains(name); }
  /// The types that may be handed in, and what of the runtime they are then.
  [[nodiscard]] const std::map<std::string, std::vector<std::string>>& used() const {
    return used_;
  }

 private:
  [[nodiscard]] std::vector<std::string> of(const std::string& type) const;
  [[nodiscard]] bool compares_elements() const;
  [[nodiscard]] std::set<std::string> input_types() const;
  bool fails_all_tests(const std::string& name, const std::string& type);
  bool needs_other(const std::string& type);

  Stubs& stubs_;
  std::map<std::string, std::vector<std::string>> chosen_{}, used_{};
  std::set<std::string> usual_{}, wanted_{}, hidden_{};
  bool uses_all_chosen_ = false;
  std::set<std::pair<std::string, std::string>> tests_{};
};

}  // namespace heapsum::lower
