// SPDX-License-Identifier: Apache-2.0
// heapsum view PROGRAM
#pragma once

#include <heapsum/arguments/arguments.hpp>
#include <heapsum/cluster/job.hpp>

namespace heapsum::cli {

/// The exit code.
int run_view(const options::View& options, cluster::Job* job);

}  // namespace heapsum::cli
