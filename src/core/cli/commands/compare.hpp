// SPDX-License-Identifier: Apache-2.0
// heapsum compare PROGRAM
#pragma once

#include <heapsum/options/options.hpp>

namespace heapsum::cli {

/// Returns each program of the table alone.
std::vector<programs::Wanted> programs_of(const options::Compare& given);

/// The exit code.
int run_compare(const options::Compare& options, cluster::Job* job);

}  // namespace heapsum::cli
