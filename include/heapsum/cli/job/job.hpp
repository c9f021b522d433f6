// SPDX-License-Identifier: Apache-2.0
// A command as a job: on several ranks, or with a checkpoint.
#pragma once

#include <heapsum/cli/command.hpp>
#include <heapsum/cluster/job.hpp>

namespace heapsum::cli {

/// Runs the command on rank 0, or without a link, and returns its exit code.
int run_job(Invocation invocation, cluster::Link* link);

cluster::Job::Settings settings_of(const Invocation& invocation);
/// Turns --color auto off. Paths are coloured where they are found, and mpirun makes every standard output a terminal.
void without_automatic_color(Invocation& invocation);

/// A digest of the sources that this program was built from.
extern const char* const kSourceDigest;

}  // namespace heapsum::cli
