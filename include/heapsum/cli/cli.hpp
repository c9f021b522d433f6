// SPDX-License-Identifier: Apache-2.0
// The command line, for the two programs heapsum and heapsum-mpi.
#pragma once

namespace heapsum::cluster {
class Link;
}

namespace heapsum::cli {

/// Reads the options, runs the command, and returns the exit code. With a link, every rank calls it, and only rank 0 has a result.
int run_command_line(int argc, char** argv, cluster::Link* link = nullptr);

}  // namespace heapsum::cli
