// SPDX-License-Identifier: Apache-2.0
// Phrases that the writers of equiv share.
#pragma once

#include <string>
#include <vector>

#include <heapsum/findings/equivalence.hpp>

namespace heapsum::report {

std::string condition_text(const VersionDifference& difference);
/// Returns "k 3, unwind 4; 7 pairs of paths".
std::string explored_text(const MethodEquivalence& method);
/// Returns the warning and the notes.
std::vector<std::string> notes_of(const EquivFindings& findings);
/// Returns those, and the lists of added and removed methods.
std::vector<std::string> remarks_on(const EquivFindings& findings);

}  // namespace heapsum::report
