// SPDX-License-Identifier: Apache-2.0
// heapsum runs its command line without ranks.
#include <heapsum/tool/tool.hpp>

int heapsum::cli::start(int argc, char** argv, const Tool& tool) {
  return run_command_line(argc, argv, tool);
}
