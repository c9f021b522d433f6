// SPDX-License-Identifier: Apache-2.0
#include "survey.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::prover {

namespace {

constexpr int kMostSurveys = 8;

Place with_unknown(Place place, const LoopUnderProof& loop, Memory& m) {
  place.first = place.in(loop.entry, m);
  place.kinds = m.objects.joined(place.kinds, place.first.kinds);
  place.unknown = m.t.fresh(place.is_reference ? any_reference(loop.time) : place.sort, loop.time);
  return place;
}

/// Returns whether it has added a variable or a kind.
bool add_variables(std::vector<Place>& all, const LoopUnderProof& loop, const State& start,
                   const State& back, Memory& m) {
  bool has_grown = false;
  for (Place& place : all) {
    const Value next = place.in(back, m);
    place.next = next.term;
    const Kinds before = std::exchange(place.kinds, m.objects.joined(place.kinds, next.kinds));
    has_grown |= place.kinds != before;
  }
  for (std::size_t slot = 0; slot < start.variables.size(); ++slot) {
    const Term before = start.variables[slot].term;
    if (before == kNoTerm || before == back.variables[slot].term ||
        std::ranges::contains(all, slot, &Place::slot))
      continue;
    const syntax::Type type = loop.types[slot];
    all.push_back(with_unknown({.slot = slot,
                                .sort = type.is_number() ? Sort{false, range_of(type)} : kBool,
                                .is_reference = type.is_reference()},
                               loop, m));
    has_grown = true;
  }
  return has_grown;
}

/// A cell may seem fixed only until the variable or cell that leads to it is known to change.
bool renew_cells(std::vector<Place>& all, const LoopUnderProof& loop, const State& start,
                 const State& back, Memory& m) {
  std::vector<Cell> fixed;
  for (const ColumnId column : changed_columns(start, back))
    for (const Cell& cell : m.heap.changes(column, start.logs, back.logs).cells)
      if (std::max(m.t[cell.object.term].time, m.t[cell.index].time) < loop.time)
        fixed.push_back(cell);
  bool has_changed =
      std::erase_if(all, [&](const Place& place) {
        return !place.slot && std::ranges::none_of(fixed, std::bind_front(&Place::is_at, &place));
      }) > 0;
  for (const Cell& cell : fixed) {
    if (std::ranges::any_of(all, [&](const Place& place) { return place.is_at(cell); })) continue;
    const Column& column = m.heap[cell.column];
    all.push_back(with_unknown(
        {.cell = cell, .sort = column.sort, .is_reference = column.is_reference}, loop, m));
    has_changed = true;
  }
  return has_changed;
}

}  // namespace

void Place::set(State& s, Term value, Memory& m) const {
  if (slot)
    s.variables[*slot] = {value, kinds};
  else
    m.heap.write(s.logs, cell, {value, kinds});
}

std::vector<Place> changing_places(const LoopUnderProof& loop, Positions& p) {
  std::vector<Place> all;
  for (int round = 0; round < kMostSurveys; ++round) {
    State start = loop.entry;
    for (const Place& place : all) place.set(start, place.unknown, p.m);
    const State back = loop.trial(start);
    if (back.is_dead ||
        (!add_variables(all, loop, start, back, p.m) && !renew_cells(all, loop, start, back, p.m)))
      break;
  }
  for (Place& place : all)
    if (place.next == kNoTerm) place.next = place.unknown;
  return all;
}

std::vector<ColumnId> changed_columns(const State& before, const State& after) {
  std::vector<ColumnId> all;
  for (const auto& [column, log] : after.logs)
    if (log != log_of(before.logs, column)) all.push_back(column);
  for (const ColumnId column : before.logs | std::views::keys)
    if (!after.logs.contains(column)) all.push_back(column);
  return all;
}

}  // namespace heapsum::prover
