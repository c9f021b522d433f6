// SPDX-License-Identifier: Apache-2.0
#include "row.hpp"

#include <algorithm>
#include <chrono>
#include <ctime>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/task/exploration.hpp>

#include "own_process.hpp"
#include "path_counts.hpp"

namespace heapsum::compare {

namespace {

using report::ComparisonRow;
using Status = ComparisonRow::Status;

static_assert(ComparisonRow::kNoBound == semantics::kUnbounded);

/// Explores once.
report::Figures figures(const task::Task& task, const OnProgress& on_progress) {
  report::Figures f;
  // A merged path has no single sequence of decisions, so it counts as one flow.
  const bool merges = task.settings.merge != explore::Merge::none;
  PathCounts counts;
  task::Hooks hooks;
  hooks.on_path = [&](const semantics::Config& ended, task::Desk&) {
    if (!merges) counts.add(ended);
    f.meets_heap_bound |=
        !ended.heaps_left_out.is_false() || ended.outcome().bound == semantics::Bound::inputs;
    f.is_unsure |= ended.is_unsure();
  };
  hooks.on_progress = on_progress;
  const std::clock_t begin = std::clock();
  const report::Tail found = task::explored(task, {}, hooks);
  f.cpu_seconds = static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
  f.stats = found.stats;
  f.flows = merges ? f.stats.complete : counts.flows();
  f.aliasing_forks = counts.aliasing_forks();
  f.reasons = found.reasons;
  f.stop = found.stop;
  return f;
}

Status status(explore::Stop stop) {
  switch (stop) {
    case explore::Stop::finished: return Status::finished;
    case explore::Stop::interrupted: return Status::interrupted;
    case explore::Stop::max_work: return Status::max_work;
    case explore::Stop::memory:
    case explore::Stop::out_of_memory: return Status::memory;
    case explore::Stop::timeout:
    case explore::Stop::max_paths:
    case explore::Stop::max_steps: break;  // a comparison sets no such limits
  }
  return Status::timeout;
}

ComparisonRow one_run(const programs::Target& target, const task::Settings& how,
                      const OnProgress& on_progress) {
  ComparisonRow row = blank_row(target, how);
  const task::Task task = task::task_of(target, how).value();
  const ProcessEnd end = in_own_process(
      [&] { return cluster::encoded(figures(task, on_progress)); }, task.budget().extended(kGrace));
  if (!end.trouble.empty()) {
    row.status = Status::failed;
    row.note = end.trouble;
    row.has_crashed = end.has_crashed;
    return row;
  }
  row.figures = cluster::decoded<report::Figures>(end.result);
  row.figures->stats.peak_memory_bytes = end.peak_memory_bytes;
  row.status = status(row.figures->stop);
  return row;
}

}  // namespace

ComparisonRow blank_row(const programs::Target& target, const task::Settings& how) {
  const semantics::Bounds bounds = task::bounds_of(how, target.program).value();
  return {how.mode.name, bounds.k, bounds.unwind, Status::skipped};
}

ComparisonRow measured_row(const programs::Target& target, const task::Settings& how,
                           std::optional<std::uint32_t> repeat, const OnProgress& on_progress) {
  std::vector<ComparisonRow> runs;
  do {
    runs.push_back(one_run(target, how, on_progress));
    if (!repeat || runs.back().status != Status::finished) return runs.back();
  } while (runs.size() < *repeat);
  const auto time = [](const ComparisonRow& run) { return run.figures->cpu_seconds; };
  std::ranges::sort(runs, {}, time);
  ComparisonRow middle = runs[runs.size() / 2];
  middle.time = {.runs = *repeat,
                 .median = (time(middle) + time(runs[(runs.size() - 1) / 2])) / 2,
                 .least = time(runs.front()),
                 .most = time(runs.back())};
  return middle;
}

}  // namespace heapsum::compare
