// SPDX-License-Identifier: Apache-2.0
#include "frame.hpp"

#include <algorithm>
#include <span>

namespace heapsum::prover {

namespace {

class Growth {
 public:
  Growth(Frame& frame, Memory& m) : frame_(frame), m_(m) {}

  bool by(const Iteration& iteration) {
    for (std::size_t slot = 0; slot < iteration.start.variables.size(); ++slot)
      add_variable(slot, iteration.start.variables[slot], iteration.back.variables[slot]);
    for (const Effects::Birth& b : std::span(m_.effects.births).subspan(iteration.since.births))
      widen(frame_.born, b.objects.kinds);
    for (const Effects::Written& w : std::span(m_.effects.written).subspan(iteration.since.written))
      // Otherwise the column is written only on paths that leave the loop.
      if (log_of(iteration.back.logs, w.column) != log_of(iteration.start.logs, w.column))
        add_write(w);
    return has_grown_;
  }

 private:
  void widen(Kinds& set, Kinds more) {
    const Kinds before = std::exchange(set, m_.objects.joined(set, more));
    has_grown_ |= set != before;
  }

  /// A variable without a value at the head is dead there.
  void add_variable(std::size_t slot, Value before, Value after) {
    if (before.term == kNoTerm || before.term == after.term) return;
    if (after.term == kNoTerm) throw GiveUp{"a live variable has no value"};
    const auto [at, is_new] = frame_.variables.try_emplace(slot, before.kinds);
    has_grown_ |= is_new;
    widen(at->second, after.kinds);
  }

  void add_write(const Effects::Written& w) {
    const Time first = frame_.outermost.value_or(frame_.time);
    // Single elements cost a loop over an array one more evaluation, so only programs with frames have them.
    const bool is_one_element = m_.program.watches_writes && m_.heap[w.column].is_indexed &&
                                w.index != kNoTerm && m_.t[w.index].time < first;
    for (const Term object : m_.t.cases_of(w.object.term, first)) {
      if (object == kZero) continue;
      const Value all{kNoTerm, w.object.kinds};
      if (m_.t[object].time < first) {
        add_region(w, Region::Extent::one, {object, all.kinds}, is_one_element ? w.index : kNoTerm);
        continue;
      }
      add_region(w, Region::Extent::born, {kNoTerm, m_.objects.common(frame_.born, all.kinds)});
      if (m_.objects.is_older(object, frame_.time) != kFalse)
        add_region(w, Region::Extent::older, all);
    }
  }

  void add_region(const Effects::Written& w, Region::Extent extent, Value objects,
                  Term index = kNoTerm) {
    if (objects.kinds == Kinds{}) return;
    std::vector<Region>& all = frame_.columns[w.column];
    auto at = std::ranges::find_if(all, [&](const Region& r) {
      return r.extent == extent && r.objects.term == objects.term && r.index == index;
    });
    if (at == all.end())
      at = all.insert(at, {.extent = extent, .objects = {objects.term}, .index = index});
    widen(at->objects.kinds, objects.kinds);
    widen(at->written, w.values);
  }

  Frame& frame_;
  Memory& m_;
  bool has_grown_ = false;
};

/// Each relation of an older object is reflexive, and no object is born at the entry, so none needs a check there.
std::vector<Relation> relations_of(const Column& column, Region::Extent extent) {
  using enum Relation;
  if (extent == Region::Extent::born) {
    if (column.is_reference) return {is_object, old_or_newer};
    return column.sort.is_bool ? std::vector{is_true, is_false} : std::vector{rises};
  }
  if (column.is_reference) return {same, stays_object, old_or_newer};
  if (column.sort.is_bool || column.use == Column::Use::data) return {rises, falls};
  return {same};
}

}  // namespace

bool grow(Frame& frame, const Iteration& iteration, Memory& m) {
  return Growth(frame, m).by(iteration);
}

void renew_guesses(Frame& frame, Memory& m) {
  for (auto& [column, regions] : frame.columns)
    for (Region& region : regions) {
      region.guesses.clear();
      for (const Relation relation : relations_of(m.heap[column], region.extent))
        region.guesses.push_back({relation, m.t.fresh(kBool, 0)});
    }
}

void forget(Frame& frame, State& s, Term is_invariant, const std::vector<syntax::Type>& variables,
            Memory& m) {
  m.paths.assume(s, is_invariant);
  for (const auto& [slot, kinds] : frame.variables)
    s.variables[slot] = m.any(variables[slot], kinds, frame.time);
  renew_guesses(frame, m);
  for (const auto& [column, regions] : frame.columns)
    m.heap.forget(s.logs, column, regions, frame.time, m.paths.reached(s));
}

}  // namespace heapsum::prover
