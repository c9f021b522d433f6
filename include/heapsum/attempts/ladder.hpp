// SPDX-License-Identifier: Apache-2.0
// The ladder of bounds of check, scan, equiv and testgen. A rung is one attempt within certain bounds.
//
// From the given bounds the ladder leaps to the lengths that the code names, and then raises whatever left something out.
// On a rung with many paths, single paths and merging take turns. A bound that the user gave is never raised.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include <heapsum/projects/lengths.hpp>
#include <heapsum/task/bookmark.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

inline constexpr BoundKinds kAllBounds{true, true, true};
/// The work for higher bounds that nobody asked for, on one method.
inline constexpr Work kBriefWork = 1'000'000;

struct Rung {
  Settings how{};
  Deadline deadline{};
  std::optional<Work> most{};  // nobody asked for this attempt, so it may cost only so much

  /// Returns the task, with `most` as a limit on its work. The bounds must fit the target.
  [[nodiscard]] Task task_on(const programs::Target& target) const;
  [[nodiscard]] bool is_over() const;
};

/// The facts about an attempt that steer the ladder.
struct Foothold {
  bool is_decided = false;  // higher bounds are of no use
  bool is_stopped = false;
  BoundKinds left_out{};
  report::Options bounds{};
  std::uint64_t paths = 0;
  bool is_paused = false;  // its turn has ended, and no limit of the user
};

/// The growth of lengths and iterations. Two versions have the square of the paths, so equiv takes small steps.
enum class Stride : std::uint8_t { geometric, unit };

/// The choices that the user has left to the ladder.
struct Leeway {
  BoundKinds raised{};
  bool may_merge = false;
  programs::Lengths lengths{};
  Stride stride = Stride::geometric;
};

/// Returns these bounds as low as is of use; nothing if none is higher.
std::optional<Limits> lowest(Limits limits, BoundKinds kinds);
/// Returns the bounds that admit arrays and strings of this length, and a loop over them.
Limits with_length(Limits limits, std::uint32_t length, BoundKinds raised = kAllBounds);
/// Returns the next rung; nothing if no bound that left something out can rise.
std::optional<Rung> rung_above(Rung rung, const Foothold& last, const Leeway& leeway);
/// Returns brief rungs for the least and the greatest length of the code that a few steps do not reach.
std::vector<Rung> leaps_from(const Rung& rung, const Foothold& last, const Leeway& leeway);

/// The turns of single paths and of merging on one rung. Single paths pause at a number of paths that at least doubles, and resume
/// from their bookmark. Merging starts anew in each turn, with the work that single paths have used so far.
class Race {
 public:
  /// Merging can gain nothing that matters while single paths have used less, so they do not pause before.
  static constexpr Work kFirstShare = 100'000;

  explicit Race(const Rung& rung) : all_(rung.how.budget.work()) {}

  /// Returns the next turn of single paths. It has no limit on paths once merging has left the race.
  [[nodiscard]] Rung of_single_paths(Rung rung) const;
  /// Takes the work and all paths of the turn that has just ended. Returns how much of the work an earlier turn has reported too.
  Work note_turn(Work work, std::uint64_t paths);
  /// Returns nothing if merging sits this turn out.
  std::optional<Rung> of_merging(Rung rung);
  void end_merging() { paths_.reset(); }

 private:
  std::optional<Work> all_;  // the limit on work
  std::optional<std::uint64_t> paths_ = 64;
  Work single_ = 0, merging_ = 0, last_share_ = 0;
};

/// `Found` is the result of an attempt, with its cost in the member `work`.
template <typename Found>
class Ladder {
 public:
  using Attempt = std::function<Found(const Rung&)>;
  using Judge = std::function<Foothold(const Found&)>;
  struct Top {
    Found best;                      // the highest attempt that was not stopped
    std::optional<Found> stopped{};  // the attempt after it; what that found is still found
  };

  /// All attempts share the budget of the rung.
  Ladder(Rung given, Leeway leeway, Attempt attempt, Judge judge)
      : rung_(std::move(given)),
        leeway_(std::move(leeway)),
        attempt_(std::move(attempt)),
        judge_(std::move(judge)) {}

  /// Explores within the given bounds.
  Found first() { return explored(Goal::verdict); }

  /// Goes on from an attempt within the given bounds.
  Top climb(Found best) {
    if (auto far = leap(judge_(best))) {
      if (judge_(*far).is_stopped) return {std::move(best), std::move(far)};
      return {*std::move(far)};
    }
    // A rung costs more than the one below it.
    while (!rung_.is_over() && (!rung_.most || best.work < *rung_.most)) {
      auto above = rung_above(rung_, judge_(best), leeway_);
      if (!above) break;
      rung_ = *std::move(above);
      Found next = explored(Goal::height);
      if (rung_.most) *rung_.most -= std::min(*rung_.most, next.work);
      if (judge_(next).is_stopped) return {std::move(best), std::move(next)};
      best = std::move(next);
    }
    return {std::move(best)};
  }

  /// The work of all attempts so far.
  [[nodiscard]] Work spent() const { return spent_; }

 private:
  /// An undecided merged attempt is enough to go higher, but single paths may still give a verdict.
  enum class Goal : std::uint8_t { verdict, height };

  Found paid(const Rung& rung) {
    Found found = attempt_(rung);
    rung_.how.budget.spend(found.work);
    spent_ += found.work;
    return found;
  }

  std::optional<Found> leap(const Foothold& from) {
    for (const Rung& rung : leaps_from(rung_, from, leeway_)) {
      if (rung.is_over()) break;
      Found found = paid(rung);
      if (judge_(found).is_decided) return found;
      if (judge_(found).is_stopped) break;
    }
    return {};
  }

  Found explored(Goal goal) {
    if (!leeway_.may_merge) return paid(rung_);
    if (rung_.how.budget.bookmark == nullptr) rung_.how.budget.bookmark = &bookmark_;
    Race race(rung_);
    std::optional<Found> merged;
    for (;;) {
      Found single = paid(race.of_single_paths(rung_));
      const Foothold so_far = judge_(single);
      spent_ -= race.note_turn(single.work, so_far.paths);
      if (!so_far.is_paused)
        return merged && is_better(judge_(*merged), so_far) ? *std::move(merged)
                                                            : std::move(single);
      if (so_far.is_decided) race.end_merging();
      const std::optional<Rung> rival = race.of_merging(rung_);
      if (!rival) continue;
      merged = paid(*rival);
      const Foothold all = judge_(*merged);
      if (!all.is_stopped && (all.is_decided || (goal == Goal::height && all.left_out.any())))
        return *std::move(merged);
      if (!all.is_stopped || all.is_decided) race.end_merging();
    }
  }

  static bool is_better(const Foothold& merged, const Foothold& single) {
    return single.is_stopped && !single.is_decided && (merged.is_decided || !merged.is_stopped);
  }

  Rung rung_;
  Leeway leeway_;
  Attempt attempt_;
  Judge judge_;
  Bookmark bookmark_{};
  Work spent_ = 0;
};

}  // namespace heapsum::task
