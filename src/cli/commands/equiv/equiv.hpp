// SPDX-License-Identifier: Apache-2.0
// heapsum equiv: two versions, one verdict.
#pragma once

#include <heapsum/options/equiv.hpp>

namespace heapsum::cli {

/// Returns the exit code.
int run_equiv(const options::Equiv& options, cluster::Job* job);

}  // namespace heapsum::cli
