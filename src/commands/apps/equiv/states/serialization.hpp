// SPDX-License-Identifier: Apache-2.0
// The edits that no call of --inputs built can show: those of the serialized form, and of interfaces without methods.
#pragma once

#include "java/merging.hpp"

namespace heapsum::equiv {

/// Returns a sentence for each of these classes that has such an edit.
std::vector<std::string> uncompared_edits(const ClassFiles& files, const Changes& changes,
                                          const std::set<std::string>& classes);

}  // namespace heapsum::equiv
