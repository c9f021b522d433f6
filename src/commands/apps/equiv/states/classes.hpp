// SPDX-License-Identifier: Apache-2.0
// Chooses the classes that --inputs built compares as pairs, and the subjects that these stand in for.
#pragma once

#include <heapsum/callers/api.hpp>

#include "java/callers.hpp"
#include "java/pairs.hpp"
#include "ledger/scope.hpp"

namespace heapsum::equiv {

struct ChangedClasses {
  ClassFiles& files;
  const MergedClasses& merged;
  const ComparedClasses& scope;
  const Affected& affected;
  callers::Api& api;  // of the old version
};

/// Some subject needs the state of a class that only stores its elements.
bool has_container(const ChangedClasses& all, const std::vector<Subject>& subjects);

/// Sets Versions::built, and marks the subjects. Returns what is wrong, or nothing.
std::string add_built_classes(const ChangedClasses& all, const std::vector<std::string>& excluded,
                              Versions& versions);

/// As Versions::edited_containers.
std::map<std::string, std::set<std::string>> edited_containers(
    const ChangedClasses& all, const std::set<MemberName>& edits,
    const std::vector<Subject>& subjects);

/// Sets Versions::built for these classes, and marks no subject. Returns what is wrong, or nothing.
std::string add_chosen_classes(const ChangedClasses& all, const std::vector<std::string>& chosen,
                               Versions& versions);

}  // namespace heapsum::equiv
