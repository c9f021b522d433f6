// SPDX-License-Identifier: Apache-2.0
#include <heapsum/attempts/ladder.hpp>

#include <algorithm>
#include <tuple>

namespace heapsum::task {

namespace {

struct Heights {
  std::uint32_t k = 0, unwind = 0, array_length = 0;
};
constexpr Heights kLowest{.k = 1, .unwind = 2, .array_length = 2};
constexpr Heights kHighest{.k = 64, .unwind = 4096, .array_length = 100};
// Queries about longer paths cost much more than is counted.
constexpr std::uint32_t kBriefIterations = 128;

std::uint32_t by_half(std::uint32_t n) { return n + std::max(n / 2, 1U); }

/// True where it was below the most.
bool raise_to(std::uint32_t next, std::uint32_t most, std::uint32_t& now) {
  if (now >= most) return false;
  now = std::min(next, most);
  return true;
}

/// Estimates how much of its tree a paused search has done, as if all successors of a fork had equally many paths.
double part_done(const Bookmark& paused) {
  double part = 0;
  std::uint32_t depth = semantics::kUnbounded;
  for (std::size_t n = paused.nodes.size(); n-- > 0;) {
    const Bookmark::Node& node = paused.nodes[n];
    if (node.depth >= depth) continue;
    depth = node.depth;
    part = (node.successor + part) / (node.siblings + 1);
  }
  return part;
}

/// Returns the rung for an attempt that may well fail.
Rung side_rung(Rung rung, Work most) {
  rung.most = std::min(most, rung.most.value_or(most));

  if (rung.deadline) *rung.deadline -= (*rung.deadline - Clock::now()) / 2;
  rung.how.budget.bookmark = nullptr;
  return rung;
}

}  // namespace

Task Rung::task_on(const programs::Target& target) const {
  Task task = task_of(target, how).value();
  task.deadline = deadline;
  if (most) task.settings.budget.work_share = std::min(*most, how.budget.work().value_or(*most));
  return task;
}

bool Rung::is_over() const { return how.budget.until(deadline).is_expired(); }

std::optional<Limits> lowest(Limits limits, BoundKinds kinds) {
  const auto bounds = [&] {
    return std::tuple(limits.k, limits.unwind, limits.max_array_length, limits.max_string_length);
  };
  const auto before = bounds();
  if (kinds.heaps) limits.k = std::min(limits.k.value_or(kLowest.k), kLowest.k);
  if (kinds.rounds && (limits.unwind || !kinds.heaps))
    limits.unwind = std::min(limits.unwind.value_or(kLowest.unwind), kLowest.unwind);
  if (kinds.arrays)
    limits.max_array_length = std::min(limits.max_array_length, kLowest.array_length);
  if (kinds.arrays && limits.max_string_length)
    limits.max_string_length = std::min(*limits.max_string_length, kLowest.array_length);
  return bounds() != before ? std::optional(limits) : std::nullopt;
}

Limits with_length(Limits limits, std::uint32_t length, BoundKinds raised) {
  if (raised.arrays) limits.max_array_length = length;
  if (raised.rounds) limits.unwind = std::max(limits.unwind.value_or(0), length + 1);
  return limits;
}

std::optional<Rung> rung_above(Rung rung, const Foothold& last, const Leeway& leeway) {
  if (last.is_decided || last.is_stopped) return {};
  Limits& limits = rung.how.limits;
  const BoundKinds raised = leeway.raised, left_out_by = last.left_out;
  const bool is_unit = leeway.stride == Stride::unit;
  std::uint32_t& length = limits.max_array_length;
  length = last.bounds.max_array_length.value_or(length);
  if (raised.heaps) limits.k = last.bounds.k;
  if (raised.rounds) limits.unwind = last.bounds.unwind;
  // Where --unwind is not said it is one more than k, and grows with it.
  const bool rounds_by_k = !limits.unwind && left_out_by.rounds;
  bool any = false;
  if (raised.heaps && limits.k && (left_out_by.heaps || rounds_by_k))
    any |= raise_to(*limits.k + 1, kHighest.k, *limits.k);
  if (raised.arrays && left_out_by.arrays)
    any |= raise_to(is_unit ? length + 1 : by_half(length), kHighest.array_length, length);
  // A loop over a structure needs one iteration for each further object, and around a cycle no number is enough.
  if (raised.rounds && limits.unwind && is_unit && any)
    ++*limits.unwind;
  else if (raised.rounds && limits.unwind && left_out_by.rounds)
    any |= raise_to(left_out_by.heaps ? by_half(*limits.unwind) : 2 * *limits.unwind,
                    kHighest.unwind, *limits.unwind);
  if (!any || (rung.most && limits.unwind > kBriefIterations)) return {};
  return rung;
}

std::vector<Rung> leaps_from(const Rung& rung, const Foothold& last, const Leeway& leeway) {
  constexpr Work kWorkOfLeap = 500'000;
  const auto least = leeway.lengths.upper_bound(3 * rung.how.limits.max_array_length);
  if (last.is_decided || last.is_stopped || !last.left_out.arrays || !leeway.raised.arrays ||
      least == leeway.lengths.end())
    return {};
  const Work most = std::min(kWorkOfLeap, rung.how.budget.work().value_or(4 * kWorkOfLeap) / 4);
  std::vector<Rung> all;
  for (const std::uint32_t length : programs::Lengths{*least, *leeway.lengths.rbegin()})
    all.emplace_back(side_rung(rung, most)).how.limits =
        with_length(rung.how.limits, length, leeway.raised);
  return all;
}

Rung Race::of_single_paths(Rung rung) const {
  if (paths_) rung.how.budget.max_paths = paths_;
  return rung;
}

Work Race::note_turn(Work work, std::uint64_t paths) {
  // Without a limit, a search that resumes counts the work before its pause too.
  const Work repeated = all_ ? 0 : std::min(single_, work);
  single_ += work - repeated;
  if (paths_) paths_ = 2 * std::max(paths, *paths_);
  return repeated;
}

std::optional<Rung> Race::of_merging(Rung rung) {
  constexpr Work kMostBesideProgress = 3'000'000;
  constexpr double kHopelessPart = 0.01;  // single paths will hardly end within the limit
  if (!paths_ || single_ < kFirstShare) return {};
  Work share = single_;
  const Work left = rung.how.budget.work().value_or(~Work{0});
  if (const Bookmark& paused = *rung.how.budget.bookmark;
      paused.nodes.empty() || part_done(paused) >= kHopelessPart) {
    const Work most = std::min(kMostBesideProgress, all_.value_or(~Work{0}) / 4);
    share = std::min(share, most - std::min(most, merging_));
  } else if (left < 20 * single_) {
    share = left - left / 4;  // a few small turns would leave too little for one that can win
  }
  if (share <= last_share_) return {};
  merging_ += last_share_ = share;
  rung.how.merge = explore::Merge::all;
  return side_rung(std::move(rung), share);
}

}  // namespace heapsum::task
