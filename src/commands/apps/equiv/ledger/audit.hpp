// SPDX-License-Identifier: Apache-2.0
// Holds a comparison of Java to the obligations that the code has, whichever rows were chosen.
#pragma once

#include "java/version.hpp"

namespace heapsum::equiv {

struct Audited {
  std::set<MemberName> edits{};
  /// Methods of the new version. It is empty if the rows compare all effects, since each edit then shows in its own row.
  std::vector<classfile::MethodPlace> without_row{};
  std::set<FieldName> removed_fields{};  // only one version has them, and the rows ignore them
  std::set<std::string> trusted{};       // the facts that the verdict names
};

/// Returns a sentence for each obligation that is not covered.
std::vector<std::string> omissions_of(const ClassFiles& files, const Audited& run);

}  // namespace heapsum::equiv
