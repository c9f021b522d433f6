// SPDX-License-Identifier: Apache-2.0
#include "schedule.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/attempts/ladder.hpp>
#include <heapsum/task/scheduler.hpp>

#include "any_depth.hpp"
#include "java/reached.hpp"
#include "keeping/verdicts.hpp"
#include "passes.hpp"
#include "states/built_states.hpp"
#include "targets/shared_attempts.hpp"

namespace heapsum::check {

namespace {

using report::Verdict;
using task::Clock;
using task::Deadline;
using task::Lack;
using task::Turn;
using task::Usage;
using Inherited = verdict::Table::Inherited;

constexpr Work kBriefInAll = 5 * task::kBriefWork;  // of all methods
constexpr Work kWorkAtOnce = task::kWorkOfSetup + 5'000, kAtOnceInAll = task::kBriefWork / 5;
constexpr Work kForKeepsInAll = 10 * task::kBriefWork;
constexpr double kUsualTimeout = 60;
constexpr int kPartForLowBounds = 10;  // of the time and the work of a method

class Checker {
 public:
  Checker(Supply& targets, const Settings& settings, Means means)
      : targets_(targets),
        settings_(settings),
        end_(task::deadline_of(
            targets.list().java ? seconds_before_states(settings)
                                : settings.how.budget.timeout_seconds,
            Clock::now() - targets.list().took -
                (means.job != nullptr ? means.job->head_start() : Clock::duration()))),
        reporter_(settings.on_progress, targets.size()),
        attempts_(targets, settings, {means.java, end_}, reporter_),
        shared_(attempts_, targets, settings, means.job),
        scheduler_(settings.how.budget, end_, shared_.workers()),
        broken_(std::move(means.broken)),
        checked_(targets.size()),
        carried_(targets.size()) {}

  std::vector<CheckedMethod> all() && {
    if (are_calls_an_opinion(settings_) && pass::kSeededCalls.runs()) {
      settings_.scans->start_ahead();
      settings_.scans->sample(proved_at_once());
    }
    task::TaskNumbers open = task::all_tasks(targets_.size());
    for (const std::size_t at : open)
      attempts_.interim().add_reached(at, failures_by_calls(targets_, at, settings_));
    std::erase_if(open, [&](std::size_t at) { return is_decided_by_calls(at); });
    const task::TaskNumbers slow = scheduler_.in_slices(open, turns(&Checker::try_briefly));
    scheduler_.in_shares(slow, turns(&Checker::try_in_share));
    if (is_java() && settings_.raised.arrays && !settings_.how.limits.max_string_length)
      cover_literals();
    if (is_patient() || (broken_.empty() && (is_java() || settings_.raises_for_keeps)))
      raise_bounds(Until::defect);
    if (is_patient()) raise_bounds(Until::end);
    for (std::size_t at = 0; at < checked_.size(); ++at)
      if (auto& opinion = carried_[at].opinion; opinion && !checked_[at].has_defect())
        checked_[at].table.inherit(std::move(opinion->table), Inherited::new_defects);
    return std::move(checked_);
  }

 private:
  /// The state that a method carries from one attempt to the next.
  struct Carried {
    task::Bookmark bookmark{};  // within the given bounds
    std::optional<BeyondBounds>
        shown{};            // of the last attempt, since it names expressions of that program
    bool is_timed = false;  // the clock stopped an attempt of this turn
    bool is_reported = false;
    bool is_first = false;  // the next attempt is the first of this turn
    std::optional<CheckedMethod> opinion{};
  };
  enum class Until : std::uint8_t { defect, end };
  using Ladder = task::Ladder<CheckedMethod>;

  task::Scheduler::Run turns(Usage (Checker::*take)(const Turn&)) {
    return [this, take](const Turn& turn) {
      if (checked_[turn.task].is_late && is_over(end_)) return Usage{};
      carried_[turn.task].shown.reset();  // induction may get further in a longer turn
      carried_[turn.task].is_timed = false;
      const Usage used = (this->*take)(turn);
      if (used.lack == Lack::nothing) carried_[turn.task].bookmark = {};
      if (used.lack != Lack::time) ask_jvm(turn.task, checked_[turn.task]);
      release(turn.task);
      return used;
    };
  }

  /// Returns the methods that a very brief attempt proves. Many methods get few calls each anyway, and take long to lower.
  std::set<programs::Entry> proved_at_once() {
    std::set<programs::Entry> all;
    if (targets_.size() > programs::kFewMethods || settings_.trust != jvm::Trust::caged ||
        !pass::kQuickProofs.runs())
      return all;
    Deadline end = end_;
    if (end) end = Clock::now() + (*end - Clock::now()) / kPartForLowBounds;
    Work spent = 0;
    for (std::size_t at = 0; at < targets_.size() && spent < kAtOnceInAll && !is_over(end); ++at) {
      const CheckedMethod m = shared_.attempt(at, settings_.how, end, {.most = kWorkAtOnce});
      spent += m.work - std::min(m.work, task::kWorkOfSetup);
      if (m.table.verdict() == Verdict::safe) all.insert(entry_at(targets_, at));
      targets_.make_room(at);
    }
    return all;
  }

  /// Calls make every property of the method fail that a brief attempt leaves open, so the solver need not go on.
  bool is_decided_by_calls(std::size_t at) {
    if (broken_.contains(at) && !is_patient()) {
      checked_[at] = shared_.attempt(at, settings_.how, end_, {.most = task::kBriefWork / 5});
      if (checked_[at].is_stopped())
        checked_[at].table.give_up("calls break the invariant, so it was explored only briefly");
      reporter_.ended();
      return true;
    }
    if (!may_be_decided_by_calls(targets_, at, settings_) || !pass::kEarlyStop.runs()) return false;
    CheckedMethod m = shared_.attempt(at, settings_.how, end_, {.most = task::kBriefWork / 5});
    if (!m.is_stopped() || m.table.has_open_beside(failures_by_calls(targets_, at, settings_)))
      return false;
    m.table.give_up("seeded calls make it fail, so it was explored only briefly");
    checked_[at] = std::move(m);
    reporter_.ended();
    return true;
  }

  /// The opinion counts only at the end, because a defect that a path leads to has a condition and a smaller input.
  void ask_jvm(std::size_t at, const CheckedMethod& so_far) {
    if (!settings_.has_second_opinion || settings_.trust != jvm::Trust::caged || !is_java() ||
        so_far.has_defect() || carried_[at].opinion || is_over(end_) ||
        !pass::kSampledInputs.runs())
      return;
    task::Claim claim = task::Claim::open;
    if (so_far.table.verdict() == Verdict::safe) claim = task::Claim::proved;
    if (so_far.table.verdict() == Verdict::within_bounds) claim = task::Claim::within_bounds;
    carried_[at].opinion = shared_.attempt(at, settings_.how, end_,
                                           {.accepted = settings_.accepted, .opinion_on = claim});
  }

  /// Keeps only a target that may be needed again.
  void release(std::size_t at) {
    const CheckedMethod& m = checked_[at];
    if (!m.is_stopped() && !is_open(m) && !m.has_defect()) targets_.drop(at);
    targets_.make_room(at);
  }

  /// A result that the clock had no part in is final.
  Usage try_briefly(const Turn& turn) {
    CheckedMethod m = within_given(turn.task, {settings_.how, turn.deadline});
    // Replays may take longer than the slice. Only induction comes after them.
    m.is_late |=
        carried_[turn.task].is_timed ||
        (is_over(turn.deadline) && !m.table.open().gaps.empty() && m.table.unconfirmed().empty());
    if (!m.is_late) reporter_.ended();
    CheckedMethod& kept = checked_[turn.task];
    go_on_with(std::move(m), kept);
    return {.lack = kept.is_late ? Lack::time : Lack::nothing};
  }

  Usage try_in_share(const Turn& turn) {
    CheckedMethod& m = checked_[turn.task];
    go_on_with(with_reserve(turn), m);
    if (!std::exchange(carried_[turn.task].is_reported, true)) reporter_.ended();
    if (m.table.verdict() != Verdict::inconclusive) return {m.work};
    return {m.work, m.is_late ? Lack::time : m.is_out_of_work ? Lack::work : Lack::nothing};
  }

  /// An exploration that is stopped may not have come to what small inputs show. The last part of the turn is for these.
  CheckedMethod with_reserve(const Turn& turn) {
    task::Rung given{turn.applied_to(settings_.how), turn.deadline};
    const auto limits = task::lowest(given.how.limits, task::kAllBounds);
    if (!limits || given.how.budget.max_paths || !(turn.deadline || turn.work) ||
        !(is_java() || is_patient()) || !pass::kLowestBounds.runs())
      return within_given(turn.task, given);
    task::Settings low = given.how;
    low.limits = *limits;
    low.budget.divide_work(kPartForLowBounds);
    given.how.budget.spend(low.budget.work().value_or(0));
    if (given.deadline) *given.deadline -= (*given.deadline - Clock::now()) / kPartForLowBounds;
    CheckedMethod all = within_given(turn.task, given);
    if (!all.is_stopped() || is_over(turn.deadline)) return all;
    ask_jvm(turn.task, all);
    CheckedMethod small = shared_.attempt(turn.task, low, turn.deadline, {.is_last_resort = true});
    all.work += small.work;
    all.table.inherit(std::move(small.table), Inherited::all_failures);
    return all;
  }

  CheckedMethod within_given(std::size_t at, task::Rung given) {
    // The only method gets the whole budget in its first turn.
    if (checked_.size() > 1) given.how.budget.bookmark = &carried_[at].bookmark;
    // Calls have decided the verdict of the class, so its other methods get no long search.
    if (!broken_.empty() && settings_.raises_for_keeps)
      given.most = work_for_keeps() / checked_.size();
    std::optional<AnyDepthRace> race;
    if (settings_.raised.heaps) race.emplace();
    Ladder ladder =
        ladder_of(at, std::move(given), {.may_merge = settings_.may_merge}, Until::defect, race);
    carried_[at].is_first = true;
    CheckedMethod m = ladder.first();
    m.work = ladder.spent();
    return m;
  }

  CheckedMethod on_rung(std::size_t at, const task::Rung& rung) {
    Carried& carried = carried_[at];
    CheckedMethod m = shared_.attempt(at, rung.how, rung.deadline,
                                      {.accepted = settings_.accepted,
                                       .rounds = settings_.rounds,
                                       .shown = carried.shown,
                                       .most = rung.most,
                                       .is_first = std::exchange(carried.is_first, false)});
    carried.shown = m.is_late ? std::nullopt : m.shown;
    m.table.options().max_paths = settings_.how.budget.max_paths;
    carried.is_timed |= m.is_late;
    return m;
  }

  CheckedMethod raced(std::size_t at, CheckedMethod paused, task::Rung rung, AnyDepthRace& race) {
    rung.how.budget.max_paths = settings_.how.budget.max_paths;
    return race.after_turn(
        std::move(paused), std::move(rung),
        [&](const task::Rung& rival) { return on_rung(at, rival); },
        [&](const CheckedMethod& m) { return is_decided(m, Until::defect); });
  }

  Ladder ladder_of(std::size_t at, task::Rung given, task::Leeway leeway, Until until,
                   std::optional<AnyDepthRace> race = {}) {
    const auto attempt = [this, at, race,
                          paused = CheckedMethod{}](const task::Rung& rung) mutable {
      // The search that goes on from a pause may be stopped before it has caught up.
      go_on_with(on_rung(at, rung), paused);
      CheckedMethod m = std::exchange(paused, {});
      if (race && m.is_paused && m.is_stopped()) m = raced(at, std::move(m), rung, *race);
      if (rung.how.budget.max_paths && m.is_stopped() && m.has_defect()) paused = m;
      return m;
    };
    const auto judge = [this, until](const CheckedMethod& m) {
      const report::MethodCheck& c = m.table.search().value().row;
      return task::Foothold{is_decided(m, until),
                            m.is_stopped(),
                            is_open(m) ? m.left_out_by() : task::BoundKinds{},
                            c.options,
                            c.complete + c.cut + c.excluded,
                            m.is_paused && m.is_stopped()};
    };
    return {std::move(given), std::move(leeway), attempt, judge};
  }

  [[nodiscard]] bool is_decided(const CheckedMethod& m, Until until) const {
    return m.table.verdict() == Verdict::safe || (until == Until::defect && is_violated(m));
  }

  [[nodiscard]] bool is_java() const { return targets_.list().java != nullptr; }

  [[nodiscard]] bool is_patient() const {
    return settings_.raised.any() && !settings_.is_raising_brief;
  }

  /// Higher bounds may decide it, or show more of its defects.
  [[nodiscard]] bool is_open(const CheckedMethod& m) const {
    if (m.is_stopped() || !m.left_out_by().any()) return false;
    if (apart_from_refusals(settings_, m.table) == Verdict::within_bounds && settings_.raised.any())
      return true;
    return is_patient() || (apart_from_refusals(settings_, m.table) == Verdict::inconclusive &&
                            m.table.unconfirmed().empty());
  }

  [[nodiscard]] bool is_violated(const CheckedMethod& m) const {
    return m.has_defect() && apart_from_refusals(settings_, m.table) == Verdict::violation;
  }

  /// Uses the time and the work that all methods have left, so that none is the worse for it. A defect within low bounds must
  /// not hide those beyond them, but there the verdict is certain, and the climb is brief.
  void raise_bounds(Until until) {
    task::TaskNumbers open = task::all_tasks(checked_.size());
    std::erase_if(open, [&](std::size_t at) {
      return !is_open(checked_[at]) || is_violated(checked_[at]) != (until == Until::end);
    });
    if (open.empty() || !pass::kHigherBounds.runs()) return;
    scheduler_.round(open, [&](const Turn& turn) {
      task::Rung given{turn.applied_to(settings_.how), turn.deadline};
      if (!is_patient() || until == Until::end)
        given.most = std::min(task::kBriefWork, kBriefInAll / open.size());
      if (settings_.raises_for_keeps) given.most = work_for_keeps() / open.size();
      CheckedMethod& m = checked_[turn.task];
      const Work before = m.work;
      CheckedMethod far = climbed(turn.task, std::move(given), until);
      // The counterexamples within lower bounds are the smaller ones, so the report keeps them and those bounds.
      if (until == Until::end)
        m.table.inherit(std::move(far.table), Inherited::all_defects);
      else if (is_patient() || settings_.raises_for_keeps || is_better(far, m))
        m = std::move(far);
      release(turn.task);
      // Only the rung that is kept counts, so that work remains for looking beyond defects.
      return Usage{m.work - std::min(m.work, before)};
    });
  }

  /// A larger limit than the usual one gives the rising bounds more.
  [[nodiscard]] Work work_for_keeps() const {
    const task::Budget& given = settings_.how.budget;
    const auto times = static_cast<Work>(std::ceil(given.timeout_seconds / kUsualTimeout));
    return std::max(kForKeepsInAll * std::max<Work>(times, 1), given.max_work.value_or(0));
  }

  /// Tries strings that are as long as the literals of the code. Only a verdict replaces the result within the given bounds.
  void cover_literals() {
    task::TaskNumbers open = task::all_tasks(checked_.size());
    std::erase_if(open, [&](std::size_t at) {
      const CheckedMethod& m = checked_[at];
      return m.is_stopped() || !m.left_out_by().arrays || m.has_defect() ||
             literal_lengths_of(at).empty();
    });
    if (open.empty() || !pass::kLiteralLengths.runs()) return;
    scheduler_.round(open, [&](const Turn& turn) {
      task::Rung rung{turn.applied_to(settings_.how), turn.deadline,
                      kBriefInAll / std::max<Work>(open.size(), 2)};
      Work spent = 0;
      for (const std::uint32_t length : literal_lengths_of(turn.task)) {
        if (rung.is_over() || checked_[turn.task].has_defect() || *rung.most == 0) break;
        rung.how.limits =
            task::with_length(rung.how.limits, length, {.rounds = settings_.raised.rounds});
        rung.how.limits.max_string_length = length;
        Ladder ladder =
            ladder_of(turn.task, rung, {.may_merge = settings_.may_merge}, Until::defect);
        CheckedMethod far = ladder.first();
        spent += ladder.spent();
        rung.how.budget.spend(ladder.spent());
        *rung.most -= far.is_stopped() ? *rung.most : std::min(*rung.most, ladder.spent());
        if (is_better(far, checked_[turn.task])) checked_[turn.task] = std::move(far);
      }
      release(turn.task);
      return Usage{spent};
    });
  }

  /// Returns those beyond the given bound.
  programs::Lengths literal_lengths_of(std::size_t at) {
    const programs::TargetList& list = targets_.list();
    programs::Lengths all = programs::literal_lengths_in(
        list.project->class_path(), list.methods[at].owner, list.methods[at].method);
    all.erase(all.begin(), all.upper_bound(settings_.how.limits.max_array_length));
    return all;
  }

  CheckedMethod climbed(std::size_t at, task::Rung given, Until until) {
    if (is_over(given.deadline)) return checked_[at];
    task::Leeway leeway{settings_.raised,
                        settings_.may_merge && is_patient() && until == Until::defect};
    if (until == Until::defect && checked_[at].left_out_by().arrays)
      leeway.lengths = lengths_of(at);
    auto [best, stopped] =
        ladder_of(at, std::move(given), std::move(leeway), until).climb(checked_[at]);
    if (stopped) {
      best.is_at_top = true;
      best.table.add(verdict::Note{stop_of(stopped->table.row())});
      best.table.inherit(std::move(stopped->table), Inherited::all_failures);
    }
    return std::move(best);
  }

  programs::Lengths lengths_of(std::size_t at) {
    const programs::TargetList& list = targets_.list();
    if (list.project)
      return programs::lengths_in(list.project->class_path(), list.methods[at].owner,
                                  list.methods[at].method);
    const auto target = targets_.of(at).code({});
    return target ? programs::lengths_in(*target.value(), list.java.get()) : programs::Lengths{};
  }

  /// Only a defect replaces a verdict within the bounds that the user has accepted.
  [[nodiscard]] bool is_better(const CheckedMethod& far, const CheckedMethod& near) const {
    return near.table.verdict() == Verdict::within_bounds && !is_patient()
               ? far.has_defect()
               : far.table.verdict() != Verdict::inconclusive;
  }

  /// Why there is no more to tell of higher bounds.
  static std::string stop_of(const report::MethodCheck& stopped) {
    const report::Options& o = stopped.options;
    std::vector<std::string> bounds;
    if (o.k) bounds.push_back(fmt::format("k {}", *o.k));
    if (o.unwind) bounds.push_back(fmt::format("unwind {}", *o.unwind));
    if (o.max_array_length) bounds.push_back(fmt::format("arrays to {}", *o.max_array_length));
    return fmt::format("with {}: {}", fmt::join(bounds, ", "), stopped.reasons.front());
  }

  [[nodiscard]] bool is_over(Deadline deadline) const { return attempts_.is_over(deadline); }

  Supply& targets_;
  const Settings& settings_;
  const Deadline end_;
  task::Reporter reporter_;
  Attempts attempts_;
  SharedAttempts shared_;
  task::Scheduler scheduler_;
  const std::set<std::size_t> broken_;
  std::vector<CheckedMethod> checked_;
  std::vector<Carried> carried_;
};

}  // namespace

std::vector<CheckedMethod> check_all(Supply& targets, const Settings& settings, Means means) {
  return Checker(targets, settings, std::move(means)).all();
}

}  // namespace heapsum::check
