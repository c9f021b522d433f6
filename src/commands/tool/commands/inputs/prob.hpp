// SPDX-License-Identifier: Apache-2.0
// heapsum prob PROGRAM
#pragma once

#include <heapsum/arguments/arguments.hpp>

namespace heapsum::cli {

/// The exit code.
int run_prob(const options::Prob& options);

}  // namespace heapsum::cli
