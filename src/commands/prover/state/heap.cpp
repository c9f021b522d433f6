// SPDX-License-Identifier: Apache-2.0
#include "heap.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace heapsum::prover {

ColumnId Heap::add(Column column) {
  inputs_.push_back(t_.declare(column.is_reference
                                   ? reference_in({column.sort.is_nonzero ? 1 : 0, kLastInput})
                                   : column.sort));
  if (column.first.term == kNoTerm) column.first = {column.sort.is_bool ? kFalse : kZero};
  columns_.push_back(std::move(column));
  return ColumnId(columns_.size() - 1);
}

void Heap::append(Logs& logs, ColumnId column, decltype(Change::what) what) {
  Log& log = logs[column];
  changes_.push_back({log, std::move(what)});
  log = Log(changes_.size() - 1);
}

void Heap::write(Logs& logs, const Cell& cell, Value value) {
  append(logs, cell.column, Write{cell.object, cell.index, value});
}

void Heap::fill(Logs& logs, ColumnId column, Value object, Content content) {
  cover(logs, column, [this, object, content = std::move(content)](const Cell& cell) {
    const Term is_object = objects_.same_object(object, cell.object);
    if (is_object == kFalse) return std::pair(kFalse, Value{});
    const auto [is_covered, value] = content(cell.index);
    return std::pair(t_.both(is_object, is_covered), value);
  });
}

void Heap::cover(Logs& logs, ColumnId column, Cover content) {
  append(logs, column, std::move(content));
}

std::optional<ColumnId> Heap::column_read_by(const Node& node) const {
  if (node.op != Op::apply) return {};
  const auto at = std::ranges::find(inputs_, Symbol(static_cast<std::size_t>(node.constant)));
  if (at == inputs_.end()) return {};
  return ColumnId(static_cast<std::size_t>(at - inputs_.begin()));
}

Heap::Changes Heap::changes(ColumnId column, const Logs& before, const Logs& now) const {
  Changes all;
  std::map<Log, std::size_t> writes{{log_of(before, column), 0}};
  const auto visit = [&](this const auto& self, Log log) -> std::size_t {
    if (const auto known = writes.find(log); known != writes.end()) return known->second;
    if (log == Log{}) throw GiveUp{"a state does not follow from its predecessor"};
    const Change& change = changes_[log.index()];
    std::size_t most = self(change.before);
    if (const auto* join = std::get_if<Join>(&change.what)) {
      most = std::max(most, self(join->other));
    } else if (const auto* w = std::get_if<Write>(&change.what)) {
      const auto is_same = [&](const Cell& c) {
        return c.object == w->object && c.index == w->index;
      };
      if (std::ranges::none_of(all.cells, is_same))
        all.cells.push_back({column, w->object, w->index});
      all.values.push_back(w->value);
      ++most;
    } else {
      all.has_bulk = true;
    }
    return writes[log] = most;
  };
  all.most_on_path = visit(log_of(now, column));
  return all;
}

void Heap::join(Logs& logs, Term condition, const Logs& other) {
  for (const auto& [column, log] : other) logs.try_emplace(column);
  for (const auto& [column, log] : logs)
    if (const Log theirs = log_of(other, column); log != theirs)
      append(logs, column, Join{condition, theirs});
}

void Heap::forget(Logs& logs, ColumnId column, std::vector<Region> regions, Time loop,
                  Term is_inside) {
  const Column& of = (*this)[column];
  const Symbol now = t_.declare(of.is_reference ? any_reference(loop) : of.sort, loop);
  append(logs, column, Forgotten{std::move(regions), loop, is_inside, now});
}

Value Heap::choice(Term condition, Value a, Value b) {
  if (condition == kTrue) return a;
  if (condition == kFalse) return b;
  // Branches whose values do not fit each other are statements.
  if (a.term == kNoTerm || b.term == kNoTerm || t_[a.term].sort.is_bool != t_[b.term].sort.is_bool)
    return {};
  return {t_.choice(condition, a.term, b.term), objects_.joined(a.kinds, b.kinds)};
}

Term Heap::covers(const Region& region, Value object, Time loop) {
  const Term is_of_kind = objects_.is_among(object, region.objects.kinds);
  switch (region.extent) {
    case Region::Extent::one:
      return t_.both(is_of_kind, objects_.same_object(region.objects, object));
    case Region::Extent::older: return t_.both(is_of_kind, objects_.is_older(object.term, loop));
    case Region::Extent::born: return t_.both(is_of_kind, objects_.is_born(object.term, loop));
  }
  return kNoTerm;
}

Term Heap::holds(Relation relation, Term before, Term now, Time loop) {
  const bool is_bool = t_[now].sort.is_bool;
  switch (relation) {
    case Relation::same: return t_.equal(before, now);
    case Relation::rises: return is_bool ? t_.implies(before, now) : t_.at_most(before, now);
    case Relation::falls: return is_bool ? t_.implies(now, before) : t_.at_most(now, before);
    case Relation::stays_object: {
      const Term was_null = t_.equal(before, kZero);
      return t_.implies(t_.equal(now, kZero), was_null);
    }
    case Relation::old_or_newer: {
      const Term is_same = t_.equal(before, now), is_null = t_.equal(now, kZero);
      return t_.implies(objects_.is_older(now, loop), t_.either(is_same, is_null));
    }
    case Relation::is_true: return now;
    case Relation::is_false: return t_.no(now);
    case Relation::is_object: return t_.no(t_.equal(now, kZero));
  }
  return kNoTerm;
}

Value Heap::read(const Logs& logs, const Cell& cell) {
  return read(log_of(logs, cell.column), cell);
}

Value Heap::read(Log log, const Cell& cell) {
  const Read key{log, cell.column, cell.object.term, cell.object.kinds, cell.index, cell.declared};
  if (const auto known = reads_.find(key); known != reads_.end()) return known->second;
  const Meter::Step step(meter_);
  const Value value = t_[cell.object.term].op == Op::choice ? read_each_case(log, cell)
                                                            : read_through_writes(log, cell);
  reads_.emplace(key, value);
  return value;
}

/// A case that is null or of another kind is not the one that holds.
Value Heap::read_each_case(Log log, const Cell& cell) {
  const auto [condition, first, second] = t_[cell.object.term].operands;
  const auto of = [&](Term object) -> Value {
    if (objects_.is_among(object, cell.object.kinds) == kFalse) return {};
    return read(log, {cell.column, {object, cell.object.kinds}, cell.index, cell.declared});
  };
  const Value a = of(first), b = of(second);
  if (a.term != kNoTerm && b.term != kNoTerm) return choice(condition, a, b);
  return a.term != kNoTerm ? a : b.term != kNoTerm ? b : (*this)[cell.column].first;
}

Value Heap::read_through_writes(Log log, const Cell& cell) {
  std::vector<std::pair<Term, Value>> hits;
  for (; log != Log{} && (hits.empty() || hits.back().first != kTrue);
       log = changes_[log.index()].before) {
    const auto* w = std::get_if<Write>(&changes_[log.index()].what);
    if (w == nullptr) break;
    const Term is_object = objects_.same_object(w->object, cell.object);
    const Term hit =
        is_object == kFalse ? kFalse : t_.both(is_object, t_.equal(w->index, cell.index));
    if (hit == kFalse) continue;
    meter_.step();
    hits.emplace_back(hit, w->value);
  }
  Value value = !hits.empty() && hits.back().first == kTrue ? Value{} : read_change(log, cell);
  for (auto& hit : std::views::reverse(hits)) value = choice(hit.first, hit.second, value);
  return value;
}

/// Reads add no changes, so the reference stays valid.
Value Heap::read_change(Log log, const Cell& cell) {
  if (log == Log{}) return read_input(cell);
  const Change& change = changes_[log.index()];
  if (const auto* content = std::get_if<Cover>(&change.what)) {
    const auto [hit, value] = (*content)(cell);
    return hit == kTrue ? value : choice(hit, value, read(change.before, cell));
  }
  const Value before = read(change.before, cell);
  if (const auto* join = std::get_if<Join>(&change.what))
    return choice(join->condition, before, read(join->other, cell));
  return read_in_loop(std::get<Forgotten>(change.what), cell, before);
}

Value Heap::read_input(const Cell& cell) {
  const Column& column = (*this)[cell.column];
  const Kinds holders = objects_.only(cell.object.kinds, Source::input);
  const Term holder = cell.object.term;
  if (column.is_ghost || holders == Kinds{} || t_[holder].sort.range.high <= 0) return column.first;
  Value value{t_.apply(inputs_[cell.column.index()], {holder, cell.index})};
  if (column.is_reference)
    value = objects_.typed(value.term, column.inputs(holders),
                           column.is_indexed ? objects_.is_among(holder, holders) : kTrue);
  if (cell.declared.kinds) value.kinds = objects_.common(value.kinds, *cell.declared.kinds);
  if (column.on_input) column.on_input(holder, value.term);
  return choice(t_.at_most(kZero, holder), value, column.first);
}

/// The guesses speak of all objects and indices, and each read instantiates them.
Value Heap::read_in_loop(const Forgotten& forgotten, const Cell& cell, Value before) {
  Value now{t_.apply(forgotten.now, {cell.object.term, cell.index}), before.kinds};
  // The reader's kinds are true only on its own path, and a fact has to hold on all.
  const Term is_inside = t_.both(forgotten.is_inside, cell.declared.premise);
  const Term is_meant = t_.both(is_inside, objects_.is_among(cell.object.term, cell.object.kinds));
  Term is_forgotten = kFalse;
  for (const Region& region : forgotten.regions) {
    Term is_covered = covers(region, cell.object, forgotten.loop);
    if (region.index != kNoTerm)
      is_covered = t_.both(is_covered, t_.equal(region.index, cell.index));
    if (is_covered == kFalse) continue;
    is_forgotten = t_.either(is_forgotten, is_covered);
    now.kinds = objects_.joined(now.kinds, region.written);
    for (const Region::Guess& guess : region.guesses) {
      const Term claim = holds(guess.relation, before.term, now.term, forgotten.loop);
      t_.add_fact(now.term, {t_.implies(t_.both(is_meant, is_covered), claim), guess.active});
    }
  }
  if (is_forgotten == kFalse) return before;
  if ((*this)[cell.column].is_reference)
    objects_.typed(now.term, now.kinds, t_.both(is_meant, is_forgotten));
  return choice(is_forgotten, now, before);
}

}  // namespace heapsum::prover
