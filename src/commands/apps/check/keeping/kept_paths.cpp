// SPDX-License-Identifier: Apache-2.0
#include "kept_paths.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/findings/check.hpp>
#include <heapsum/semantics/invariants.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/keeping.hpp>

#include "refusals.hpp"

namespace heapsum::check {

using report::Gap;
using semantics::Bound;
using semantics::Config;
using semantics::OutcomeKind;

namespace {

constexpr std::size_t kFewPaths = 3, kMostThrows = 2048;

/// A depth-first search has its smallest inputs at one of its ends.
void keep_first_and_last(KeptPaths::Paths& kept, const Config& path) {
  if (kept.size() == 2 * kFewPaths) kept.erase(kept.begin() + kFewPaths);
  kept.push_back(path);
}

}  // namespace

void KeptPaths::see(const Config& ended) {
  const semantics::Outcome& outcome = ended.outcome();
  if (outcome.bound == Bound::assumed_iterations) keep_first_and_last(cut_in_fallback_, ended);
  if (!syntax::keeps_invariants(program_)) return;
  if ((outcome.kind == OutcomeKind::exception || outcome.kind == OutcomeKind::null_dereference) &&
      throws_[outcome.where].size() <= kMostThrows)
    throws_[outcome.where].push_back(ended);
  if (outcome.kind != OutcomeKind::cut) return;
  const auto run = semantics::invariant_run(program_, ended.kont);
  // The search for valid inputs does not ask whether a cut path has one.
  has_entered_method_ |= (!run || run->is_asserted) && outcome.bound != Bound::inputs &&
                         !task_.searched_for && !ended.is_unsure();
  if (run && run->is_asserted && outcome.bound == Bound::asserted_work)
    keep_first_and_last(endless_[run->check], ended);
  if (outcome.bound == Bound::calls || outcome.bound == Bound::iterations)
    keep_first_and_last(cut_, ended);
}

std::optional<std::vector<semantics::InputHeap>> KeptPaths::inputs_of_throw(
    task::Desk& desk, syntax::ExprId at) const {
  const auto paths = throws_.find(at);
  if (paths == throws_.end() || paths->second.size() > kMostThrows) return std::nullopt;
  std::vector<semantics::InputHeap> all;
  for (const Config& path : paths->second) {
    std::optional<semantics::InputHeap> input = desk.input_of(path);
    if (!input) return std::nullopt;
    all.push_back(*std::move(input));
  }
  return all;
}

void KeptPaths::amend(task::Desk& desk, std::vector<Gap>& gaps) const {
  const auto is_valid = [&](const Config& path) {
    const auto input = desk.any_input_of(path);
    return !input || is_valid_input(program_, *input);
  };
  if (task_.bounds.k != semantics::kUnbounded && std::ranges::any_of(cut_in_fallback_, is_valid))
    gaps.push_back({Gap::Kind::limit,
                    fmt::format("that left out valid inputs within --k {}", task_.bounds.k)});
  if (!syntax::keeps_invariants(program_)) return;
  std::ranges::stable_partition(gaps, [](const Gap& gap) { return gap.kind != Gap::Kind::heaps; });
}

bool KeptPaths::has_valid_input(const explore::Result& result) const {
  return !syntax::has_assumptions(program_) || result.complete() > result.unsure ||
         has_entered_method_;
}

std::string KeptPaths::uncovered(task::Desk& desk) const {
  std::optional<semantics::InputHeap> least;
  bool is_in_invariant = false;
  for (const Config& path : cut_) {
    const auto input = task_.budget().is_expired() ? std::nullopt : desk.input_of(path);
    if (!input || (least && least->objects.size() <= input->objects.size()) ||
        !is_valid_input(program_, *input))
      continue;
    least = input;
    is_in_invariant = semantics::invariant_run(program_, path.kont).has_value();
  }
  if (!least) return {};
  const auto source = task_.target.front_end();
  const std::size_t nodes = nodes_in(program_, *least);
  const std::string values = report::in_one_line(source->described(*least));
  return fmt::format(
      "not covered: a valid input {}, on which {} needs more than {} iterations or nested calls",
      nodes > 0 || values.empty() ? fmt::format("of {} node{}", nodes, nodes == 1 ? "" : "s")
                                  : "with " + values,
      is_in_invariant ? "the invariant" : source->entry(), task_.bounds.unwind);
}

}  // namespace heapsum::check
