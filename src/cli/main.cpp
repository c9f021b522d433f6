// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/cli.hpp>

int main(int argc, char** argv) { return heapsum::cli::run_command_line(argc, argv); }
