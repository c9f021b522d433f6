// SPDX-License-Identifier: Apache-2.0
// Assumes that the final fields with the fact assumptions::Older close no cycle in the input.
#pragma once

#include <set>
#include <string>
#include <utility>

#include "part.hpp"

namespace heapsum::lower {

class Ages : Part {
 public:
  explicit Ages(const Part& part) : Part(part) {}

  /// An enumerated input has no symbolic ages, so the program searches the fields that it has read for a cycle.
  void search_for_cycles() { searches_ = true; }
  /// Returns a Javalite condition on p0, which the field of p1 holds.
  std::string condition(const FieldPlace& field) { return searches_ ? by_search(field) : by_age(); }
  /// Call this once nothing more is reached.
  void add_search();

 private:
  std::string by_age();
  std::string by_search(const FieldPlace& field);
  std::string name_of_search() { return methods_.name("#leads-to", {"leads-to"}); }

  bool searches_ = false;
  std::string by_age_{};
  std::set<std::pair<std::string, std::string>> edges_{};  // ghost fields, with their classes
};

}  // namespace heapsum::lower
