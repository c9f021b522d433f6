// SPDX-License-Identifier: Apache-2.0
// A command as a job: on several ranks, or with a checkpoint.
#pragma once

#include <cstdint>
#include <functional>

#include <heapsum/cluster/job.hpp>
#include <heapsum/options/options.hpp>

namespace heapsum::cli {

/// The job is null if the command needs none.
using RunCommand = std::function<int(const options::Command&, cluster::Job*)>;

/// Runs the command on rank 0, or without a link, and returns its exit code.
int run_job(options::Invocation invocation, cluster::Link* link, const RunCommand& run);
/// Serves rank 0 until the job ends.
int run_helper(int argc, char** argv, cluster::Link& link, const RunCommand& run);

/// Returns the programs that a command with units reads, the main one first. Other commands have none.
std::vector<programs::Wanted> programs_of(const options::Command& command);
cluster::Job::Settings settings_of(const options::Invocation& invocation);
/// Turns --color auto off. Paths are coloured where they are found, and mpirun makes every standard output a terminal.
void without_automatic_color(options::Invocation& invocation);

/// A digest of the sources that this program was built from.
extern const char* const kSourceDigest;

}  // namespace heapsum::cli
