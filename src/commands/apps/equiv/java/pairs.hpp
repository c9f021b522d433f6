// SPDX-License-Identifier: Apache-2.0
// From an entry of the merged classes to a pair of programs.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "callers.hpp"
#include "drivers.hpp"

namespace heapsum::equiv {

/// The merged classes. Threads share it.
struct MergedClasses {
  std::string scratch{};
  std::shared_ptr<classfile::ClassPath> classes{};
  programs::Wanted wanted{};           // its invariants have their whole names
  std::vector<std::string> names{};    // sorted
  std::vector<std::string> ignored{};  // fields
  std::set<std::string> one_sided{};   // classes
  std::map<std::string, std::set<std::string>> subtypes{};
  Changes changes{};
  std::map<MemberName, std::string>
      changed{};  // the methods of `changes`, with their names for people
  std::set<MemberName> of_changed_lambdas{};     // as in Affected
  std::set<FieldName> reconstructed{};           // as in JavaPair
  mutable std::atomic<std::size_t> folders = 0;  // that pairs have taken below `scratch`
};

struct JavaEntry {
  MemberName method;  // its owner is the class of the receiver
  std::optional<TwoEntries> two{};
  std::optional<Driver> driver{};
  std::set<std::string> opaque{};  // as in CallsWish
};

Result<Pair, Error> java_pair(const MergedClasses& merged, const JavaEntry& entry,
                              const PairWish& wish);

}  // namespace heapsum::equiv
