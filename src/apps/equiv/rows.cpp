// SPDX-License-Identifier: Apache-2.0
#include "rows.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <mutex>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/cluster/calls.hpp>

#include "attempt.hpp"

namespace heapsum::equiv {

namespace {

class Comparer {
 public:
  Comparer(Versions& versions, const Settings& settings, cluster::Job* job)
      : versions_(versions),
        settings_(settings),
        job_(job),
        deadline_(task::deadline_of(settings.how.budget.timeout_seconds, task::Clock::now())),
        jvms_(versions.java_before && settings.trust != jvm::Trust::off
                  ? std::make_unique<Jvms>(*versions.java_before, *versions.java_after, settings)
                  : nullptr),
        compare_(job, settings.how.jobs, [this](const Request& request, task::Deadline end) {
          return answer(request, end);
        }) {}

  Rows all() {
    Rows all{rows_for({})};
    std::set<std::string> classes;
    for (std::size_t n = 0; n < all.rows.size(); ++n)
      if (all.rows[n].needs_calls)
        classes.insert(versions_.subjects[n].receivers.begin(),
                       versions_.subjects[n].receivers.end());
      else
        add_counterexamples(versions_.subjects[n], all.rows[n], all.counterexamples);
    std::erase_if(all.rows, [](const Row& row) { return row.needs_calls; });
    if (classes.empty()) return all;
    std::vector<Row> of_calls = rows_for(classes);
    for (std::size_t n = 0; n < of_calls.size(); ++n)
      add_counterexamples(subjects_for(classes)[n], of_calls[n], all.counterexamples);
    std::ranges::move(of_calls, std::back_inserter(all.rows));
    return all;
  }

 private:
  struct Request {
    std::set<std::string> classes{};  // as for subjects_for
    std::size_t at = 0;
    std::optional<task::Work> work{};
    Row paused{};
  };
  struct Reply {
    Row row{};
    Row paused{};  // has the cases before the first that was stopped; the next turn goes on from it
    bool is_final = false;
  };

  /// Returns the call sequences of the classes, which are the same in each call, or the methods if there are none.
  const std::vector<Subject>& subjects_for(const std::set<std::string>& classes) {
    if (classes.empty()) return versions_.subjects;
    const std::lock_guard lock(mutex_);
    if (sequences_.empty())
      for (const std::string& of : classes)
        sequences_.push_back(versions_.call_sequences(of, settings_.calls));
    return sequences_;
  }

  Reply answer(const Request& request, task::Deadline end) {
    const Subject& subject = subjects_for(request.classes).at(request.at);
    task::Settings how = settings_.how;
    how.budget.work_share = request.work;
    Reply reply{.paused = request.paused};
    reply.row = row_of(subject, how, end, reply.paused);
    task::Lack& lack = reply.row.usage.lack;
    if (end && task::Clock::now() >= *end) lack = task::Lack::time;
    if (reply.row.method.verdict != report::EquivVerdict::inconclusive) lack = task::Lack::nothing;
    if (lack == task::Lack::nothing) reply.paused = {};
    reply.is_final = !has_to_stop(how.budget, end);
    return reply;
  }

  /// A pair that another rank has compared is made again.
  void add_counterexamples(const Subject& subject, const Row& row,
                           std::vector<Counterexample>& into) {
    for (const Row::Witness& witness : row.witnesses) {
      const PairMaker& make = subject.cases.at(witness.of_case);
      std::shared_ptr<const Pair>& pair = differing_[&make];
      if (!pair)
        if (auto made = make({})) pair = std::make_shared<const Pair>(std::move(made).value());
      if (pair)
        into.push_back(
            {{pair, &pair->before}, witness.input, witness.condition, pair->java->sequence});
    }
  }

  std::vector<Row> rows_for(const std::set<std::string>& classes) {
    const std::vector<Subject>& subjects = subjects_for(classes);
    std::vector<Row> rows(subjects.size()), paused(subjects.size());
    reporter_.emplace(settings_.on_progress, subjects.size());
    task::Scheduler scheduler(settings_.how.budget, deadline_, compare_.workers());
    scheduler.in_shares(task::all_tasks(subjects.size()), [&](const task::Turn& turn) {
      Reply reply = compare_({classes, turn.task, turn.work, paused[turn.task]}, turn.deadline);
      Row& row = rows[turn.task];
      if (row.usage.lack == task::Lack::nothing) reporter_->ended();
      row = std::move(reply.row);
      // A checkpoint finds a reply by its request, so that must not depend on the clock.
      if (reply.is_final || job_ == nullptr) paused[turn.task] = std::move(reply.paused);
      show_limits(row.method.options);
      return row.usage;
    });
    return rows;
  }

  /// A checkpoint may come from a run with other limits.
  void show_limits(report::Options& shown) const {
    if (shown.mode.empty()) return;
    const task::Budget& budget = settings_.how.budget;
    shown.timeout_seconds = deadline_ ? std::optional(budget.timeout_seconds) : std::nullopt;
    shown.max_memory_bytes = budget.max_memory_bytes;
  }

  Row row_of(const Subject& subject, task::Settings how, task::Deadline deadline, Row& paused) {
    using report::EquivVerdict;
    const Context context{settings_, jvms_.get(), *reporter_};
    Row row = paused.cases > 0 ? paused : Row{{.entry = subject.name, .where = subject.where}};
    row.usage = {};
    how.budget.divide_work(subject.cases.size() - row.cases);
    for (; row.cases < subject.cases.size(); ++row.cases) {
      const PairMaker& make = subject.cases[row.cases];
      if (has_to_stop(how.budget, &make == subject.cases.data() ? std::nullopt : deadline)) {
        row.add_reason("--timeout or an interrupt came before all cases were compared");
        break;
      }
      if (row.usage.lack == task::Lack::nothing) paused = row;
      auto pair = make(deadline);
      if (pair)
        add_case(row, subject, make, std::make_shared<const Pair>(std::move(pair).value()),
                 [&](const Pair& one) { return with_best_bounds(one, how, deadline, context); });
      else if (pair.error().is_usage)
        row.error = pair.error();
      else
        row.add_reason(pair.error().message);
      const auto& differences = row.method.differences;
      if (row.error || row.needs_calls) return row;
      if (!std::ranges::all_of(differences, &report::VersionDifference::is_likely_fix)) {
        row.method.reasons.clear();
        return row;
      }
    }
    for (const std::string& reason : subject.reasons) row.add_reason(reason);
    if (!subject.bound.empty())
      row.add_reason(subject.bound, context.settings.are_calls_accepted
                                        ? EquivVerdict::within_bounds
                                        : EquivVerdict::inconclusive);
    return row;
  }

  static bool has_to_stop(const task::Budget& budget, task::Deadline deadline) {
    return (budget.cancel != nullptr && *budget.cancel) ||
           (deadline && task::Clock::now() >= *deadline);
  }

  void add_case(Row& row, const Subject& subject, const PairMaker& make,
                const std::shared_ptr<const Pair>& pair,
                const std::function<Result<Attempt, std::string>(const Pair&)>& compare) {
    if (pair->java && !pair->java->reaches_change) return;
    if (pair->java && pair->java->has_input_of_reshaped_class) {
      row.needs_calls = !subject.receivers.empty();
      return row.add_reason("it uses fields that only one version has, so no input fits both");
    }
    const auto attempt = compare(*pair);
    if (!attempt) {
      row.error = Error{attempt.error(), true};
      return;
    }
    row.usage.work += attempt.value().work;
    if (attempt.value().is_stopped) row.usage.lack = task::Lack::work;
    const report::MethodEquivalence& found = attempt.value().method;
    report::MethodEquivalence& all = row.method;
    if (all.options.mode.empty() || found.verdict > all.verdict) all.options = found.options;
    all.verdict = std::max(all.verdict, found.verdict);
    all.pairs += found.pairs;
    for (const std::string& reason : found.reasons) row.add_reason(reason, found.verdict);
    for (std::size_t n = 0; n < found.differences.size(); ++n) {
      const report::VersionDifference& d = found.differences[n];
      if (d.is_likely_fix && !all.differences.empty()) continue;
      all.differences.push_back(d);
      if (!pair->java || (!pair->java->driver.empty() && !pair->java->sequence)) continue;
      row.witnesses.push_back({static_cast<std::size_t>(&make - subject.cases.data()),
                               attempt.value().inputs[n], d.condition});
      const std::lock_guard lock(mutex_);
      differing_[&make] = pair;
    }
    if (!pair->java) return;
    add_grounds(row, *pair->before.java);
    for (const auto& [at, block] : pair->java->probes) row.reachable.insert(block);
    row.compared.insert(attempt.value().compared.begin(), attempt.value().compared.end());
  }

  static void add_grounds(Row& row, const lower::JavaNames& java) {
    for (const auto& [what, subjects] : java.grounds.trusted)
      row.grounds.trusted[what].insert(subjects.begin(), subjects.end());
    row.grounds.proved.insert(java.grounds.proved.begin(), java.grounds.proved.end());
    for (const lower::JavaNames::Unknown& u : java.unknown)
      row.unknown.insert(fmt::format("{}.{}", classfile::java_name(u.owner), u.method));
  }

  Versions& versions_;
  const Settings& settings_;
  const cluster::Job* job_;
  task::Deadline deadline_;
  std::unique_ptr<Jvms> jvms_;
  std::optional<task::Reporter> reporter_{std::in_place, task::OnProgress(), 0};
  std::mutex mutex_{};  // for the next two
  std::vector<Subject> sequences_{};
  std::map<const PairMaker*, std::shared_ptr<const Pair>> differing_{};
  cluster::Calls<Request, Reply> compare_;
};

}  // namespace

void Row::add_reason(const std::string& reason, report::EquivVerdict verdict) {
  method.verdict = std::max(method.verdict, verdict);
  if (std::ranges::count(method.reasons, reason) == 0) method.reasons.push_back(reason);
}

Rows rows_of(Versions& versions, const Settings& settings, cluster::Job* job) {
  return Comparer(versions, settings, job).all();
}

}  // namespace heapsum::equiv
