// SPDX-License-Identifier: Apache-2.0
// What the keys of a map, a set or a priority queue of the input are. The runtime's code does not know their type, but its caller does:
// it notes a number for the type in the collection, and the collection's invariant (models/texts/whole.txt) asks by this number.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "made/model_text.hpp"
#include "program/kept.hpp"

namespace heapsum::lower {

class KeyTypes : Part {
 public:
  KeyTypes(const Part& part, Kept& kept, ModelText& models)
      : Part(part), kept_(kept), models_(models) {}

  /// An object of the type may be such a collection; its first type argument is that of the keys.
  bool may_have_keys(const std::string& type);
  /// Of such a type: it has no key unless some class is comparable.
  bool is_ordered(const std::string& type);
  /// The method that takes an object of the type, notes the class of its keys, and gives it back.
  Member noting(const std::string& type, const std::string& of_keys, const std::string& of_values);
  /// Maps with values of this class have no others. This costs paths, and matters only where the JDK calls a value's methods.
  void check_values(const std::string& of) { checked_.insert(of); }
  /// Reaches what the answers to the invariants' questions need. Types that are noted later want this again.
  void settle();
  /// Once nothing more is reached: the methods that answer.
  void add_answers();
  [[nodiscard]] const auto& types() const { return types_; }

 private:
  std::string answer(const std::string& question);

  Kept& kept_;
  ModelText& models_;
  std::vector<std::pair<std::string, std::string>>
      types_{};  // of keys and values, by their number less one
  std::set<std::string> checked_{};
  std::map<std::string, Member> noting_{};
};

}  // namespace heapsum::lower
