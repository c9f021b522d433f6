// SPDX-License-Identifier: Apache-2.0
#include "schedule.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "bounds/raising.hpp"
#include "targets/shared_attempts.hpp"

namespace heapsum::check {

namespace {

using report::Verdict;
using task::Clock;
using task::Deadline;

// The first try of a method takes at most the first, and no try gets less than the second.
constexpr Clock::duration kFirstTry = std::chrono::seconds(1),
                          kLeast = std::chrono::milliseconds(50);
constexpr int kGrowth = 4;  // from one try to the next
// For higher bounds that nobody asked for: of a method, and of all.
constexpr Work kBrief = 1'000'000, kBriefInAll = 5'000'000;
constexpr std::uint32_t kBriefRounds =
    128;  // questions about longer paths cost much more than is counted
constexpr int kPartForLowBounds = 10;  // of the time and the work of a method

class Checker {
 public:
  Checker(Supply& targets, const Settings& settings, Means means)
      : targets_(targets),
        settings_(settings),
        end_(task::deadline_of(
            settings.how.budget.timeout_seconds,
            Clock::now() - targets.list().took -
                (means.job != nullptr ? means.job->head_start() : Clock::duration()))),
        reporter_(settings.on_progress, targets.size()),
        attempts_(targets, settings, {means.java, end_}, reporter_),
        shared_(attempts_, targets, settings, means.job) {}

  std::vector<CheckedMethod> all() {
    std::vector<CheckedMethod> checked(targets_.size());
    std::vector<Clock::duration> took(targets_.size());
    const task::Settings how = share_for(targets_.size(), checked);
    in_shares(try_briefly(checked), checked, [&](std::size_t at, Deadline deadline) {
      if (checked[at].is_late && is_over(end_)) return;
      const Clock::time_point begin = Clock::now();
      checked[at] = instead_of(std::move(checked[at]), one(at, how, deadline));
      took[at] = Clock::now() - begin;
      reporter_.ended();
    });
    give_more_time(checked, how, took);
    give_more_work(checked, how);
    raise_bounds(checked);
    if (is_patient()) look_beyond_defects(checked);
    return checked;
  }

 private:
  /// Works on the methods, each in its share of the time, and keeps only the targets that may be needed again.
  void in_shares(const std::vector<std::size_t>& methods, const std::vector<CheckedMethod>& checked,
                 const std::function<void(std::size_t, Deadline)>& work) {
    task::each_in_its_share(methods.size(), shared_.workers(), end_,
                            [&](std::size_t i, Deadline share) {
                              if (share)
                                share = std::min(std::max(*share, Clock::now() + kLeast), *end_);
                              work(methods[i], share);
                              const CheckedMethod& m = checked[methods[i]];
                              if (!m.is_stopped && !is_open(m) && m.defects.empty())
                                targets_.drop(methods[i]);
                              targets_.make_room(methods[i]);
                            });
  }

  /// Gives each method a little time, and those that need more ever more, so that cheap findings come first. A result that the
  /// clock had no part in is final. Returns the other methods. Under a limit on work all shares are small anyway.
  std::vector<std::size_t> try_briefly(std::vector<CheckedMethod>& checked) {
    std::vector<std::size_t> waiting(checked.size());
    std::iota(waiting.begin(), waiting.end(), 0);
    if (waiting.empty() || settings_.how.budget.work()) return waiting;
    const auto share = [&] {
      return (*end_ - Clock::now()) * static_cast<Clock::rep>(shared_.workers()) /
             static_cast<Clock::rep>(waiting.size());
    };
    Clock::duration slice = end_ ? std::clamp(share() / kGrowth, kLeast, kFirstTry) : kFirstTry;
    while (waiting.size() > shared_.workers() && !is_over(end_)) {
      in_shares(waiting, checked, [&](std::size_t at, Deadline) {
        const auto deadline =
            std::min(Clock::now() + slice, end_.value_or(Clock::time_point::max()));
        if (checked[at].is_late && is_over(end_)) return;
        CheckedMethod m = within(at, settings_.how, deadline, usual());
        // Replays may take longer than the slice. Only induction comes after them.
        m.is_late |= is_over(deadline) && !m.method.reasons.empty() && m.unconfirmed.empty();
        if (!m.is_late) reporter_.ended();
        checked[at] = instead_of(std::move(checked[at]), std::move(m));
      });
      std::erase_if(waiting, [&](std::size_t at) { return !checked[at].is_late; });
      slice *= kGrowth;
      if (end_ && !waiting.empty() && slice * kGrowth > share()) break;
    }
    return waiting;
  }

  [[nodiscard]] Beyond usual() const { return {settings_.accepted, settings_.rounds}; }

  /// The settings for one of so many methods, with an equal share of the work that is left. A share does not depend on
  /// the order in which methods end, so it is the same for every number of threads.
  [[nodiscard]] task::Settings share_for(std::size_t methods,
                                         const std::vector<CheckedMethod>& so_far) const {
    task::Settings how = settings_.how;
    for (const CheckedMethod& m : so_far) how.budget.spend(m.work);
    how.budget.divide_work(methods);
    return how;
  }

  CheckedMethod one(std::size_t at, const task::Settings& how, Deadline deadline) {
    if ((deadline || how.budget.work()) && (is_java() || is_patient()))
      return with_reserve(at, how, deadline);
    return within(at, how, deadline, usual());
  }

  /// A method that ran out of its share begins again, where the others have left it twice as much.
  void give_more_time(std::vector<CheckedMethod>& checked, const task::Settings& how,
                      const std::vector<Clock::duration>& took) {
    std::vector<std::size_t> late;
    for (std::size_t i = 0; end_ && i < checked.size(); ++i)
      if (checked[i].is_late && checked[i].method.verdict == Verdict::inconclusive)
        late.push_back(i);
    in_shares(late, checked, [&](std::size_t at, Deadline deadline) {
      if (!is_over(*deadline - 2 * took[at])) checked[at] = one(at, how, deadline);
    });
  }

  /// The same for a method that ran out of its share of the work.
  void give_more_work(std::vector<CheckedMethod>& checked, const task::Settings& first) {
    std::vector<std::size_t> stopped;
    for (std::size_t i = 0; i < checked.size(); ++i)
      if (checked[i].is_out_of_work && checked[i].method.verdict == Verdict::inconclusive)
        stopped.push_back(i);
    const task::Settings how = share_for(stopped.size(), checked);
    if (how.budget.work().value_or(0) <= 2 * first.budget.work().value_or(0)) return;
    in_shares(stopped, checked, [&](std::size_t at, Deadline deadline) {
      if (is_over(deadline)) return;
      CheckedMethod again = one(at, how, deadline);
      again.work += checked[at].work;
      checked[at] = std::move(again);
    });
  }

  [[nodiscard]] bool is_java() const { return targets_.list().java != nullptr; }

  [[nodiscard]] bool is_patient() const {
    return settings_.raised.any() && !settings_.is_raising_brief;
  }

  /// Higher bounds may decide it, or show more of its defects.
  [[nodiscard]] bool is_open(const CheckedMethod& m) const {
    if (m.is_stopped || !m.left_out_by.any()) return false;
    return is_patient() || (m.method.verdict == Verdict::inconclusive && m.unconfirmed.empty());
  }

  /// With the time and the work that all methods have left, so that none is the worse for it.
  void raise_bounds(std::vector<CheckedMethod>& checked) {
    std::vector<std::size_t> open;
    for (std::size_t i = 0; i < checked.size(); ++i)
      if (is_open(checked[i]) && !has_defect(checked[i]) && (is_patient() || is_java()))
        open.push_back(i);
    if (open.empty()) return;
    std::optional<Work> most;
    if (!is_patient()) most = brief_for(open.size());
    const task::Settings how = share_for(open.size(), checked);
    in_shares(open, checked, [&](std::size_t at, Deadline deadline) {
      CheckedMethod far = with_higher_bounds(at, checked[at], {how, deadline, most}, Until::defect);
      if (is_patient() || far.method.verdict != Verdict::inconclusive) checked[at] = std::move(far);
    });
  }

  /// A defect within low bounds must not hide those beyond them. The verdict is certain, so this is brief.
  void look_beyond_defects(std::vector<CheckedMethod>& checked) {
    std::vector<std::size_t> open;
    for (std::size_t i = 0; i < checked.size(); ++i)
      if (is_open(checked[i]) && has_defect(checked[i])) open.push_back(i);
    const task::Settings how = share_for(open.size(), checked);
    in_shares(open, checked, [&](std::size_t at, Deadline deadline) {
      Raising raising{how, deadline, brief_for(open.size())};
      std::uint32_t& length = raising.how.limits.max_array_length;
      length = checked[at].method.options.max_array_length.value_or(length);
      add_new_defects(checked[at], with_higher_bounds(at, checked[at], raising, Until::end));
    });
  }

  static Work brief_for(std::size_t methods) { return std::min(kBrief, kBriefInAll / methods); }
  static bool has_defect(const CheckedMethod& m) { return m.method.verdict == Verdict::violation; }

  struct Raising {
    task::Settings how;
    Deadline deadline;
    std::optional<Work> left;  // none: no more than `how` says
  };
  enum class Until : std::uint8_t { defect, end };

  CheckedMethod with_higher_bounds(std::size_t at, CheckedMethod best, Raising raising,
                                   Until until) {
    auto& [how, deadline, left] = raising;
    // A round costs more than the one before it.
    while (is_open(best) && (until == Until::end || !has_defect(best)) && !is_over(deadline) &&
           (!left || best.work < *left) &&
           raise(settings_.raised, best.left_out_by, best.method.options, how.limits)) {
      if (left && how.limits.unwind > kBriefRounds) break;
      CheckedMethod round =
          within(at, how, deadline, {settings_.accepted, settings_.rounds, best.shown, left});
      if (left) *left -= std::min(*left, round.work);
      how.budget.spend(round.work);
      best = after(std::move(best), std::move(round));
    }
    return best;
  }

  /// The counterexamples that `to` has are the smaller ones, so it keeps them, and its bounds.
  static void add_new_defects(CheckedMethod& to, CheckedMethod found) {
    for (report::Property& p : found.properties)
      if (p.standing == report::Standing::fail) to.properties.push_back(std::move(p));
    std::ranges::move(found.defects, std::back_inserter(to.defects));
  }

  /// An exploration that is stopped may not have come to what small inputs show. The last part of the time and of the work is for these.
  CheckedMethod with_reserve(std::size_t at, task::Settings how, Deadline deadline) {
    const Beyond beyond = usual();
    task::Settings low = how;
    if (!make_low(low.limits) || low.budget.max_paths) return within(at, how, deadline, beyond);
    low.budget.divide_work(kPartForLowBounds);
    how.budget.spend(low.budget.work().value_or(0));
    Deadline sooner = deadline;
    if (sooner) *sooner -= (*sooner - Clock::now()) / kPartForLowBounds;
    CheckedMethod all = within(at, how, sooner, beyond);
    if (!all.is_stopped || is_over(deadline)) return all;
    CheckedMethod small = within(at, low, deadline, {.is_last_resort = true});
    all.work += small.work;
    add_defects(all, std::move(small));
    return all;
  }

  /// A round that was stopped looked at less than the one before it; what it found is still found.
  static CheckedMethod after(CheckedMethod before, CheckedMethod round) {
    if (!round.is_stopped) return round;
    before.is_stopped = true;
    before.method.reasons.push_back(stop_of(round.method));
    add_defects(before, std::move(round));
    return before;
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

  CheckedMethod within(std::size_t at, const task::Settings& how, Deadline deadline,
                       const Beyond& beyond) {
    return shared_.attempt(at, how, deadline, beyond);
  }

  Supply& targets_;
  const Settings& settings_;
  const Deadline end_;
  task::Reporter reporter_;
  Attempts attempts_;
  SharedAttempts shared_;
};

}  // namespace

std::vector<CheckedMethod> check_all(Supply& targets, const Settings& settings, Means means) {
  return Checker(targets, settings, means).all();
}

}  // namespace heapsum::check
