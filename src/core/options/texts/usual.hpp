// SPDX-License-Identifier: Apache-2.0
// The options that -h lists, each with a meaning that fits one line.
#pragma once

#include <vector>

#include "page.hpp"

namespace heapsum::options {

/// Returns the flags of the page's first group that have a short meaning. Their defaults come from the full meanings.
std::vector<Flag> usual_flags(const Page& page);

}  // namespace heapsum::options
