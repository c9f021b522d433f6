// SPDX-License-Identifier: Apache-2.0
#include "second_opinion.hpp"

#include <algorithm>

#include <heapsum/attempts/samples.hpp>
#include <heapsum/jvm/thrown.hpp>

namespace heapsum::equiv {

namespace {

using report::EquivVerdict;

constexpr int kRepetitions =
    8;  // of a difference, which chance, a clock or an identity hash may cause
constexpr std::uint64_t kStepsOfOpinion = 1'000'000;

class Opinion {
 public:
  Opinion(const Pair& pair, const task::Task& task, const Context& context)
      : pair_(pair),
        task_(task),
        context_(context),
        observed_(observed_state(pair, context.settings)) {
    for (const auto* fields : {&pair.java->hidden, &pair.java->reconstructed})
      observed_.ignored.insert(observed_.ignored.end(), fields->begin(), fields->end());
  }

  std::optional<Difference> on(const task::Sample& sample) {
    const jvm::Ending was = run(Side::before, sample);
    if (!jvm::is_own_ending(was)) return {};
    const jvm::Ending now = run(Side::after, sample);
    if (!jvm::is_own_ending(now) || !differ(was, now)) return {};
    task::Desk desk(task_);
    const Programs programs(pair_);
    report::NamedPlaces places(task_.program(), java_of(task_.target));
    Schema schema(pair_, places.java(), context_.settings);
    const Workplace at{programs, context_.settings, desk, places, schema, context_.jvms};
    if (auto both = confirmed(at, sample.input, kStepsOfOpinion)) return std::move(both).value();
    // A JVM may read further in the input than the machine, and write an ignored field that the program lacks.
    const bool is_null = was.exception == kNullPointer || now.exception == kNullPointer;
    if ((is_null && !sample.is_whole) || (!sample.outcome && !context_.settings.ignored.empty()))
      return {};
    for (int n = 0; n < kRepetitions; ++n)
      if (!repeats(Side::before, sample, was) || !repeats(Side::after, sample, now)) return {};
    return shown_by_jvm(at, sample.input, was, now);
  }

  [[nodiscard]] bool is_over() const { return has_failed_ || task_.budget().is_expired(); }

 private:
  static constexpr std::string_view kNullPointer = "java.lang.NullPointerException";

  static bool differ(const jvm::Ending& was, const jvm::Ending& now) {
    const auto [a, b] = std::ranges::mismatch(was.state, now.state);
    return was.exception != now.exception ||
           (a != was.state.end() && b != now.state.end() && a->first == b->first);
  }

  bool repeats(Side side, const task::Sample& sample, const jvm::Ending& first) {
    const jvm::Ending again = run(side, sample);
    return again.exception == first.exception && again.state == first.state;
  }

  jvm::Ending run(Side side, const task::Sample& sample) {
    using End = jvm::Ending::Kind;
    const java::JavaView& view =
        views_.try_emplace(side, pair_.program(side), names_of(pair_, side)).first->second;
    jvm::Ending end =
        context_.jvms->run_beside(pair_, side, task::scenario_of(view, sample), observed_);
    has_failed_ |=
        end.kind != End::returned && end.kind != End::threw && end.kind != End::impossible;
    return end;
  }

  const Pair& pair_;
  const task::Task& task_;
  const Context& context_;
  jvm::Observed observed_;
  std::map<Side, java::JavaView> views_{};
  bool has_failed_ = false;
};

}  // namespace

Attempt with_second_opinion(Attempt attempt, const Pair& pair, const task::Task& task,
                            const Context& context) {
  Table& m = attempt.method;
  // Calls of --unknown methods in another order would get each other's results.
  if (context.jvms == nullptr || !wants_second_opinion(context.settings) ||
      !m.differences.empty() ||
      (m.verdict() == EquivVerdict::inconclusive &&
       pair.java->unknown.size() > pair.java->inexact.size()))
    return attempt;
  task::Claim claim = task::Claim::open;
  if (m.verdict() == EquivVerdict::equivalent) claim = task::Claim::proved;
  if (m.verdict() == EquivVerdict::within_bounds) claim = task::Claim::within_bounds;
  Opinion opinion(pair, task, context);
  if (opinion.is_over()) return attempt;
  for (const task::Sample& sample :
       task::samples_of(task, {claim, context.settings.accepted, &pair.after})) {
    if (opinion.is_over()) break;
    auto found = opinion.on(sample);
    if (!found) continue;
    found->shown.condition = {"the input is this counterexample"};
    m.differences.push_back(std::move(found->shown));
    attempt.states.push_back(std::move(found->state));
    if (!found->is_of_jvm_alone) attempt.inputs.push_back(sample.input);
    attempt.is_refuted = claim != task::Claim::open;
    break;
  }
  return attempt;
}

}  // namespace heapsum::equiv
