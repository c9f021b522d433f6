// SPDX-License-Identifier: Apache-2.0
// ./dev simulate PROGRAM OPTIONS: records `heapsum run -q` with these options, and prints its simulated efficiency on many ranks.
#include <cmath>

#include <fmt/format.h>

#include <heapsum/arguments/commands.hpp>
#include <heapsum/cli/command.hpp>

#include "simulation.hpp"

int main(int argc, char** argv) {
  using namespace heapsum;
  constexpr double kGrain = 50e-6, kHour = 3600;
  const cli::Invocation invocation =
      cli::read_invocation(argc, argv, {{cli::run_command(options::add_source)}, {}, {""}});
  const auto* run = cli::options_of<options::Run>(*invocation.command);
  if (run == nullptr) return 1;
  const auto refuse = [](const std::string& why) {
    fmt::print(stderr, "{}", why);
    return 1;
  };
  if (run->how.merge != explore::Merge::none || run->how.invariant != task::Invariant::run)
    return refuse("simulate: error: only a depth-first run is recorded\n");
  const auto target = programs::read(run->what, 0);
  if (!target) return refuse(target.error());
  task::Settings how = run->how;
  how.budget.timeout_seconds = 0;
  const auto task = task::task_of(target.value(), how);
  if (!task) return refuse(task.error());
  const std::vector<simulation::Node> tree = simulation::recorded(task.value(), kGrain);
  fmt::print("recorded {} units in {:.1f} s\n", tree.size(), tree[0].total);
  fmt::print(
      "one rank, s  ranks  wall, s  efficiency  walked twice  idle  rank 0 serves   units\n");
  for (const double seconds : {tree[0].total, kHour})
    for (std::size_t ranks = 16; ranks <= 1024; ranks *= 2) {
      const simulation::Outcome o =
          simulation::simulated(tree, how.mode.policy, seconds / tree[0].total, ranks, {});
      if (std::abs(o.useful / seconds - 1) > 0.01)
        return refuse("simulate: error: work was lost or done twice\n");
      const double all = o.wall * static_cast<double>(ranks) / 100;
      fmt::print("{:11.0f}{:7}{:9.2f}{:10.0f} %{:12.1f} %{:4.0f} %{:13.0f} %{:8}\n", seconds, ranks,
                 o.wall, o.useful / all, o.replaying / all, 100 - (o.useful + o.replaying) / all,
                 100 * o.serving / o.wall, o.units);
    }
}
