// SPDX-License-Identifier: Apache-2.0
// Reads the options, runs the command, and says how it ended.
#include <heapsum/cli/cli.hpp>

#include <exception>
#include <filesystem>
#include <functional>
#include <new>
#include <set>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/cli/command.hpp>

#include <heapsum/cli/allocator.hpp>
#include <heapsum/cli/budget/overshoot.hpp>
#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/job/job.hpp>
#include <heapsum/cli/supervisor/last_reports.hpp>

namespace heapsum::cli {

namespace {

CommandPtr ended_command(bool is_mistake) {
  CommandPtr ended = make_command<options::Ended>(
      "", "", {},
      {[](options::Ended& end, cluster::Job*) { return end.is_mistake ? kUsage : kDone; }});
  options_of<options::Ended>(*ended)->is_mistake = is_mistake;
  return ended;
}

int run_invocation(const Invocation& invocation, const Tool& tool, cluster::Link* link) {
  const int code = run_job(invocation, link);
  if (invocation.job.stats && tool.print_stats) tool.print_stats();
  return code != kDone || Output("").finish() ? code : kUsage;
}

/// Returns a file that two outputs name, of which one would be lost; empty if there is none. A device takes both.
std::string named_twice(std::vector<std::string> files, const std::string& checkpoint) {
  files.push_back(checkpoint);
  std::set<std::filesystem::path> seen;
  for (const std::string& file : files) {
    if (file.empty() || file.starts_with("/dev/")) continue;
    std::error_code failed;  // opening the file reports that
    const auto real = std::filesystem::weakly_canonical(file_key(file), failed);
    if (!failed && !seen.insert(real).second) return file;
  }
  return {};
}

/// 0: there is none.
Overshoot::Seconds time_limit_of(const task::Budget& budget) {
  if (budget.timeout_seconds <= 0 && budget.max_work)
    return Overshoot::time_for_work(*budget.max_work);
  return Overshoot::Seconds(budget.timeout_seconds);
}

int run_supervised(const Invocation& invocation, const Tool& tool, const Demands& demands) {
  const EarlierFiles earlier(demands.files);
  return supervised(
      [&] { return guarded([&] { return run_invocation(invocation, tool, nullptr); }); },
      [&](const AbruptEnd& end) {
        color_diagnostics(invocation.color);
        return concluded_abruptly(
            end, end.findings.empty() ? LastReports{} : invocation.command->last_reports(end),
            earlier);
      },
      time_limit_of(*demands.budget));
}

}  // namespace

int guarded(const std::function<int()>& command) {
  try {
    return command();
  } catch (const WriteFailure& failure) {
    return complain(failure.what(), kUsage);
  } catch (const cluster::Refusal& refusal) {
    return complain(refusal.what(), kBadInput);
  } catch (const std::bad_alloc&) {
    give_up(Fault::limit, "memory ran out");
    fmt::print(stderr,
               "heapsum: error: memory ran out, and there is no result\n"
               "  hint: use smaller bounds or a smaller program\n");
    return kInconclusive;
  } catch (const std::exception& e) {
    fmt::print(stderr, "heapsum: internal error: {}\n", e.what());
    give_up(Fault::bug, "the search failed");
    fmt::print(stderr, "  this is a bug in heapsum; please report it\n");
  }
  return kOurBug;
}

Invocation read_invocation(int argc, char** argv, const Tool& tool) {
  std::vector<CommandPtr> commands;
  std::vector<options::Offer> offers;
  const auto add = [&](const char* section, const std::vector<CommandPtr>& listed) {
    for (const CommandPtr& command : listed) {
      commands.push_back(command);
      offers.emplace_back(command->offer()).section = section;
    }
  };
  add("Main commands", tool.main_commands);
  add("Further commands", tool.further_commands);
  const options::Parsed parsed = options::read(argc, argv, offers, tool.about);
  if (!parsed.command) return {ended_command(parsed.is_mistake)};
  const CommandPtr& command = commands[*parsed.command];
  if (const std::string file = named_twice(command->demands().files, parsed.job.checkpoint);
      !file.empty()) {
    fmt::print(stderr, "heapsum: error: two outputs go to {}\n", file);
    return {ended_command(true)};
  }
  command->set_color(parsed.color);
  return {command, parsed.color, parsed.job};
}

int run_command_line(int argc, char** argv, const Tool& tool, cluster::Link* link) {
  tune_allocator();
  return guarded([&] {
    const Invocation invocation = read_invocation(argc, argv, tool);
    const Demands demands = invocation.command->demands();
    // A process that MPI has initialized must not go on in a copy.
    return link == nullptr && demands.budget != nullptr ? run_supervised(invocation, tool, demands)
                                                        : run_invocation(invocation, tool, link);
  });
}

}  // namespace heapsum::cli
