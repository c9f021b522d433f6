// SPDX-License-Identifier: Apache-2.0
// The commands beyond the core, for a program to list.
#pragma once

#include <string>

#include <heapsum/cli/cli.hpp>

namespace heapsum::cli {

CommandPtr view_command();
CommandPtr scan_command();
CommandPtr check_command();
CommandPtr equiv_command();
CommandPtr testgen_command();
CommandPtr enumerate_command();
CommandPtr sample_command();
CommandPtr prob_command();
CommandPtr effects_command();
CommandPtr contract_command();
CommandPtr lower_command();
CommandPtr show_command();
CommandPtr weave_command();
CommandPtr java_library_command();

/// Returns the versions of the libraries that the core lacks.
std::string java_libraries();
/// Prints how many method bodies were lowered.
void print_lowering();

/// Serves rank 0 until the job ends, and returns the exit code.
int run_helper(int argc, char** argv, const Tool& tool, cluster::Link& link);

/// Runs the command line. heapsum defines it in start.cpp, and heapsum-mpi in mpi/start.cpp.
int start(int argc, char** argv, const Tool& tool);

}  // namespace heapsum::cli
