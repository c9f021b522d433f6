// SPDX-License-Identifier: Apache-2.0
// The order of a command's options in its help and manual page: first the ten that are used most, then the others by topic.
#pragma once

#include <string>
#include <vector>

#include "page.hpp"

namespace heapsum::options {

/// Each flag is in exactly one group, and no group is empty.
std::vector<Group> grouped(const std::string& command, std::vector<Flag> flags);

}  // namespace heapsum::options
