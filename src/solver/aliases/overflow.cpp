// SPDX-License-Identifier: Apache-2.0
#include "aliases/overflow.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

bool Overflow::may_exceed_k(const Closure& c) {
  const guard::Place& newest = ws_.view.terms.back().place;
  const TermId base = c.find(newest.base);
  if (newest.access->step == 0 || base < ws_.view.signature.k) return false;
  deepest_.assign(base + 1, {});
  records_.clear();
  ws_.work += base;
  for (TermId t = 0; t <= base; ++t) {
    if (!c.is_representative(t)) continue;
    Deepest& own = deepest_[t];
    for (const Record& record : records_)
      if (!c.is_fresh(t) && record.depth > own.any &&
          ws_.kinds.overlap(c.nodes[t].kinds, record.kinds))
        own.any = record.depth;
    const guard::Place& place = ws_.view.terms[t].place;
    if (place.access == nullptr) continue;
    own.if_fresh = deepest_[c.find(place.base)].any + place.access->step;
    own.any = std::max(own.any, own.if_fresh);
    const KindSet kinds = ws_.kinds.meet(c.nodes[t].kinds, place.access->all.fresh);
    auto record = std::ranges::find(records_, kinds, &Record::kinds);
    if (record == records_.end()) record = records_.insert(record, {kinds, 0});
    record->depth = std::max(record->depth, own.if_fresh);
  }
  return deepest_[base].any >= ws_.view.signature.k;
}

Debt Overflow::of_depth(Closure& c) {
  Why why = 0;
  TermId t = ws_.view.terms.back().place.base;
  for (std::uint32_t need = ws_.view.signature.k; need > 0; ++ws_.work) {
    const TermId x = c.find(t, why);
    if (deepest_[x].any >= need && !c.is_fresh(x))
      return {.form = Debt::Form::deep, .term = x, .from = need, .why = why};
    if (deepest_[x].any >= need) why |= ws_.why[x].fresh;
    if (deepest_[x].if_fresh < need) {
      ws_.fail(why);
      return {Debt::Form::conflict};
    }
    if (const Debt debt = Debts(ws_, c).of_definition(x)) return debt;
    t = ws_.view.terms[x].place.base;
    need -= ws_.view.terms[x].place.access->step;
  }
  return {};
}

Debt Overflow::of_scope(const Closure& c, guard::Signature::Scope scope) {
  Debt first_open;
  Why why = 0;
  std::uint32_t possible = 0, certain = 0;
  for (TermId t = 0; t + 1 < c.nodes.size(); ++t, ++ws_.work) {
    const KindSet counted = ws_.kinds.inputs_of_class(c.nodes[t].kinds, scope.of);
    if (counted == kNoKind || !c.is_representative(t)) {
      why |= counted == kNoKind ? ws_.why[t].kinds : ws_.why[t].link;
      continue;
    }
    ++possible;
    if (c.is_fresh(t) && counted == c.nodes[t].kinds) {
      ++certain;
    } else if (!first_open) {
      first_open = c.is_fresh(t) ? debt_of_kinds(t, counted) : Debt{Debt::Form::deep, t};
    }
  }
  if (certain >= scope.most) return {};
  if (possible >= scope.most) return first_open;
  ws_.fail(why);
  return {Debt::Form::conflict};
}

}  // namespace heapsum::solver::aliases
