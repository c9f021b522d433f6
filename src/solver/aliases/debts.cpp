// SPDX-License-Identifier: Apache-2.0
#include "aliases/debts.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

Debt Debts::conflict(Why why) {
  ws_.fail(why);
  return {Debt::Form::conflict};
}

Debt Debts::of_definition(TermId t) {
  const Term& term = view_.terms[t];
  if (term.form == Term::Form::select)
    return c_.nodes[t].position == kAbsent ? Debt{Debt::Form::select, t, t} : Debt{};
  if (c_.is_open_read(t) && !c_.advance(t)) return {Debt::Form::conflict};
  if (!c_.is_open_read(t)) return {};
  if (view_.terms[term.place.base].form == Term::Form::select)
    if (const Debt of_base = of_definition(term.place.base)) return of_base;
  return {.form = Debt::Form::read,
          .term = term.place.base,
          .cause = t,
          .from = c_.nodes[t].position,
          .last = view_.terms[term.earlier].place.after};
}

/// One of the first classes on the way to t must be an alias. The debt is that of the last one that may be.
Debt Debts::of_depth(TermId t) {
  std::uint32_t depth = 0;
  TermId x = c_.find(t);
  for (; view_.terms[x].place.access != nullptr; x = c_.find(view_.terms[x].place.base))
    depth += view_.terms[x].place.access->step;
  ws_.work += depth / 2;
  if (view_.terms[x].form == Term::Form::select) return of_definition(x);
  if (depth <= view_.signature.k) return {};
  Why why = 0;
  for (x = c_.find(t); view_.terms[x].place.access != nullptr;) {
    const guard::Place& place = view_.terms[x].place;
    depth -= place.access->step;
    if (depth > view_.signature.k) {
      x = c_.find(place.base);
      continue;
    }
    if (!c_.is_fresh(x)) return {Debt::Form::identity, x, t};
    why |= ws_.why[x].fresh;
    x = c_.find(place.base, why);
  }
  return conflict(why);
}

Debt Debts::followed() {
  TermId t = c_.followed;
  while (t < c_.nodes.size()) {
    ++ws_.work;
    const Term& term = view_.terms[t];
    const TermId base = c_.find(term.place.base);
    const bool is_too_deep = c_.nodes[base].depth > view_.signature.k;
    if (is_too_deep || c_.is_open_read(t) ||
        (term.form == Term::Form::select && c_.nodes[t].position == kAbsent)) {
      ws_.set(c_.followed, t);
      if (const Debt debt = is_too_deep ? of_depth(base) : of_definition(t)) return debt;
      t = c_.followed;  // a merge may have moved it back
      continue;
    }
    if (term.place.access != nullptr && c_.is_representative(t))
      ws_.set(c_.nodes[t].depth, c_.nodes[base].depth + term.place.access->step);
    ++t;
  }
  ws_.set(c_.followed, t);
  return {};
}

Debt Debts::remaining(TermId end) {
  for (const TermId t : view_.restricted)
    if (const Debt debt = of_restriction(t)) return debt;
  for (TermId t = c_.bounded; t < end; ++t) {
    const guard::Access* access = view_.terms[t].place.access;
    if (access == nullptr || !c_.is_representative(t)) continue;
    const bool is_too_deep = c_.nodes[t].depth > view_.signature.k;
    if (!is_too_deep && ws_.kinds.overlap(c_.nodes[t].kinds, access->all.fresh)) continue;
    ws_.set(c_.bounded, t);
    return is_too_deep ? of_depth(t) : Debt{Debt::Form::identity, t};
  }
  ws_.set(c_.bounded, end);
  return of_scopes(end);
}

Debt Debts::of_restriction(TermId t) {
  ++ws_.work;
  if (c_.nodes[t].position != Closure::kInitial) return {};
  const guard::Place& place = view_.terms[t].place;
  if (place.access->by_holder.size() > 1)
    if (const Debt debt = of_holder(t)) return debt;
  Why why = ws_.why[t].position;
  const TermId x = c_.find(t, why);
  if (!place.access->is_exclusive || x == t || x == kNullTerm) return {};
  const Term& first = view_.terms[x];
  const bool is_same_field =
      first.form == Term::Form::read && first.place.access->field == place.access->field;
  if (is_same_field && c_.find(first.place.base) == c_.find(place.base)) return {};
  if (ws_.kinds.overlap(c_.nodes[x].kinds, kOnlyNull)) return debt_of_kinds(x, kOnlyNull);
  why |= ws_.why[x].position | ws_.why[x].kinds;
  if (!is_same_field) return conflict(why);
  return {.form = Debt::Form::consequence,
          .fact = {Fact::Form::same, place.base, first.place.base},
          .why = why};
}

/// The kind of the holder decides what its field may hold.
Debt Debts::of_holder(TermId t) {
  const guard::Place& place = view_.terms[t].place;
  Why why = ws_.why[t].position;
  const TermId holder = c_.find(place.base, why), x = c_.find(t);
  why |= ws_.why[holder].kinds;
  const KindSet holders = c_.nodes[holder].kinds;
  const auto targets = std::ranges::find_if(place.access->by_holder, [&](const auto& one) {
    return ws_.kinds.overlap(holders, one.holders);
  });
  if (targets == place.access->by_holder.end()) return conflict(why);
  if (ws_.kinds.minus(holders, targets->holders) != kNoKind)
    return debt_of_kinds(holder, targets->holders);
  const KindSet kinds = c_.nodes[x].kinds,
                admitted = c_.is_fresh(t) ? targets->fresh : targets->admitted;
  if (ws_.kinds.minus(kinds, admitted) != kNoKind)
    return {.form = Debt::Form::consequence,
            .fact = {Fact::Form::among, t, admitted},
            .why = why | ws_.why[t].fresh};
  return x == t && !ws_.kinds.overlap(kinds, targets->fresh) ? Debt{Debt::Form::identity, t}
                                                             : Debt{};
}

Debt Debts::of_scopes(TermId end) {
  for (const guard::Signature::Scope scope : view_.signature.scopes)
    if (const Debt debt = scope.most < end ? of_scope(scope, end) : Debt{}) return debt;
  return {};
}

/// Of the first classes that exceed the scope, one must be an alias or an object of another class.
Debt Debts::of_scope(guard::Signature::Scope scope, TermId end) {
  Debt last_open;
  Why why = 0;
  std::uint32_t count = 0;
  for (TermId t = 0; t < end; ++t, ++ws_.work) {
    if (!c_.is_representative(t)) continue;
    const KindSet counted = ws_.kinds.inputs_of_class(c_.nodes[t].kinds, scope.of);
    if (counted == kNoKind) continue;
    if (!c_.is_fresh(t)) {
      last_open = {Debt::Form::identity, t};
    } else if (counted != c_.nodes[t].kinds) {
      last_open = debt_of_kinds(t, counted);
    }
    why |= ws_.why[t].fresh | ws_.why[t].kinds;
    if (++count > scope.most && view_.terms[t].form != Term::Form::object)
      return last_open ? last_open : conflict(why);
  }
  return {};
}

}  // namespace heapsum::solver::aliases
