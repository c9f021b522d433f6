// SPDX-License-Identifier: Apache-2.0
// heapsum-core: the commands of the core, for Javalite.
#include <heapsum/cli/cli.hpp>
#include <heapsum/programs/language.hpp>

int main(int argc, char** argv) {
  using namespace heapsum::cli;
  constexpr auto kJavalite = heapsum::options::add_file;
  const std::string hint = heapsum::programs::kHintOfCoreBuild;
  const Tool tool{.main_commands = {run_command(kJavalite), diff_command(kJavalite),
                                    compare_command(kJavalite)},
                  .further_commands = {completion_command(), man_command(), help_command()},
                  .about = {.start = "Note: " + hint + ".", .hint = hint}};
  return run_command_line(argc, argv, tool);
}
