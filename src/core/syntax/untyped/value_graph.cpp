// SPDX-License-Identifier: Apache-2.0
#include "value_graph.hpp"

#include <algorithm>
#include <bit>

namespace heapsum::syntax {

CellId ValueGraph::add(Cell cell) {
  nodes_.push_back({cell});
  return CellId(nodes_.size() - 1);
}

void ValueGraph::flow(CellId from, CellId to) {
  nodes_[from.index()].to.push_back(to);
  nodes_[to.index()].from.push_back(from);
  put(to, (*this)[from].values);
}

void ValueGraph::unify(CellId a, CellId b) {
  const CellId one = leader(a);
  const CellId other = leader(b);
  if (one == other) return;
  let_stand_for(std::max(one, other), std::min(one, other));
  flow(a, b);
  flow(b, a);
}

CellId ValueGraph::leader(CellId id) const {
  for (auto next = (*this)[id].stands_for; next; next = (*this)[id].stands_for) id = *next;
  return id;
}

void ValueGraph::put(CellId id, Values values) {
  Cell& cell = nodes_[id.index()].cell;
  if (cell.fixed) values.sorts &= Values::bit(*cell.fixed);
  if (!values.has(Sort::reference)) values.of.reset();
  values.sorts |= cell.values.sorts;
  if (cell.values.of)
    values.of =
        values.of ? common_class(*cell.values.of, *values.of, cell.declared.of) : cell.values.of;
  if (values == cell.values) return;
  cell.values = values;
  changed_.push_back(id);
}

ClassId ValueGraph::common_class(ClassId a, ClassId b, std::optional<ClassId> declared) const {
  const auto fits = [&](ClassId c) {
    return is_subclass(program_, a, c) && is_subclass(program_, b, c);
  };
  if (fits(a)) return a;
  if (fits(b)) return b;
  if (declared && program_[*declared].kind == Class::Kind::interface && fits(*declared))
    return *declared;
  for (const Class* c = &program_[a]; c->extends; c = &program_[c->extends->resolved])
    if (fits(c->extends->resolved)) return c->extends->resolved;
  return program_.object.value_or(a);
}

void ValueGraph::solve(const std::function<void(CellId)>& on_values) {
  while (!changed_.empty()) {
    const CellId id = changed_.back();
    changed_.pop_back();
    for (const CellId to : nodes_[id.index()].to) put(to, (*this)[id].values);
    on_values(id);
  }
  spread_uses();
}

void ValueGraph::spread_uses() {
  std::vector<CellId> pending;
  pending.reserve(nodes_.size());
  for (std::size_t i = 0; i < nodes_.size(); ++i) pending.emplace_back(i);
  while (!pending.empty()) {
    const Node& node = nodes_[pending.back().index()];
    pending.pop_back();
    const Uses more = node.cell.uses;
    for (const CellId from : node.from) {
      Uses& uses = nodes_[from.index()].cell.uses;
      const Uses all{uses.as_condition || more.as_condition, uses.as_object || more.as_object,
                     uses.as_value || more.as_value};
      if (all != uses) pending.push_back(from);
      uses = all;
    }
  }
}

/// Of several sorts, it is the one that the uses can tell from the others.
Sort ValueGraph::sort_of(CellId id) const {
  const Node& node = nodes_[leader(id).index()];
  const Cell& cell = node.cell;
  if (cell.fixed) return *cell.fixed;
  const auto first_of = [](Values values) {
    return static_cast<Sort>(values.sorts == 0 ? 0 : std::countr_zero(values.sorts));
  };
  if (std::has_single_bit(cell.values.sorts)) return first_of(cell.values);
  const Sort declared = first_of(cell.declared);
  if (cell.values.sorts == 0) return declared;
  if (cell.uses.as_object && cell.values.of) return Sort::reference;
  if (cell.uses.as_condition && cell.values.has(Sort::boolean)) return Sort::boolean;
  const bool is_operand = cell.declared.sorts == 0;
  if (is_operand && node.from.size() == 1) return sort_of(node.from[0]);
  const bool is_ignored = declared == Sort::unit && cell.uses == Uses{};
  return is_ignored || cell.values.has(declared) ? declared : first_of(cell.values);
}

}  // namespace heapsum::syntax
