// SPDX-License-Identifier: Apache-2.0
#include "job.hpp"

#include <set>

#include <fmt/ranges.h>

namespace heapsum::options {

void add_job(CLI::App& command, Job& into) {
  add_text(command, "--checkpoint", into.checkpoint,
           "Record finished work in FILE, so that --resume can go on after a kill or a limit",
           "FILE");
  command.add_flag("--resume", into.resumes,
                   "Go on from the file of --checkpoint, or begin if it does not exist");
  if (command.get_option_no_throw("--stats") == nullptr)
    command.add_flag(
        "--stats", into.stats,
        fmt::format("Print the units, busy time and idle time of each rank to standard error{}",
                    command.get_name() == "compare"
                        ? ", and add the solver's queries by stage to the text"
                        : ""));
}

void settle_job(const CLI::App& command, Job& job) {
  if (command.get_option_no_throw("--checkpoint") == nullptr) return;
  if (job.resumes && job.checkpoint.empty())
    throw CLI::ValidationError("--resume needs --checkpoint FILE");
  std::set<std::string> free{"--checkpoint", "--resume",   "--stats",
                             "--jobs",       "--progress", "--output"};
  // In a comparison, they are the limits of each row.
  if (command.get_name() != "compare") free.insert({"--timeout", "--max-memory"});
  job.identity = command.get_name();
  for (const CLI::Option* option : command.get_options()) {
    if (option->empty() || free.contains(option->get_name())) continue;
    if (option->nonpositional()) job.identity += " " + option->get_name();
    if (option->get_expected_max() > 0)
      job.identity += fmt::format(" {}", fmt::join(option->results(), " "));
  }
}

}  // namespace heapsum::options
