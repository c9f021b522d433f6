// SPDX-License-Identifier: Apache-2.0
#include "completions/later_structures.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "completions/exits.hpp"

namespace heapsum::explore {

using semantics::Config;
using semantics::OutcomeKind;

namespace {

/// A remainder that refutes nothing gets its first work, and with all others one unit for so many of the whole invariant.
constexpr std::uint64_t kFirstWorkOfRemainder = 256, kWholeForRemainders = 8;
/// A refutation earns this work, and twice what it took.
constexpr std::uint64_t kWorkForRefutation = 64;
/// A remainder may run along a cycle, so it needs a bound even if the invariant has none.
constexpr std::uint32_t kUnwindOfRemainder = 256;

/// Only a cut for the lack of objects says that no input within the scope goes on. An error is left to the whole invariant, which
/// reports it if an input really has it.
bool leaves_open(OutcomeKind kind, semantics::Bound bound) {
  return kind == OutcomeKind::unsupported || semantics::is_error(kind) ||
         (kind == OutcomeKind::cut && bound != semantics::Bound::inputs);
}

bool leaves_open(const Result& search) {
  return search.count(OutcomeKind::unsupported) > 0 || search.invariant_in_error > 0 ||
         std::ranges::any_of(search.cuts, [](const auto& cut) {
           return leaves_open(OutcomeKind::cut, cut.first.bound);
         });
}

}  // namespace

void LaterStructures::begin() {
  if (!has_read_only_assumptions(whole_.program())) return;
  semantics::Bounds bounds = whole_.bounds();
  bounds.k = semantics::kUnbounded;
  bounds.unwind = std::min(bounds.unwind, kUnwindOfRemainder);
  semantics::Machine& machine = machine_.emplace(whole_.program(), whole_.policy_name(), bounds,
                                                 whole_.terms(), whole_.oracle());
  machine.remember([](const semantics::Event&) { return false; });
  const auto accept_if_open = [this](Config& c, std::size_t) {
    if (c.ended() && leaves_open(c.outcome().kind, c.outcome().bound) &&
        !resume_at_stale(whole_, c))
      c.ends({.kind = OutcomeKind::returned});
  };
  machine.limit({.admits_call = {}, .after_step = accept_if_open});
  for (const Remainders::Skipped& skipped : remainders_.emplace(machine).find())
    all_.emplace_back(machine, setting_, [this, skipped](std::vector<Config> at_entry) {
      return remainders_->start(skipped, std::move(at_entry));
    });
}

void LaterStructures::ask() {
  for (Remainder& one : all_) one.stand = Remainder::Stand::not_asked;
}

bool LaterStructures::refutes(Remainder& one, Config& c, std::uint64_t turn, Result& note) {
  Result search;
  std::optional<bool> exists;
  if (std::exchange(one.stand, Remainder::Stand::searching) == Remainder::Stand::not_asked) {
    one.work_before_query = one.work();
    ++one.queries;
    exists = one.search.ask(c, search);
  }
  // An input that is in doubt here says nothing about the path.
  const guard::Formula unsure = c.unsure;
  if (!exists) exists = one.search.go_on(c, turn, search);
  c.unsure = unsure;
  if (!exists) return false;
  if (*exists || leaves_open(search)) return one.stand = Remainder::Stand::has_input, false;
  one.credit += kWorkForRefutation + 2 * (one.work() - one.work_before_query);
  note.heaps_left_out |= search.heaps_left_out || !search.cuts.empty();
  note.arrays_left_out |= search.arrays_left_out;
  return true;
}

bool LaterStructures::refute(Config& c, std::uint64_t turn, std::uint64_t work_of_whole,
                             Result& note) {
  if (!std::exchange(has_begun_, true)) begin();
  for (auto one = all_.begin(); one != all_.end(); ++one) {
    const std::uint64_t allowed =
        kFirstWorkOfRemainder + one->credit + work_of_whole / (kWholeForRemainders * all_.size());
    if (one->stand == Remainder::Stand::has_input || one->work() >= allowed) continue;
    if (!refutes(*one, c, std::min(turn, std::max(allowed - one->work(), InputSearch::kFirstTurn)),
                 note))
      continue;
    all_.splice(all_.begin(), all_, one);
    ++refutations_;
    return true;
  }
  return false;
}

std::uint64_t LaterStructures::candidates() const {
  std::uint64_t sum = 0;
  for (const Remainder& one : all_) sum += one.search.searches().candidates;
  return sum;
}

std::uint64_t LaterStructures::steps() const {
  if (!machine_) return 0;
  return std::accumulate(machine_->fired().begin(), machine_->fired().end(), std::uint64_t{0});
}

}  // namespace heapsum::explore
