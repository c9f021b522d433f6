// SPDX-License-Identifier: Apache-2.0
// Runs calls that break a checker on the concrete machine, to say which test fails and how the structure has changed.
#pragma once

#include <span>

#include <heapsum/callers/api.hpp>

#include "sequence.hpp"

namespace heapsum::check {

/// Sets the breakage of those that javac accepts, and on which the machine agrees.
void explain(std::span<BreakingCalls> all, const programs::Project& project, callers::Api& api,
             const Budget& budget);

}  // namespace heapsum::check
