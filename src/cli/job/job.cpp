// SPDX-License-Identifier: Apache-2.0
#include "job.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/match.hpp>
#include <heapsum/programs/input_files.hpp>

#include "../exit_codes.hpp"
#include "../interrupt.hpp"

namespace heapsum::cli {

namespace {

/// Returns the complaint about a command that cannot be a job, or nothing.
std::string obstacle_to_job(const options::Command& command) {
  const std::vector<programs::Wanted> programs = programs_of(command);
  if (std::ranges::count(programs, "-", &programs::Wanted::program) > 0)
    return "a program from standard input";
  const options::Check* check = std::get_if<options::Check>(&command);
  if (check == nullptr) check = std::get_if<options::View>(&command);
  return check != nullptr && check->watch ? "--watch" : "";
}

std::vector<programs::Wanted> each_alone(programs::Wanted first) {
  const std::vector<std::string> more = std::exchange(first.more, {});
  std::vector<programs::Wanted> all{first};
  for (const std::string& program : more) all.emplace_back(first).program = program;
  return all;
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

std::vector<programs::Wanted> programs_of(const options::Command& command) {
  using All = std::vector<programs::Wanted>;
  return std::visit(match{[](const options::Run& o) { return All{o.what}; },
                          [](const options::Compare& o) { return each_alone(o.what); },
                          [](const options::Check& o) { return All{o.what}; },
                          [](const options::View& o) { return All{o.what}; },
                          [](const options::Scan& o) { return All{o.what}; },
                          [](const options::Equiv& o) {
                            All both(o.what.after.empty() ? 1 : 2, o.what.before);
                            if (!o.what.after.empty()) both[1].program = o.what.after;
                            return both;
                          },
                          [](const auto&) { return All{}; }},
                    command);
}

cluster::Job::Settings settings_of(const options::Invocation& invocation) {
  const std::vector<programs::Wanted> all = programs_of(invocation.command);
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

void without_automatic_color(options::Invocation& invocation) {
  if (invocation.color == options::When::automatic) invocation.color = options::When::never;
  std::visit(
      [&](auto& command) {
        if constexpr (requires { command.color; }) command.color = invocation.color;
      },
      invocation.command);
}

int run_job(options::Invocation invocation, cluster::Link* link, const RunCommand& run) {
  const options::Job& wish = invocation.job;
  const bool has_checkpoint = !wish.checkpoint.empty();
  const auto* exploration = std::get_if<options::Run>(&invocation.command);
  if (link != nullptr || (has_checkpoint && exploration != nullptr))
    without_automatic_color(invocation);
  color_diagnostics(invocation.color);
  if (link == nullptr && !has_checkpoint && !wish.stats) return run(invocation.command, nullptr);
  cluster::Job job(link, settings_of(invocation));
  job.greet();
  if (const std::string what = obstacle_to_job(invocation.command);
      !what.empty() && (has_checkpoint || job.ranks() > 1))
    return complain(
        fmt::format("heapsum: error: {} works neither with --checkpoint nor on several ranks\n",
                    what),
        kUsage);
  if (wish.identity.empty() && !std::holds_alternative<options::Ended>(invocation.command))
    job.decline("only run, compare, check, view, scan and equiv are divided");
  const int code = run(invocation.command, &job);
  if (wish.stats || (link != nullptr && exploration != nullptr && exploration->stats))
    print_ranks(job.stats());
  return code;
}

}  // namespace heapsum::cli
