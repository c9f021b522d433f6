// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/job/job.hpp>

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/programs/input_files.hpp>

#include <heapsum/cli/exit_codes.hpp>
#include <heapsum/cli/interrupt.hpp>

namespace heapsum::cli {

namespace {

/// Returns the complaint about a command that cannot be a job, or nothing.
std::string obstacle_to_job(const Command& command) {
  if (std::ranges::count(command.programs(), "-", &programs::Wanted::program) > 0)
    return "a program from standard input";
  return command.demands().watches ? "--watch" : "";
}

/// An interrupt also ends javac and lowering, which is no fault of the program.
int exit_code_of(Command& command, cluster::Job* job) {
  const int code = command.run(job);
  return code == kBadInput && interrupting_signal() != 0 ? kSignal + interrupting_signal() : code;
}

void print_ranks(const std::vector<cluster::RankStats>& ranks) {
  const auto seconds = [](cluster::Clock::duration time) {
    return std::chrono::duration<double>(time).count();
  };
  const bool has_steps = std::ranges::any_of(ranks, &cluster::RankStats::steps);
  for (std::size_t rank = 0; rank < ranks.size(); ++rank) {
    const cluster::RankStats& its = ranks[rank];
    fmt::print(
        stderr, "rank {}: {} {}, {:.2f} s busy, {:.2f} s idle{}\n", rank, its.units,
        its.units == 1 ? "unit" : "units", seconds(its.busy), seconds(its.idle),
        has_steps ? fmt::format(", {} steps, {} walked twice", its.steps, its.repeated) : "");
  }
}

}  // namespace

cluster::Job::Settings settings_of(const Invocation& invocation) {
  const std::vector<programs::Wanted> all = invocation.command->programs();
  return {.build = fmt::format("{} (sources {}, Z3 {})", task::tool_version(), kSourceDigest,
                               task::solver_version()),
          .jdk = all.empty() ? "" : programs::jdk_of(all[0]),
          .options = invocation.job.identity,
          .checkpoint = invocation.job.checkpoint,
          .opening = invocation.job.resumes ? cluster::Opening::resume : cluster::Opening::create,
          .share_inputs =
              [all](cluster::Job& job) {
                for (const programs::Wanted& program : all) {
                  const programs::InputFiles input = programs::input_files(program);
                  job.share(input.files);
                  job.share("class path", input.class_path);
                }
              },
          .signal = interrupting_signal,
          .interrupt = note_interrupt};
}

void without_automatic_color(Invocation& invocation) {
  if (invocation.color == options::When::automatic) invocation.color = options::When::never;
  invocation.command->set_color(invocation.color);
}

int run_job(Invocation invocation, cluster::Link* link) {
  const options::Job& wish = invocation.job;
  const bool has_checkpoint = !wish.checkpoint.empty();
  const auto* exploration = options_of<options::Run>(*invocation.command);
  if (link != nullptr || (has_checkpoint && exploration != nullptr))
    without_automatic_color(invocation);
  color_diagnostics(invocation.color);
  if (link == nullptr && !has_checkpoint && !wish.stats)
    return exit_code_of(*invocation.command, nullptr);
  cluster::Job job(link, settings_of(invocation));
  job.greet();
  if (const std::string what = obstacle_to_job(*invocation.command);
      !what.empty() && (has_checkpoint || job.ranks() > 1))
    return complain(
        fmt::format("heapsum: error: {} works neither with --checkpoint nor on several ranks\n",
                    what),
        kUsage);
  if (wish.identity.empty() && options_of<options::Ended>(*invocation.command) == nullptr)
    job.decline("only run, compare, check, view, scan and equiv are divided");
  const int code = exit_code_of(*invocation.command, &job);
  if (wish.stats || (link != nullptr && exploration != nullptr && exploration->stats))
    print_ranks(job.stats());
  return code;
}

}  // namespace heapsum::cli
