// SPDX-License-Identifier: Apache-2.0
// heapsum and heapsum-mpi: all commands, for Javalite and Java.
#include <heapsum/arguments/commands.hpp>
#include <heapsum/tool/tool.hpp>

int main(int argc, char** argv) {
  using namespace heapsum::cli;
  constexpr auto kBoth = heapsum::options::add_source;
  const Tool tool{
      .main_commands = {run_command(kBoth), diff_command(kBoth), compare_command(kBoth),
                        view_command(), scan_command(), check_command(), equiv_command(),
                        testgen_command()},
      .further_commands = {enumerate_command(), sample_command(), prob_command(), effects_command(),
                           contract_command(), lower_command(), show_command(), weave_command(),
                           java_library_command(), completion_command(), man_command(),
                           help_command()},
      .about = {.start = "For Java, start with heapsum scan FOLDER, and then heapsum check FOLDER "
                         "--inputs built.",
                .libraries = java_libraries()},
      .print_stats = print_lowering};
  return start(argc, argv, tool);
}
