// SPDX-License-Identifier: Apache-2.0
// The command line of a program that lists its commands, and the commands of the core.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include <heapsum/options/parse.hpp>

namespace heapsum::cluster {
class Link;
}

namespace heapsum::cli {

class Command;
using CommandPtr = std::shared_ptr<Command>;

/// A program: its commands in the order of the help, and what it says of itself.
struct Tool {
  std::vector<CommandPtr> main_commands, further_commands;
  options::About about;
  std::function<void()> print_stats{};  // after a command that was given --stats
};

CommandPtr run_command(options::AddSource add_source);
CommandPtr diff_command(options::AddSource add_source);
CommandPtr compare_command(options::AddSource add_source);
CommandPtr completion_command();
CommandPtr man_command();
CommandPtr help_command();

struct Invocation {
  CommandPtr command;
  options::When color = options::When::automatic;  // of diagnostics
  options::Job job{};
};

/// Prints help, the version or the mistake itself, and then returns a command that only gives the exit code.
Invocation read_invocation(int argc, char** argv, const Tool& tool);

/// Reads the options, runs the command, and returns the exit code. With a link, only rank 0 calls it.
int run_command_line(int argc, char** argv, const Tool& tool, cluster::Link* link = nullptr);

/// Turns the exceptions that end a command into exit codes. A worker leaves two kinds to its supervisor.
int guarded(const std::function<int()>& command);

}  // namespace heapsum::cli
