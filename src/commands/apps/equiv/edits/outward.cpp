// SPDX-License-Identifier: Apache-2.0
#include "outward.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/cluster/job.hpp>

#include "java/second_opinion.hpp"
#include "java/shown_by_calls.hpp"
#include "ledger/ledger.hpp"
#include "passes.hpp"
#include "states/chosen.hpp"
#include "states/searches.hpp"

namespace heapsum::equiv {

namespace {

using report::EquivVerdict;

constexpr double kPartForEdits = 0.75;

class Outward {
 public:
  Outward(Versions& versions, Settings settings)
      : versions_(versions), settings_(std::move(settings)) {}

  Rows all(const Sources& sources, cluster::Job* job, Interim& interim) && {
    Pooled pooled;
    BuiltRows built;
    const OnPooled on_pooled = std::bind_front(&Interim::add_pool, &interim);
    if (job == nullptr || !job->is_helper()) {
      VersionPools pools;
      pooled = pooled_differences(versions_, sources, settings_, pools, on_pooled);
      reserved_ = time_of_further_walks(pooled, settings_);
      built = compare_built(versions_, pooled, rest(), pools,
                            std::bind_front(&Interim::add_built, &interim));
    }
    comparisons_ = comparisons(versions_, rest(), job, std::bind_front(&Interim::add, &interim));
    mark_shown(pooled);
    compare_edited();
    // The values of the solver's counterexamples are often all that the calls lacked.
    pooled = with_hinted_differences(pooled, hints_in(rows_, pooled), versions_, rest(), on_pooled);
    mark_shown(pooled);
    compare_callers();
    std::vector<Row> of_classes = compare_calls();
    if (wants_second_opinion(settings_)) test_lockstep_proofs();
    reserved_ = {};
    pooled = with_further_walks(
        std::move(pooled), versions_, rest(),
        [&](const Pooled& so_far) { return has_open_edit(so_far, of_classes, built); }, on_pooled);
    std::vector<TestByCalls> tests = show_by_calls(pooled, settings_, rows_, of_classes);
    Rows all = joined(std::move(built), std::move(of_classes), std::move(tests));
    add_chosen_pairs(versions_, pooled, rest(), all);
    if (pooled.has_run) all.coverage = versions_.coverage_of_edits(pooled.reach.taken);
    if (!pooled.reach.has_run_edit) all.obstacle = pooled.reach.obstacle;
    return all;
  }

 private:
  using Role = Subject::Role;

  /// Returns the settings for a pass that begins now.
  const Settings& rest() {
    settings_.spent = task::Clock::now() - begin_ + reserved_;
    return settings_;
  }

  /// An edit without a row of its own is open while other rows are, and none has a difference.
  [[nodiscard]] bool has_open_edit(const Pooled& pooled, std::vector<Row> others,
                                   const BuiltRows& built) const {
    std::map<std::size_t, Row> rows = rows_;
    show_by_calls(pooled, settings_, rows, others);
    others.insert(others.end(), built.rows.begin(), built.rows.end());
    EquivVerdict worst = EquivVerdict::equivalent;
    for (const Row& row : others) worst = std::max(worst, row.method.verdict());
    for (const auto& [n, row] : rows) {
      if (row.needs_calls) continue;
      if (subjects_[n].role == Role::edited && row.method.verdict() == EquivVerdict::inconclusive)
        return true;
      worst = std::max(worst, row.method.verdict());
    }
    return worst == EquivVerdict::inconclusive;
  }

  Rows joined(BuiltRows built, std::vector<Row> of_classes, std::vector<TestByCalls> tests) {
    Rows all{std::move(built.rows), {}, std::move(tests), std::move(built.grounds)};
    std::ranges::move(built.tests, std::back_inserter(all.tests_by_calls));
    std::ranges::move(built.notes, std::back_inserter(versions_.notes));
    for (auto& [n, row] : rows_)
      if (!row.needs_calls) all.rows.push_back(std::move(row));
    std::ranges::move(of_classes, std::back_inserter(all.rows));
    for (const Row& row : all.rows)
      for (const Row::Witness& witness : row.witnesses)
        if (auto one = comparisons_->counterexample(witness))
          all.counterexamples.push_back(*std::move(one));
    return all;
  }

  void mark_shown(const Pooled& pooled) {
    for (const auto& [n, calls] : pooled.by_subject)
      versions_.subjects[n].is_shown =
          calls.is_counted && !calls.difference.is_likely_fix && !calls.observer &&
          std::ranges::none_of(calls.other_suspects, [&](std::size_t other) {
            return subjects_[other].role == Role::edited;
          });
  }

  void compare_edited() {
    for (std::size_t n = 0; n < subjects_.size(); ++n)
      if (const Subject& s = subjects_[n]; s.is_by_states)
        rows_[n] = {.method = {s.name, s.where}, .needs_calls = true};
    add_implied();
    const std::vector<Topic> edited = open_from(Role::edited);
    are_all_edited_ = edited.size() == open_from(Role::caller).size();
    compare(edited, are_all_edited_ ? 1 : kPartForEdits);
  }

  void compare_callers() {
    if (!are_all_edited_) {
      add_implied();
      compare(open_from(Role::caller), 1);
    }
    std::erase_if(rows_, [&](const auto& row) { return subjects_[row.first].role == Role::lemma; });
  }

  /// The nearest come first, since a limit may leave out the last.
  [[nodiscard]] std::vector<Topic> open_from(Role least) const {
    std::vector<Topic> all;
    for (std::size_t n = 0; n < subjects_.size(); ++n)
      if (!rows_.contains(n) && subjects_[n].role >= least) all.push_back({n});
    std::ranges::stable_sort(all, {},
                             [&](const Topic& t) { return subjects_[t.subject].distance; });
    return all;
  }

  void compare(const std::vector<Topic>& topics, double part) {
    std::vector<Row> found = comparisons_->rows(topics, part);
    for (std::size_t n = 0; n < topics.size(); ++n) rows_[topics[n].subject] = std::move(found[n]);
  }

  void add_implied() {
    std::set<std::size_t> proved;
    Row implied;
    implied.grounds.trusted.try_emplace(assumptions::Trust::jvm);
    for (const auto& [n, row] : rows_)
      if (row.method.verdict() == EquivVerdict::equivalent && row.is_for_callers && row.cases > 0 &&
          row.unbuilt.empty() && !row.error &&
          (!needs_coverage(row) || std::ranges::includes(row.compared, row.reachable))) {
        proved.insert(n);
        implied.rest_on(row.grounds);
        implied.reachable.insert(row.reachable.begin(), row.reachable.end());
      }
    for (const std::size_t n : versions_.implied_by(proved)) {
      const Subject& subject = subjects_[n];
      implied.method = {.entry = subject.name,
                        .where = subject.where,
                        .proof = subject.role == Role::lockstep ? report::EquivProof::lockstep
                                                                : report::EquivProof::callees,
                        .is_compared = true};
      if (!rows_.contains(n) && (subject.role == Role::lockstep || pass::kCallees.runs()))
        rows_.emplace(n, implied);
    }
  }

  void test_lockstep_proofs() {
    std::vector<Topic> topics;
    for (const auto& [n, row] : rows_)
      if (row.method.proof == report::EquivProof::lockstep)
        topics.push_back({.subject = n, .is_proved = true});
    std::vector<Row> found = comparisons_->rows(topics, 1);
    for (std::size_t n = 0; n < topics.size(); ++n)
      if (found[n].is_refuted) rows_[topics[n].subject] = std::move(found[n]);
  }

  /// Takes back a difference that needs calls. Returns the sequences that may show it, or that build the receivers which the row lacks.
  std::vector<CallsWish> calls_for(const Subject& subject, Row& row) const {
    std::vector<std::string> classes = subject.receivers;
    CallsWish::Part part = CallsWish::Part::ending_in_method;
    if (const std::string of = reinterpreted_.explaining(row); !of.empty()) {
      if (reinterpreted_.classes.contains(row.states.back().shows_in))
        part = CallsWish::Part::with_method;
      if (classes.empty()) classes = {of};
      row.method.add_reason(
          fmt::format("a constructor gives the private fields of {} other values, and no call "
                      "sequence (--calls) showed this difference: {}",
                      classfile::java_name(of), headline(row.method.differences.back())),
          Gap::bound);
      row.method.differences.clear();
      row.witnesses.clear();
    } else {
      if (row.unbuilt.empty() || row.method.verdict() == EquivVerdict::different) return {};
      for (const std::string& reason : row.unbuilt)
        row.method.add_reason(reason, classes.empty() ? Gap::open : Gap::accepted);
      if (row.usage.lack != task::Lack::nothing) return {};
    }
    std::vector<CallsWish> all(classes.size(), {{}, part, *subject.method, reinterpreted_.classes});
    for (std::size_t n = 0; n < all.size(); ++n) all[n].of = classes[n];
    return all;
  }

  /// Returns the rows of the classes whose fields differ.
  std::vector<Row> compare_calls() {
    for (const auto& [n, row] : rows_) reinterpreted_.learn_from(subjects_[n], row);
    std::vector<Topic> topics;
    std::set<std::string> reshaped;
    for (auto& [n, row] : rows_)
      if (row.needs_calls && !subjects_[n].is_by_states)
        reshaped.insert(subjects_[n].receivers.begin(), subjects_[n].receivers.end());
      else if (!row.needs_calls)
        for (CallsWish& wish : calls_for(subjects_[n], row)) topics.push_back({n, std::move(wish)});
    const std::size_t of_methods = topics.size();
    for (const std::string& of : reshaped) topics.push_back({0, CallsWish{of}});
    std::vector<Row> found = comparisons_->rows(topics, 1);
    for (std::size_t n = 0; n < of_methods; ++n)
      add_calls(rows_.at(topics[n].subject), std::move(found[n]));
    found.erase(found.begin(), found.begin() + static_cast<std::ptrdiff_t>(of_methods));
    return found;
  }

  void add_calls(Row& row, Row calls) const {
    if (row.method.verdict() == EquivVerdict::different) return;
    if (calls.error) row.error = calls.error;
    if (!calls.states.empty() && reinterpreted_.explaining(calls).empty()) {
      calls.method.entry = row.method.entry;
      calls.method.where = row.method.where;
      row.method = std::move(calls.method);
      row.witnesses = std::move(calls.witnesses);
    } else if (!calls.states.empty()) {
      row.method.add_reason(
          "a call sequence differs only on an argument whose private fields may have another "
          "meaning");
    } else if (row.states.empty()) {
      row.method.add_gaps_of(calls.method);
      row.rest_on(calls.grounds);
      row.compared.merge(calls.compared);
    }
  }

  Versions& versions_;
  const std::vector<Subject>& subjects_ = versions_.subjects;
  Settings settings_;
  const task::Clock::time_point begin_ = task::Clock::now();
  task::Clock::duration reserved_{};  // for the last walks
  std::unique_ptr<Comparisons> comparisons_{};
  std::map<std::size_t, Row> rows_{};  // by subject
  Reinterpreted reinterpreted_{};
  bool are_all_edited_ = false;
};

}  // namespace

Rows rows_of(Versions& versions, const Sources& sources, const Settings& settings,
             cluster::Job* job, Interim& interim) {
  return Outward(versions, settings).all(sources, job, interim);
}

}  // namespace heapsum::equiv
