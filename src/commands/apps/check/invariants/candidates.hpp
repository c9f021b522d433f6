// SPDX-License-Identifier: Apache-2.0
// What is usual to be so of the fields of a class, as conditions of Java that can always be evaluated.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/classfile/class_path.hpp>

namespace heapsum::check {

struct Candidate {
  std::vector<std::string> unless_null{};  // fields: where one is null, nothing is said
  std::string condition{};
  std::string weaker_than{};  // the condition of another, which says more; empty: none does
  bool is_own =
      true;  // it is of private fields and lengths, which no code changes but the class's own

  /// "items == null || size <= items.length"
  [[nodiscard]] std::string text() const;
};

/// Returns candidates on all fields but `written`, which code may assign outside the checked methods of their object.
std::vector<Candidate> candidates(const classfile::ClassFile& of, classfile::ClassPath& classes,
                                  const std::set<std::string>& written);

}  // namespace heapsum::check
