// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/compare/compare.hpp>

#include <chrono>
#include <mutex>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/cluster/calls.hpp>
#include <heapsum/task/exploration.hpp>
#include <heapsum/task/methods.hpp>

#include "own_process.hpp"
#include "path_counts.hpp"

namespace heapsum::compare {

namespace {

using report::Comparison;
using report::ComparisonRow;
using Status = ComparisonRow::Status;

constexpr std::chrono::seconds kGrace{10};  // after the timeout, before a row is killed

/// Explores once.
report::Figures figures(const task::Task& task, const OnProgress& on_progress) {
  PathCounts counts;
  task::Hooks hooks;
  hooks.on_path = [&](const semantics::Config& ended, task::Desk&) { counts.add(ended); };
  hooks.on_progress = on_progress;
  const report::Tail found = task::explored(task, {}, hooks);
  return {.stats = found.stats,
          .flows = counts.flows(),
          .aliasing_forks = counts.aliasing_forks(),
          .reasons = found.reasons,
          .stop = found.stop};
}

class Measurement {
 public:
  Measurement(const programs::Target& target, const Settings& settings)
      : target_(target), settings_(settings) {}

  /// A row may begin before an earlier one of its mode has stopped. It is skipped all the same, so that the table does not depend
  /// on the number of workers.
  Comparison all(cluster::Job* job) {
    cluster::Calls<std::size_t, Measured> measure(
        job, settings_.how.jobs, [this](std::size_t at, task::Deadline) { return measured(at); });
    Comparison all = subject();
    std::vector<ComparisonRow>& rows = all.rows;
    for (std::size_t at = 0; at < settings_.ks.size() * settings_.modes.size(); ++at)
      rows.push_back(skipped(at, ""));
    std::mutex mutex;
    task::each_in_its_share(rows.size(), measure.workers(), {},
                            [&](std::size_t at, task::Deadline) {
                              std::unique_lock lock(mutex);
                              if (is_cancelled()) rows[at].note = "interrupted";
                              if (is_cancelled() || !obstacle(rows, at).empty()) return;
                              lock.unlock();
                              ComparisonRow row = measure(at, {}).row;
                              lock.lock();
                              rows[at] = std::move(row);
                            });
    for (std::size_t at = 0; at < rows.size(); ++at)
      if (std::string why = obstacle(rows, at); !why.empty() && rows[at].note != "interrupted")
        rows[at] = skipped(at, std::move(why));
    return all;
  }

 private:
  struct Measured {
    ComparisonRow row{};
    bool is_final = false;  // --timeout is the limit of a row, so a row that reaches it is a result
  };

  Comparison subject() const {
    Comparison c{.tool_version = task::tool_version(),
                 .solver_version = task::solver_version(),
                 .file = target_.file,
                 .entry = syntax::entry_name(target_.program)};
    c.options = task::shown_options(task::task_of(target_, settings_.how).value());
    c.options.mode.clear();  // the rows have mode, k and unwind
    c.options.k.reset();
    c.options.unwind = settings_.how.limits.unwind;
    return c;
  }

  bool is_cancelled() const {
    const std::atomic<bool>* cancel = settings_.how.budget.cancel;
    return cancel != nullptr && *cancel;
  }

  task::Task task_of(std::size_t at) const {
    task::Settings how = settings_.how;
    how.mode = settings_.modes[at % settings_.modes.size()];
    how.limits.k = settings_.ks[at / settings_.modes.size()];
    return task::task_of(target_, how).value();
  }

  ComparisonRow skipped(std::size_t at, std::string why) const {
    const task::Task task = task_of(at);
    return {task.settings.mode.name, *task.settings.limits.k, task.bounds.unwind, Status::skipped,
            std::move(why)};
  }

  /// Says how an earlier row of the mode has stopped; empty if none has.
  std::string obstacle(const std::vector<ComparisonRow>& rows, std::size_t at) const {
    for (std::size_t i = at % settings_.modes.size(); i < at; i += settings_.modes.size())
      if (rows[i].status != Status::finished && rows[i].status != Status::skipped)
        return fmt::format("{} at k {}", why_stopped(rows[i].status), rows[i].k);
    return {};
  }

  static Status status(explore::Stop stop) {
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

  static const char* why_stopped(Status status) {
    if (status == Status::failed) return "failed";
    if (status == Status::interrupted) return "interrupted";
    if (status == Status::max_work) return "reached --max-work";
    return status == Status::memory ? "out of memory" : "timed out";
  }

  Measured measured(std::size_t at) const {
    ComparisonRow row = skipped(at, "");
    const task::Task task = task_of(at);
    task::Deadline latest = task.deadline;
    if (latest) *latest += kGrace;
    const std::string name = fmt::format("{}, k {}", row.mode, row.k);
    const OnProgress on_progress = settings_.progress ? settings_.progress(name) : OnProgress{};
    const ProcessEnd end =
        in_own_process([&] { return cluster::encoded(figures(task, on_progress)); },
                       settings_.how.budget.cancel, latest);
    if (!end.trouble.empty()) {
      row.status = Status::failed;
      row.note = end.trouble;
      return {std::move(row)};
    }
    row.figures = cluster::decoded<report::Figures>(end.result);
    row.figures->stats.peak_memory_bytes = end.peak_memory_bytes;
    row.status = status(row.figures->stop);
    const bool is_final = row.status != Status::interrupted;
    return {std::move(row), is_final};
  }

  const programs::Target& target_;
  const Settings& settings_;
};

}  // namespace

Comparison measured(const programs::Target& target, const Settings& settings, cluster::Job* job) {
  return Measurement(target, settings).all(job);
}

}  // namespace heapsum::compare
