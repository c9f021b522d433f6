// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/equiv/equiv.hpp>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <numeric>
#include <set>

#include <fmt/format.h>

#include <heapsum/assumptions/ground.hpp>
#include <heapsum/classfile/descriptor.hpp>

#include "attempt.hpp"
#include "revision.hpp"

namespace heapsum::equiv {

namespace {

/// The findings on one subject.
struct Row {
  report::MethodEquivalence method{};
  std::vector<Counterexample> counterexamples{};
  assumptions::Used grounds{};
  std::set<std::string> unknown{};
  bool is_late = false;      // it ran out of its share of the time
  bool needs_calls = false;  // the call sequences of its class stand in for it
  std::optional<Error> error{};
};

class Comparer {
 public:
  Comparer(Versions& versions, const Settings& settings)
      : versions_(versions),
        settings_(settings),
        deadline_(task::deadline_of(settings.how.budget.timeout_seconds, task::Clock::now())) {
    if (versions.java_before && settings.trust != jvm::Trust::off)
      jvms_ = std::make_unique<Jvms>(*versions.java_before, *versions.java_after, settings);
  }

  std::vector<Row> all() {
    std::vector<Row> rows = rows_of(versions_.subjects);
    std::set<std::string> classes;
    for (std::size_t n = 0; n < rows.size(); ++n)
      if (rows[n].needs_calls) classes.insert(versions_.subjects[n].receiver);
    std::erase_if(rows, [](const Row& row) { return row.needs_calls; });
    std::vector<Subject> sequences;
    sequences.reserve(classes.size());
    for (const std::string& of : classes)
      sequences.push_back(versions_.call_sequences(of, settings_.calls));
    std::ranges::move(rows_of(sequences), std::back_inserter(rows));
    return rows;
  }

 private:
  std::vector<Row> rows_of(const std::vector<Subject>& subjects) {
    std::vector<Row> rows(subjects.size());
    if (subjects.empty()) return rows;
    task::Settings how = settings_.how;
    how.budget.divide_work(subjects.size());
    std::vector<std::size_t> open(subjects.size());
    std::iota(open.begin(), open.end(), 0);
    // Those that ran out of time share what the others have left, if that is more than they had.
    for (task::Clock::duration had{}; !open.empty();) {
      if (deadline_) {
        const auto share = (*deadline_ - task::Clock::now()) / static_cast<int>(open.size());
        if (had > task::Clock::duration::zero() && share < 2 * had) break;
        had = std::max(share, task::Clock::duration(1));
      }
      task::Reporter reporter(settings_.on_progress, open.size());
      task::each_in_its_share(
          open.size(), how.jobs, deadline_, [&](std::size_t i, task::Deadline end) {
            Row& row = rows[open[i]] =
                row_of(subjects[open[i]], how, end, {settings_, jvms_.get(), reporter});
            row.is_late = row.method.verdict == report::EquivVerdict::inconclusive && end &&
                          task::Clock::now() >= *end;
            reporter.ended();
          });
      std::erase_if(open, [&](std::size_t n) { return !rows[n].is_late; });
    }
    return rows;
  }

  static Row row_of(const Subject& subject, task::Settings how, task::Deadline deadline,
                    const Context& context) {
    using report::EquivVerdict;
    Row row{{.entry = subject.name, .where = subject.where}};
    how.budget.divide_work(subject.cases.size());
    for (const PairMaker& make : subject.cases) {
      if (has_to_stop(how.budget, &make == subject.cases.data() ? std::nullopt : deadline)) {
        add_reason(row, "--timeout or an interrupt came before all cases were compared");
        break;
      }
      auto pair = make(deadline);
      if (pair)
        add_case(row, subject, std::make_shared<const Pair>(std::move(pair).value()),
                 [&](const Pair& one) { return with_best_bounds(one, how, deadline, context); });
      else if (pair.error().is_usage)
        row.error = pair.error();
      else
        add_reason(row, pair.error().message);
      const auto& differences = row.method.differences;
      if (row.error || row.needs_calls) return row;
      if (!std::ranges::all_of(differences, &report::VersionDifference::is_likely_fix)) {
        row.method.reasons.clear();
        return row;
      }
    }
    for (const std::string& reason : subject.reasons) add_reason(row, reason);
    if (!subject.bound.empty())
      add_reason(row, subject.bound,
                 context.settings.are_calls_accepted ? EquivVerdict::within_bounds
                                                     : EquivVerdict::inconclusive);
    return row;
  }

  static bool has_to_stop(const task::Budget& budget, task::Deadline deadline) {
    return (budget.cancel != nullptr && *budget.cancel) ||
           (deadline && task::Clock::now() >= *deadline);
  }

  static void add_reason(Row& row, const std::string& reason,
                         report::EquivVerdict verdict = report::EquivVerdict::inconclusive) {
    row.method.verdict = std::max(row.method.verdict, verdict);
    if (std::ranges::count(row.method.reasons, reason) == 0) row.method.reasons.push_back(reason);
  }

  static void add_case(Row& row, const Subject& subject, const std::shared_ptr<const Pair>& pair,
                       const std::function<Result<Attempt, std::string>(const Pair&)>& compare) {
    if (pair->java && !pair->java->reaches_change) return;
    if (pair->java && pair->java->has_input_of_reshaped_class) {
      row.needs_calls = !subject.receiver.empty();
      return add_reason(row, "it uses fields that only one version has, so no input fits both");
    }
    const auto attempt = compare(*pair);
    if (!attempt) {
      row.error = Error{attempt.error(), true};
      return;
    }
    const report::MethodEquivalence& found = attempt.value().method;
    report::MethodEquivalence& all = row.method;
    if (all.options.mode.empty() || found.verdict > all.verdict) all.options = found.options;
    all.verdict = std::max(all.verdict, found.verdict);
    all.pairs += found.pairs;
    for (const std::string& reason : found.reasons) add_reason(row, reason, found.verdict);
    for (std::size_t n = 0; n < found.differences.size(); ++n) {
      const report::VersionDifference& d = found.differences[n];
      if (d.is_likely_fix && !all.differences.empty()) continue;
      all.differences.push_back(d);
      if (pair->java && pair->java->driver.empty())
        row.counterexamples.push_back(
            {{pair, &pair->before}, attempt.value().inputs[n], d.condition});
    }
    if (pair->java) add_grounds(row, *pair->before.java);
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
  task::Deadline deadline_;
  std::unique_ptr<Jvms> jvms_{};
};

/// A difference that was replayed rests on nothing.
report::Grounds grounds_of(const std::vector<Row>& rows) {
  report::Grounds grounds;
  std::map<assumptions::Trust, std::set<std::string>> trusted;
  for (const Row& row : rows) {
    if (row.method.verdict == report::EquivVerdict::different) continue;
    for (const auto& [what, subjects] : row.grounds.trusted)
      trusted[what].insert(subjects.begin(), subjects.end());
    for (const assumptions::Used::Proved& fact : row.grounds.proved)
      grounds.proved.insert({fact.of, fact.predicate, fact.condition});
    for (const std::string& method : row.unknown)
      grounds.trusted.insert(
          {"unknown-calls", fmt::format("the n-th call of {} with the same arguments returns the "
                                        "same in both versions, whatever their fields hold",
                                        method)});
  }
  for (const auto& [what, subjects] : trusted)
    grounds.trusted.insert({name_of(what), sentence_of(what, subjects)});
  return grounds;
}

OpenedVersions opened(const Sources& sources, const std::vector<std::string>& ignored) {
  const bool is_java = programs::may_be_java(sources.before.program);
  if (sources.after.empty() || is_java == programs::may_be_java(sources.after))
    return is_java ? java_versions(sources, ignored) : javalite_versions(sources, ignored);
  for (const std::string& name : {sources.before.program, sources.after})
    if (std::error_code missing;
        !programs::may_be_java(name) && !std::filesystem::exists(name, missing))
      return Failure{Error{fmt::format("{}: error: there is no such file\n", name)}};
  return Failure{Error{fmt::format("heapsum: error: only one of {} and {} is a Java program\n",
                                   sources.before.program, sources.after),
                       true}};
}

void fill(Comparison& all, std::vector<Row> rows, const Settings& settings) {
  report::EquivFindings& f = all.findings;
  f.tool_version = task::tool_version();
  f.solver_version = task::solver_version();
  f.grounds = grounds_of(rows);
  f.grounds.is_java = all.versions->java_before.has_value();
  f.added = all.versions->added;
  f.removed = all.versions->removed;
  f.notes = all.versions->notes;
  if (settings.compared == Compared::result)
    f.notes.emplace_back("Only outcomes and results are compared.");
  for (const std::string& field : settings.ignored)
    f.notes.push_back(fmt::format("The field {} is not compared.", field));
  for (Row& row : rows) {
    f.verdict = std::max(f.verdict, row.method.verdict);
    f.methods.push_back(std::move(row.method));
    std::ranges::move(row.counterexamples, std::back_inserter(all.counterexamples));
  }
  all.before = all.versions->java_before.value_or(programs::JavaPlace{});
  all.after = all.versions->java_after.value_or(programs::JavaPlace{});
}

}  // namespace

Result<Comparison, Error> compared(const Sources& sources, const Settings& settings) {
  const auto begin = task::Clock::now();
  Comparison all;
  all.findings.before = sources.before.program;
  all.findings.after = sources.after.empty() ? sources.before.program : sources.after;
  Sources files = sources;
  std::shared_ptr<const Checkout> checkout;
  if (!sources.revision.empty()) {
    auto made = checked_out(sources.revision, sources.before.program);
    if (!made) return Failure{Error{made.error()}};
    checkout = std::move(made).value();
    files.before.program = checkout->path;
    files.after = sources.before.program;
    all.findings.before = fmt::format("{}:{}", sources.revision, sources.before.program);
  }
  const auto versions = opened(files, settings.ignored);
  if (!versions) return Failure{versions.error()};
  all.versions = versions.value();
  all.versions->sources = checkout;
  for (const std::string& field : settings.ignored)
    if (!all.versions->has_field(field))
      return Failure{Error{
          fmt::format("heapsum: error: --ignore-field: neither version has a field {}\n", field),
          true}};
  std::vector<Row> rows = Comparer(*all.versions, settings).all();
  for (const Row& row : rows)
    if (row.error) return Failure{*row.error};
  fill(all, std::move(rows), settings);
  all.findings.seconds = std::chrono::duration<double>(task::Clock::now() - begin).count();
  return all;
}

}  // namespace heapsum::equiv
