// SPDX-License-Identifier: Apache-2.0
// Shortens a list of reasons that says the same of many fields or source locations.
#pragma once

#include <string>
#include <vector>

namespace heapsum::report {

/// Of three or more reasons that differ only in their first word, the first stays and counts the others.
std::vector<std::string> without_similar(const std::vector<std::string>& reasons);

}  // namespace heapsum::report
