// SPDX-License-Identifier: Apache-2.0
#include "aliases/trace_orders.hpp"

namespace heapsum::solver::aliases {

void TraceOrders::catch_up() {
  while (levels_.size() > view_.tests.size() || !is_in_view()) pop();
  while (levels_.size() < view_.tests.size()) {
    const guard::TraceView::Test& test = view_.tests[levels_.size()];
    Level level{test.serial, orders_.mark(), undecided()};
    const std::optional<OrderClosure::Sides> sides = orders_.add(test.formula);
    if (!sides || !orders_.are_symbols(*sides)) level.undecided |= view_.symbols_of(test.formula);
    for (std::size_t n = level.before.nodes; n < orders_.size(); ++n)
      note_read(static_cast<OrderClosure::Node>(n));
    levels_.push_back(level);
  }
}

void TraceOrders::pop() {
  for (std::size_t n = levels_.back().before.nodes; n < orders_.size(); ++n)
    if (cells_[n].base != guard::kNullTerm) reads_[cells_[n].base] &= ~OrderClosure::only(n);
  orders_.undo(levels_.back().before);
  levels_.pop_back();
}

void TraceOrders::note_read(OrderClosure::Node n) {
  cells_[n] = {};
  const guard::NumberTerm t = orders_.term(n);
  const guard::Symbol* symbol = t.is_literal() ? nullptr : view_.symbol_at({true, t.node()});
  if (symbol == nullptr || symbol->form != guard::Symbol::Form::read) return;
  const guard::Place& at = symbol->place;
  // A select may be null, which makes its read conditional.
  if (at.base == guard::kNullTerm || view_.terms[at.base].form == guard::Term::Form::select) return;
  cells_[n] = {at.base, at.access->field, at.after};
  if (reads_.size() <= at.base) reads_.resize(at.base + std::size_t{1});
  reads_[at.base] |= OrderClosure::only(n);
}

bool TraceOrders::have_different_reads(guard::TermId s, guard::TermId t) const {
  for (OrderClosure::Set of_s = reads_[s]; of_s != 0; of_s &= of_s - 1)
    for (OrderClosure::Set of_t = reads_[t]; of_t != 0; of_t &= of_t - 1) {
      const OrderClosure::Node a = OrderClosure::first(of_s), b = OrderClosure::first(of_t);
      if (cells_[a].field == cells_[b].field && cells_[a].after == cells_[b].after &&
          orders_.must_differ(a, b))
        return true;
    }
  return false;
}

}  // namespace heapsum::solver::aliases
