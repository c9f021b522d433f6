// SPDX-License-Identifier: Apache-2.0
// A defect that a baseline or --fail-on excuses does not count for the exit code, but it may hide one that would.
#pragma once

#include <string>

#include "assessment.hpp"

namespace heapsum::verdict {

struct Excuse {
  Coverage coverage = Coverage::open;  // the most that the rest of the method can have
  std::string sentence{};
};

Excuse excuse_of(const report::Defect& excused, const Assessment& method);

}  // namespace heapsum::verdict
