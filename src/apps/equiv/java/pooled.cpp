// SPDX-License-Identifier: Apache-2.0
#include "pooled.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/calls/pool.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/lower/store.hpp>
#include <heapsum/task/samples.hpp>

namespace heapsum::equiv {

namespace {

using report::EquivVerdict;

/// A wrong value often takes the same branches as the right one, so each round keeps spare runs.
constexpr auto kPoolRounds = std::to_array<calls::Round>({
    {.work = 4'000, .spare = 12},
    {.work = 8'000, .calls = 2, .spare = 12},
    // Only where the verdict depends on calls:
    {.work = 20'000, .calls = 1, .spare = 40},
    {.work = 60'000, .calls = 6, .spare = 60},
    {.work = 20'000, .calls = 2, .is_repeated = true, .spare = 20},
    {.by = calls::Round::By::solver, .work = 150'000, .calls = 1},
});
constexpr std::size_t kRoundsOfOpinion = 2;
constexpr task::Work kWorkOfPool = 3'000'000;
constexpr int kPartForPool = 10;  // of the limits

/// The string of an object may show what is not compared, such as a message or the order of a hash table.
std::optional<std::string> compared_value(const jvm::Seen& seen) {
  if (seen.kind == jvm::Seen::kText) return {};
  return calls::literal_of(seen);
}

std::string outcome_at(const jvm::TestRun& run, std::size_t n) {
  if (n >= run.seen.size())
    return "throws " + run.exception.substr(run.exception.find_last_of(".$") + 1);
  const auto value = compared_value(run.seen[n]);
  return value ? "returns " + *value : "returns";
}

/// Returns the calls up to the first that differs.
std::optional<report::VersionDifference> first_difference(const calls::Sequence& sequence,
                                                          const std::optional<jvm::TestRun>& was,
                                                          const std::optional<jvm::TestRun>& now) {
  if (!was || !now) return {};
  std::string earlier;
  std::size_t n = 0;
  for (const programs::JavaStatement& s : sequence.statements) {
    if (s.role != programs::Role::setup) {
      const std::string before = outcome_at(*was, n), after = outcome_at(*now, n);
      const bool throws = n >= std::min(was->seen.size(), now->seen.size());
      if (before != after &&
          (throws || (compared_value(was->seen[n]) && compared_value(now->seen[n]))))
        return report::VersionDifference{
            .call = earlier + s.text,
            .condition = {"the input is this counterexample"},
            .place = throws ? "outcome" : "result",
            .before = {before, throws ? before : before.substr(before.find(' ') + 1)},
            .after = {after, throws ? after : after.substr(after.find(' ') + 1)},
            .is_likely_fix = throws && n < now->seen.size(),
            .replayed_on = "a Java virtual machine"};
      if (throws) break;
      ++n;
    }
    if (s.role != programs::Role::observer) earlier += s.text + "; ";
  }
  return {};
}

/// The pool of one version, whose constants and branches guide the values.
class PooledComparison {
 public:
  PooledComparison(const Versions& versions, const Settings& settings, calls::Pool& pool,
                   task::Deadline end)
      : versions_(versions),
        settings_(settings),
        pool_(pool),
        end_(end),
        left_(std::min(
            kWorkOfPool,
            settings.how.budget.work().value_or(kPartForPool * kWorkOfPool) / kPartForPool)) {}

  std::optional<Row> of_class(programs::Api& api, const std::string& name,
                              const std::map<programs::Entry, report::PlaceInSource>& methods) {
    const task::Clock::time_point begin = task::Clock::now(),
                                  never = task::Clock::time_point::max();
    const cage::Patience all{end_.value_or(never), settings_.how.budget.cancel};
    const cage::Patience half{end_ ? begin + (*end_ - begin) / 2 : never, all.cancel};
    pool_.turn_to(name);
    for (std::size_t n = 0; n < (settings_.needs_calls ? kPoolRounds.size() : kRoundsOfOpinion);
         ++n)
      for (const auto& [entry, where] : methods)
        if (left_ > 0 && task::Clock::now() < half.latest)
          left_ -= std::min(left_, pool_.extend(entry, kPoolRounds[n], half));
    const std::vector<calls::Sequence> differing = suspects(all);
    const calls::Runs was = pool_.stable_runs(differing, versions_.java_before->class_path, all);
    const calls::Runs now = pool_.stable_runs(differing, versions_.java_after->class_path, all);
    for (std::size_t n = 0; n < differing.size(); ++n)
      if (auto found = first_difference(differing[n], was[n], now[n])) {
        const java::TestMethod test = calls::asserting(
            differing[n], was[n].value_or(jvm::TestRun{}), api, calls::Thrown::is_expected);
        found->scenario = {.call = {{name, test.name}}, .statements = test.statements};
        return Row{{.entry = classfile::java_name(name) + " (seeded calls)",
                    .where = methods.at(differing[n].entry),
                    .verdict = EquivVerdict::different,

                    .differences = {*std::move(found)}}};
      }
    return {};
  }

 private:
  /// Returns the sequences that differ in one run, the shortest first.
  std::vector<calls::Sequence> suspects(const cage::Patience& patience) {
    constexpr std::size_t kMostSuspects = 20;
    const std::vector<calls::Sequence>& all = pool_.sequences();
    const calls::Runs was = pool_.run(all, versions_.java_before->class_path, patience);
    const calls::Runs now = pool_.run(all, versions_.java_after->class_path, patience);
    std::multimap<std::size_t, std::size_t> by_length;
    for (std::size_t n = 0; n < all.size(); ++n)
      if (const auto found = first_difference(all[n], was[n], now[n]);
          found &&
          (!settings_.needs_calls || was[n]->exception.empty() || now[n]->exception.empty()))
        by_length.emplace(found->call.size(), n);
    std::vector<calls::Sequence> shortest;
    for (const auto& [length, n] : by_length)
      if (shortest.size() < kMostSuspects) shortest.push_back(all[n]);
    return shortest;
  }

  const Versions& versions_;
  const Settings& settings_;
  calls::Pool& pool_;
  task::Deadline end_;
  task::Work left_;
};

std::vector<Row> differences_from(programs::JavaPlace place, const Versions& versions,
                                  const Settings& settings) {
  const task::Deadline end =
      task::deadline_of(settings.how.budget.timeout_seconds / kPartForPool, task::Clock::now());
  auto opened = classfile::ClassPath::open(place.class_path, place.home);
  if (!opened) return {};
  const auto classes = std::make_shared<classfile::ClassPath>(std::move(opened).value());
  place.store = std::make_shared<lower::Store>(classes);
  std::map<std::string, std::map<programs::Entry, report::PlaceInSource>> by_class;
  std::vector<std::string> own;
  for (const Subject& s : versions.subjects)
    if (s.method && s.role != Subject::Role::lemma) {
      by_class[s.method->owner][{s.method->owner, s.method->name + s.method->descriptor}] = s.where;
      if (by_class.size() > own.size()) own.push_back(s.method->owner);
    }
  programs::Api api(*classes, own, programs::Access::outermost);
  calls::Pool pool(api, place, settings.trust);
  PooledComparison comparison(versions, settings, pool, end);
  std::vector<Row> rows;
  for (const auto& [name, methods] : by_class)
    if (auto row = comparison.of_class(api, name, methods)) rows.push_back(*std::move(row));
  return rows;
}

/// A caller can write the input down: it has no null argument, no state of the program's objects and no static state.
bool has_plain_input(const report::VersionDifference& d) {
  const java::Heap& input = d.scenario.input;
  const auto is_plain = [&](const java::Object& o) {
    if (o.as<java::Plain>() == nullptr) return o.as<java::Stub>() == nullptr;
    const bool has_statics = input.statics && &o == &input.objects[*input.statics];
    const auto state =
        has_statics ? java::JavaField::Role::initial_value : java::JavaField::Role::declared;
    return std::ranges::none_of(o.fields,
                                [&](const java::Field& f) { return f.member.role == state; });
  };
  return std::ranges::all_of(input.objects, is_plain) &&
         std::ranges::count(d.scenario.call.arguments, java::Value(java::Null{}),
                            &java::Argument::value) == 0;
}

/// Every difference of calls counts. The calls that build an input run other methods too, and observers show fields.
bool counts_all_calls(const Sources& sources, const Settings& settings) {
  return settings.admits_all_calls && sources.before.entry.empty() && settings.ignored.empty() &&
         settings.compared == Compared::all;
}

}  // namespace

std::vector<Row> pooled_differences(const Versions& versions, const Sources& sources,
                                    const Settings& settings) {
  if (!versions.java_before || !versions.java_after || settings.trust != jvm::Trust::caged ||
      !sources.other_entry.empty() ||
      !(settings.needs_calls ||
        (settings.has_second_opinion && counts_all_calls(sources, settings))))
    return {};
  std::vector<Row> rows = differences_from(*versions.java_before, versions, settings);
  if (rows.empty() && settings.needs_calls)
    rows = differences_from(*versions.java_after, versions, settings);
  return rows;
}

void add_pooled(const std::vector<Row>& pooled, const Sources& sources, const Settings& settings,
                std::vector<Row>& rows) {
  const auto count = [&](EquivVerdict verdict) {
    return std::ranges::count_if(rows,
                                 [&](const Row& row) { return row.method.verdict == verdict; });
  };
  const bool had_difference = count(EquivVerdict::different) > 0;
  const bool was_proved = count(EquivVerdict::equivalent) == std::ssize(rows);
  for (Row& row : rows)
    if (settings.needs_calls && row.method.verdict == EquivVerdict::different &&
        std::ranges::none_of(row.method.differences, has_plain_input)) {
      row.method.verdict = EquivVerdict::inconclusive;
      row.add_reason("its counterexample has a null argument, or a state that calls may not build");
    }
  if (count(EquivVerdict::different) > 0) return;
  for (const Row& row : pooled) {
    // Calls that may lie outside the user's assumptions only confirm a difference.
    if (!counts_all_calls(sources, settings) && !had_difference) continue;
    rows.push_back(row);
    if (was_proved) rows.back().method.reasons.emplace_back(task::kRefutedProof);
  }
}

}  // namespace heapsum::equiv
