// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/compare/compare.hpp>

#include <algorithm>
#include <mutex>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/cluster/calls.hpp>
#include <heapsum/task/methods.hpp>

#include "estimate.hpp"
#include "row.hpp"

namespace heapsum::compare {

namespace {

using report::Comparison;
using report::ComparisonRow;
using Status = ComparisonRow::Status;

/// Returns the length of a chain through all objects of the scope, and on to one of a class that it does not bound.
std::uint32_t k_of_scope(const syntax::Program& program, const task::Settings& how) {
  const semantics::Bounds bounds = task::bounds_of(how, program).value();
  std::uint64_t k = bounds.k == semantics::kUnbounded ? 0 : 1;
  for (std::size_t i = 0; i < bounds.scope.size(); ++i)
    if (program.classes[i].kind == syntax::Class::Kind::concrete &&
        bounds.scope[i] != semantics::kUnbounded)
      k += bounds.scope[i];
  return static_cast<std::uint32_t>(std::min<std::uint64_t>(k, semantics::kUnbounded - 2));
}

Comparison without_rows(const programs::Target& target, const task::Settings& how,
                        const Settings& settings) {
  Comparison c{.tool_version = task::tool_version(),
               .solver_version = task::solver_version(),
               .file = target.file,
               .entry = syntax::entry_name(target.program)};
  c.options = task::shown_options(task::task_of(target, how).value());
  c.options.mode.clear();  // the rows have mode, k and unwind
  c.options.k.reset();
  c.options.unwind = how.limits.unwind;
  c.repeat = settings.repeat;
  for (const Column& column : settings.columns) c.columns.push_back(column.shown);
  c.flags = settings.flags;
  c.has_listed_sets = how.sets == task::Sets::listed;
  return c;
}

/// Returns a column for each mode, and then the named ones.
std::vector<Column> columns_of(const Settings& settings) {
  std::vector<Column> all;
  for (const task::Mode& mode : settings.modes)
    all.emplace_back(Column{settings.how}).how.mode = mode;
  for (Column column : settings.columns) {
    column.how.budget = settings.how.budget;
    column.how.shares_choices = settings.how.shares_choices;
    all.push_back(std::move(column));
  }
  return all;
}

class Measurement {
 public:
  Measurement(std::span<const programs::Target> targets, const Settings& settings)
      : settings_(settings), columns_(columns_of(settings)) {
    for (const programs::Target& target : targets) {
      if (settings.scopes.empty()) plan(target, settings.how.limits.scope);
      for (const Scope& scope : settings.scopes) plan(target, scope);
    }
  }

  /// A row may begin before an earlier one of its mode has stopped. It is skipped all the same, so that the table does not depend
  /// on the number of workers.
  std::vector<Comparison> all(cluster::Job* job) {
    cluster::Calls<std::size_t, Measured> measure(
        job, settings_.how.jobs,
        [this](std::size_t at, task::Deadline) { return measured(plan_[at]); });
    std::vector<ComparisonRow> rows;
    for (std::size_t at = 0; at < plan_.size(); ++at) rows.push_back(skipped(at, ""));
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
    for (std::size_t at = 0; at < rows.size(); ++at)
      tables_[plan_[at].table].rows.push_back(rows[at]);
    if (settings_.estimates) add_estimates(rows);
    return tables_;
  }

 private:
  struct Planned {
    const programs::Target* target;
    task::Settings how;
    std::size_t table;
    std::uint32_t unwind;  // by default it grows with k, but not up to --k none
    const report::ComparisonColumn* column;
  };
  struct Measured {
    ComparisonRow row{};
    bool is_final = false;  // --timeout is the limit of a row, so a row that reaches it is a result
  };

  void plan(const programs::Target& target, const Scope& scope) {
    task::Settings how = settings_.how;
    how.limits.scope = scope;
    tables_.push_back(without_rows(target, how, settings_));
    std::vector<std::uint32_t> ks = settings_.ks;
    if (ks.empty()) ks.push_back(k_of_scope(target.program, how));
    for (const std::uint32_t k : ks)
      for (const Column& column : columns_) {
        how = column.how;
        how.limits.scope = scope;
        how.limits.k = k;
        plan_.push_back(
            {&target, how, tables_.size() - 1, blank_row(target, how).unwind, &column.shown});
      }
  }

  void add_estimates(const std::vector<ComparisonRow>& rows) {
    for (Comparison& table : tables_) table.estimates.emplace();
    std::mutex mutex;
    task::each_in_its_share(
        rows.size(), settings_.how.jobs, {}, [&](std::size_t at, task::Deadline) {
          const Planned& planned = plan_[at];
          if (rows[at].status == Status::finished || is_cancelled() ||
              planned.how.mode.policy == semantics::PolicyName::summary)
            return;
          // The estimator runs the invariant, so it would count other paths than a search has.
          if (planned.how.invariant != task::Invariant::run) return;
          const report::PathEstimate found =
              estimated(*planned.target, planned.how, known_paths(rows, at));
          const std::lock_guard lock(mutex);
          tables_[planned.table].estimates->emplace(std::pair(rows[at].name(), rows[at].k), found);
        });
  }

  /// Larger bounds keep each complete path, and lazy has a path for each flow.
  std::uint64_t known_paths(const std::vector<ComparisonRow>& rows, std::size_t at) const {
    const semantics::PolicyName own = plan_[at].how.mode.policy;
    std::uint64_t most = 0;
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const semantics::PolicyName other = plan_[i].how.mode.policy;
      const bool has_no_more = other == own || (own == semantics::PolicyName::lazy &&
                                                other == semantics::PolicyName::summary);
      const bool is_comparable = plan_[i].column == plan_[at].column ||
                                 (plan_[i].column->keeps_flows && plan_[at].column->keeps_flows);
      if (is_comparable && has_no_more && rows[i].figures && is_within(plan_[i], plan_[at]))
        most = std::max(most, rows[i].figures->stats.complete);
    }
    return most;
  }

  bool is_cancelled() const { return settings_.how.budget.of_run.is_cancelled(); }

  ComparisonRow skipped(std::size_t at, std::string why) const {
    ComparisonRow row = blank_row(*plan_[at].target, plan_[at].how);
    row.column = plan_[at].column->name;
    row.note = std::move(why);
    return row;
  }

  /// True if both have one program, and no bound of `a` is larger.
  static bool is_within(const Planned& a, const Planned& b) {
    return a.target == b.target && a.how.limits.k <= b.how.limits.k && a.unwind <= b.unwind &&
           std::ranges::equal(a.how.limits.scope, b.how.limits.scope, std::less_equal{});
  }

  /// "k 3", or "Node=2, k 3" in a sweep.
  std::string bounds_of(const Planned& row) const {
    const bool is_sweep = settings_.scopes.size() > 1;
    return fmt::format("{}k {}", is_sweep ? scope_text(tables_[row.table]) + ", " : "",
                       report::k_text(*row.how.limits.k));
  }

  /// Says how a row of the mode with smaller bounds has stopped; empty if none has.
  std::string obstacle(const std::vector<ComparisonRow>& rows, std::size_t at) const {
    for (std::size_t i = at % columns_.size(); i < at; i += columns_.size())
      if (rows[i].status != Status::finished && rows[i].status != Status::skipped &&
          is_within(plan_[i], plan_[at]))
        return fmt::format("{} at {}", why_stopped(rows[i].status), bounds_of(plan_[i]));
    return {};
  }

  static const char* why_stopped(Status status) {
    if (status == Status::failed) return "failed";
    if (status == Status::interrupted) return "interrupted";
    if (status == Status::max_work) return "reached --max-work";
    return status == Status::memory ? "out of memory" : "timed out";
  }

  Measured measured(const Planned& planned) const {
    const std::string& column = planned.column->name;
    std::string name =
        fmt::format("{}, {}", column.empty() ? planned.how.mode.name : column, bounds_of(planned));
    if (plan_.front().target != plan_.back().target)
      name.insert(0, tables_[planned.table].entry + ", ");
    const OnProgress on_progress = settings_.progress ? settings_.progress(name) : OnProgress{};
    ComparisonRow row = measured_row(*planned.target, planned.how, settings_.repeat, on_progress);
    row.column = column;
    const bool is_final = row.status != Status::interrupted && row.status != Status::failed;
    return {std::move(row), is_final};
  }

  const Settings& settings_;
  const std::vector<Column> columns_;
  std::vector<Comparison> tables_;
  std::vector<Planned> plan_;
};

}  // namespace

std::vector<Comparison> measured(std::span<const programs::Target> targets,
                                 const Settings& settings, cluster::Job* job) {
  return Measurement(targets, settings).all(job);
}

Comparison measured(const programs::Target& target, const Settings& settings, cluster::Job* job) {
  return measured(std::span(&target, 1), settings, job).front();
}

}  // namespace heapsum::compare
