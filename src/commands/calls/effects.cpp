// SPDX-License-Identifier: Apache-2.0
// Finds the sequences whose results show a branch or a write: negating the branch, or dropping the write, changes one of them.
#include <algorithm>

#include <heapsum/calls/pool.hpp>
#include <heapsum/drivers/simpler_draws.hpp>

namespace heapsum::calls {

namespace {

constexpr int kMostRedrawsOfSequence = 25;

}  // namespace

Goals Pool::shown_by(const Sequence& sequence, const cage::Patience& patience) {
  if (patience.is_expired()) return {};
  return fuzzer_.shown_branches(sequence.driver.classes, patience);
}

/// Leaves out the calls and digits that the wanted branches do not need in order to show.
Sequence Pool::shortened(Sequence sequence, const Goals& wanted, const cage::Patience& patience) {
  std::vector<drivers::Redraw> failed;
  for (int n = 0; n < kMostRedrawsOfSequence && !patience.is_expired(); ++n) {
    const auto redraws = drivers::simpler_draws(sequence.driver, sequence.wish.given);
    const auto next = std::ranges::find_if(
        redraws, [&](const drivers::Redraw& one) { return std::ranges::count(failed, one) == 0; });
    if (next == redraws.end()) break;
    drivers::DriverWish wish = sequence.wish;
    wish.given[next->first] = next->second;
    auto shorter = sequence_of(wish);
    if (shorter) shorter->shown = shown_by(*shorter, patience);
    if (shorter && std::ranges::includes(shorter->shown, wanted))
      sequence = *std::move(shorter);
    else
      failed.push_back(*next);
  }
  return sequence;
}

void Pool::find_effects(const cage::Patience& patience) {
  fuzzer_.reset(place_.class_path, class_);
  Goals shown;
  for (Sequence& sequence : sequences_) {
    sequence.shown = shown_by(sequence, patience);
    shown.insert(sequence.shown.begin(), sequence.shown.end());
  }
  for (const auto& [wish, branches] : std::exchange(alternatives_, {})) {
    if (patience.is_expired()) return;
    auto sequence = std::ranges::includes(shown, branches) ? std::nullopt : sequence_of(wish);
    if (!sequence) continue;
    sequence->shown = shown_by(*sequence, patience);
    Goals fresh;
    std::ranges::set_difference(sequence->shown, shown, std::inserter(fresh, fresh.end()));
    if (fresh.empty()) continue;
    const Sequence& least =
        sequences_.emplace_back(shortened(*std::move(sequence), fresh, patience));
    shown.insert(least.shown.begin(), least.shown.end());
  }
}

}  // namespace heapsum::calls
