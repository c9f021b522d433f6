// SPDX-License-Identifier: Apache-2.0
// The guesses of a closed form for the heap, and their repair.
#include "closed_form.hpp"

#include <algorithm>
#include <ranges>

#include "formulas/substitution.hpp"

namespace heapsum::prover {

// PROVE prove/sweep                                          ours
//   from   an iteration j that writes the cell c(j), where c can be inverted
//   to     the heap after i iterations, in which c(j) has the value that j wrote, for each j < i
//   also   the value is read in the heap before the loop, so the guess fails if an iteration reads what another one wrote
void ClosedForm::guess_sweeps() {
  State start = loop_.entry;
  for (const Part& part : parts_) part.place.set(start, value_at(part, sweeping_), m_);
  const State back = loop_.trial(start);
  for (Written& written : columns_ | std::views::values) written.sweeps.clear();
  if (back.is_dead) return;
  for (const ColumnId column : changed_columns(start, back)) {
    Written& written = columns_[column];
    for (const Cell& cell : m_.heap.changes(column, start.logs, back.logs).cells) {
      const Value value = m_.heap.read(back.logs, cell);
      written.kinds = m_.objects.joined(written.kinds, value.kinds);
      if (std::ranges::any_of(parts_, [&](const Part& part) { return part.place.is_at(cell); }))
        continue;
      written.sweeps.push_back({cell, value.term});
      const Term moving = occurs_in(t_, sweeping_, cell.index) ? cell.index : cell.object.term;
      if (p_.solutions(moving, sweeping_, kZero).empty()) give_up(column);
    }
  }
}

void ClosedForm::give_up(ColumnId column) {
  const Column& of = m_.heap[column];
  if (!columns_[column].free)
    columns_[column].free =
        t_.declare(of.is_reference ? any_reference(loop_.time) : of.sort, loop_.time);
}

std::vector<Value> ClosedForm::fixed_objects(ColumnId column) const {
  std::vector<Value> all;
  for (const Sweep& sweep : columns_.at(column).sweeps) {
    if (t_[sweep.cell.object.term].time >= loop_.time) return {};
    if (!std::ranges::contains(all, sweep.cell.object)) all.push_back(sweep.cell.object);
  }
  return all;
}

std::map<ColumnId, std::vector<Value>> ClosedForm::free_columns() const {
  std::map<ColumnId, std::vector<Value>> all;
  for (const auto& [column, written] : columns_)
    if (written.free) all[column] = fixed_objects(column);
  return all;
}

std::vector<ColumnId> ClosedForm::swept_columns() const {
  std::vector<ColumnId> all;
  for (const auto& [column, written] : columns_)
    if (!written.free && !written.sweeps.empty()) all.push_back(column);
  return all;
}

Term ClosedForm::is_in_frame(const Cell& cell) const {
  const auto written = columns_.find(cell.column);
  if (written == columns_.end() || !written->second.free) return kFalse;
  const std::vector<Value> objects = fixed_objects(cell.column);
  Term some = Terms::truth(objects.empty());
  for (const Value object : objects)
    some = t_.either(some, t_.equal(object.term, cell.object.term));
  return some;
}

/// The heap outlives this object, so a cover has copies of what it needs.
void ClosedForm::add_cover(State& s, ColumnId column, Term iteration) {
  const Written written = columns_.at(column);
  Positions& p = p_;
  if (written.free) {
    const Term object = t_.fresh({false, kLongs}, m_.tick());
    const Term frame = is_in_frame({column, {object}});
    m_.heap.cover(s.logs, column, [=, &p, before = s.logs](const Cell& cell) {
      const Term value = p.t.apply(*written.free, {cell.object.term, cell.index, iteration});
      const Kinds kinds = p.m.objects.joined(written.kinds, p.m.heap.read(before, cell).kinds);
      return std::pair(Substitution(p.t, {{object, cell.object.term}})(frame), Value{value, kinds});
    });
    return;
  }
  for (const Sweep& sweep : written.sweeps)
    m_.heap.cover(s.logs, column, [=, &p, j = sweeping_, kinds = written.kinds](const Cell& cell) {
      Terms& t = p.t;
      Term some = kFalse, value = kNoTerm;
      if (p.m.objects.common(sweep.cell.object.kinds, cell.object.kinds) == Kinds{})
        return std::pair(some, Value{});
      for (const Term writer : occurs_in(t, j, sweep.cell.index)
                                   ? p.solutions(sweep.cell.index, j, cell.index)
                                   : p.solutions(sweep.cell.object.term, j, cell.object.term)) {
        Substitution at(t, {{j, writer}});
        const Term is_cell = t.both(t.equal(at(sweep.cell.object.term), cell.object.term),
                                    t.equal(at(sweep.cell.index), cell.index));
        const Term hit = t.both(t.both(at.fits(), t.less(writer, iteration)), is_cell);
        if (hit == kFalse) continue;
        value = value == kNoTerm ? at(sweep.value) : t.choice(hit, at(sweep.value), value);
        some = t.either(some, hit);
      }
      return std::pair(some, Value{value, kinds});
    });
}

GuessedState ClosedForm::at(Term iteration) {
  GuessedState guess{loop_.entry};
  for (const auto& [column, written] : columns_) {
    guess.written[column] = written.kinds;
    if (iteration != kZero) add_cover(guess.state, column, iteration);
  }
  for (Part& part : parts_) {
    Place& place = part.place;
    if (!place.slot) place.kinds = m_.objects.joined(place.kinds, guess.written[place.cell.column]);
    const Term value = value_at(part, iteration);
    if (place.slot || iteration != kZero || value != place.first.term)
      place.set(guess.state, value, m_);
    if (place.slot && part.form == Part::Form::free) guess.free_slots.insert(*place.slot);
  }
  guess.is_free = [this](const Cell& cell) {
    Term some = is_in_frame(cell);
    for (const Part& part : parts_) {
      if (part.place.slot || part.place.cell.column != cell.column) continue;
      const Term is_it = t_.both(t_.equal(part.place.cell.object.term, cell.object.term),
                                 t_.equal(part.place.cell.index, cell.index));
      // The value of a fixed cell hides that of a free column.
      some = t_.choice(is_it, Terms::truth(part.form == Part::Form::free), some);
    }
    return some;
  };
  return guess;
}

/// A wrong cursor makes much else wrong, so it is replaced first.
bool ClosedForm::replace_refuted(const State& real, const GuessedState& guessed,
                                 const Differences& found, const Instances::Model& model) {
  Part* wrong = nullptr;
  for (Part& part : parts_)
    if (part.form != Part::Form::free &&
        (wrong == nullptr || part.form == Part::Form::cursor ||
         wrong->form == Part::Form::derived) &&
        !model(t_.equal(part.place.in(real, m_).term, part.place.in(guessed.state, m_).term)))
      wrong = &part;
  if (wrong != nullptr) {
    give_up(*wrong);
    guess_sweeps();
    return true;
  }
  const auto refuted = std::ranges::find_if(found.of_columns, [&](const auto& one) {
    return model(one.second) && !columns_[one.first].free;
  });
  if (refuted == found.of_columns.end()) return false;
  give_up(refuted->first);
  return true;
}

bool ClosedForm::widen_kinds(const State& head, const State& back) {
  bool has_grown = false;
  const auto widen = [&](Kinds& all, Value value) {
    const Kinds before = std::exchange(all, m_.objects.joined(all, value.kinds));
    has_grown |= all != before;
  };
  for (Part& part : parts_) widen(part.place.kinds, part.place.in(back, m_));
  for (const ColumnId column : changed_columns(head, back))
    for (const Value value : m_.heap.changes(column, head.logs, back.logs).values)
      widen(columns_[column].kinds, value);
  return has_grown;
}

}  // namespace heapsum::prover
