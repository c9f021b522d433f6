// SPDX-License-Identifier: Apache-2.0
#include "induction.hpp"

#include <algorithm>
#include <ranges>

#include "survey.hpp"

namespace heapsum::prover {

// PROVE prove/closed-form                                    ours
//   from   a guess S(i) of all variables and cells after i iterations
//   to     S(N) as the state at the head, for an arbitrary N such that each earlier iteration went on
//   also   the entry is S(0), an iteration takes S(N) to S(N + 1), and it makes no symbol that reaches the head
Differences differences(const State& real, const GuessedState& guessed, Memory& m) {
  Terms& t = m.t;
  Differences all;
  for (const auto& [slot, value] : std::views::enumerate(guessed.state.variables)) {
    const auto at = static_cast<std::size_t>(slot);
    // A variable without a value is dead at the head.
    if (value.term != kNoTerm && !guessed.free_slots.contains(at))
      all.any = t.either(all.any, t.no(t.equal(real.variables.at(at).term, value.term)));
  }
  for (const ColumnId column : changed_columns(real, guessed.state)) {
    Sort any_object = any_reference(m.now());
    any_object.is_nonzero = true;
    const Cell cell{column,
                    {t.fresh(any_object, m.now()), m.objects.every_kind()},
                    m.heap[column].is_indexed ? t.fresh(m.heap[column].index, m.now()) : kZero};
    const Term is_same =
        t.equal(m.heap.read(real.logs, cell).term, m.heap.read(guessed.state.logs, cell).term);
    all.of_columns[column] = t.no(t.either(is_same, guessed.is_free(cell)));
    all.any = t.either(all.any, all.of_columns[column]);
  }
  return all;
}

bool admits_kinds(const State& head, const State& back, const GuessedState& guessed, Memory& m) {
  const auto admits = [&](Kinds all, Value value) {
    return m.objects.without(value.kinds, all) == Kinds{};
  };
  for (const auto& [claimed, real] : std::views::zip(guessed.state.variables, back.variables))
    if (claimed.term != kNoTerm && !admits(claimed.kinds, real)) return false;
  return std::ranges::all_of(changed_columns(head, back), [&](ColumnId column) {
    const Heap::Changes changes = m.heap.changes(column, head.logs, back.logs);
    const auto kinds = guessed.written.find(column);
    return !changes.has_bulk &&
           std::ranges::all_of(
               changes.values,
               std::bind_front(admits, kinds == guessed.written.end() ? Kinds{} : kinds->second));
  });
}

bool carries_new_symbol(const State& head, const State& back, Time begin, Memory& m) {
  std::vector<Term> all{m.paths.reached(back)};
  for (const auto& [before, after] : std::views::zip(head.variables, back.variables))
    if (before.term != kNoTerm) all.push_back(after.term);
  for (const ColumnId column : changed_columns(head, back)) {
    const Heap::Changes changes = m.heap.changes(column, head.logs, back.logs);
    for (const Cell& cell : changes.cells)
      all.insert(all.end(), {cell.object.term, cell.index, m.heap.read(back.logs, cell).term});
  }
  return std::ranges::any_of(all, [&](Term term) { return m.t[term].time > begin; });
}

}  // namespace heapsum::prover
