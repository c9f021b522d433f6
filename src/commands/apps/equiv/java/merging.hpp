// SPDX-License-Identifier: Apache-2.0
// Two versions of a Java program as one. A merged class has the members of both, and a method whose code differs has both
// bodies behind a test of kSwitch. With the switch fixed, the merged classes behave as that version does.
//
// The facts that lowering derives from merged classes hold in both versions. A class for which this cannot be promised is not
// merged, and is an obstacle.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "version.hpp"

namespace heapsum::equiv {

/// An entry that runs one method in the old version and another in the new one.
struct TwoEntries {
  MemberName before, after;  // with one descriptor, and both static or of one class
  [[nodiscard]] MemberName name() const {
    return {before.owner, before.name + "$either", before.descriptor};
  }
};

struct Changes {
  std::set<MemberName> methods{};    // whose code differs, or that only one version has
  std::set<FieldName> one_sided{};   // fields, by their names in the merged classes
  std::set<FieldName> unread{};      // those of them that cannot matter
  std::set<std::string> reshaped{};  // classes with other such instance fields
  std::set<FieldName> constants{};   // non-private ones whose value differs
  std::map<std::string, std::string> obstacles{};  // why, by class
};

/// Writes the classes that differ into the folder, and the class of kSwitch. The error is ready to print.
Result<Changes, std::string> merge_classes(const ClassFiles& files,
                                           const std::optional<TwoEntries>& entries,
                                           const std::string& folder);

}  // namespace heapsum::equiv
