// SPDX-License-Identifier: Apache-2.0
#include "calls.hpp"

#include "numbers.hpp"
#include "results.hpp"

namespace heapsum::closure {

/// The test of an iterator is also a member of its own, which accounts for its other paths.
std::vector<Run> Calls::ends_of(const Move& move, const Start& start) {
  if (move.test == nullptr) return operands_.call(*move.member, move.operands, start);
  std::vector<Run> ends;
  const auto goes_on = [&](Run& asked, const semantics::Outcome& end) {
    if (end.kind != semantics::OutcomeKind::returned) return false;
    const Formula holds = std::get<Formula>(end.value);
    if (!world_.may_hold(asked.config.path, holds)) return false;
    if (!holds.is_constant()) assume(world_, asked, holds);
    return true;
  };
  for (Run& asked : operands_.call(*move.test, move.operands, start)) {
    if (asked.obstacle || !goes_on(asked, asked.config.outcome()) ||
        (world_.surface().is_pair() && !goes_on(asked, asked.pair.new_end)))
      continue;
    const bool writes = has_written(start.run.config.heap, asked.config.heap);
    if (writes) writing_tests_.insert(move.test);
    // If the test has drawn a value, the move would draw another, and nothing says what the test would have returned.
    if (move.omits_test &&
        (!writes || asked.has_free_result || asked.elements.size() != start.run.elements.size()))
      continue;
    Run next = move.omits_test ? with_knowledge_of(asked, start.run) : std::move(asked);
    std::ranges::move(operands_.call(*move.member, move.operands, {std::move(next), start.held}),
                      std::back_inserter(ends));
  }
  return ends;
}

}  // namespace heapsum::closure
