// SPDX-License-Identifier: Apache-2.0
#include "aliases/overflow.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

bool Overflow::may_exceed_k(const Closure& c, TermId term, std::uint32_t k) {
  const guard::Place& read = ws_.view.terms[term].place;
  const TermId base = c.find(read.base);
  if (read.access->step == 0 || ws_.view.of_term[base].deepest < k) return false;
  at_ = read.base;
  need_ = k;
  why_ = 0;
  deepest_.assign(base + 1, {});
  records_.clear();
  ws_.work += base;
  for (TermId t = 0; t <= base; ++t) {
    if (!c.is_representative(t)) continue;
    Deepest& own = deepest_[t];
    // As an alias it can be as deep as any earlier class with which it shares a kind.
    for (const Record& record : records_)
      if (!c.is_fresh(t) && record.depth > own.any && ws_.kinds.overlap(c[t].kinds, record.kinds))
        own.any = record.depth;
    const guard::Place& place = ws_.view.terms[t].place;
    if (place.access == nullptr) continue;
    own.if_fresh = deepest_[c.find(place.base)].any + place.access->step;
    own.any = std::max(own.any, own.if_fresh);
    const KindSet kinds = ws_.kinds.meet(c[t].kinds, place.access->all.fresh);
    auto record = std::ranges::find(records_, kinds, &Record::kinds);
    if (record == records_.end()) record = records_.insert(record, {kinds, 0});
    record->depth = std::max(record->depth, own.if_fresh);
  }
  return deepest_[base].any >= k;
}

Split Overflow::of_depth(Closure& c) {
  while (need_ > 0) {
    ++ws_.work;
    Why why = why_;
    const std::uint32_t need = need_;
    const TermId x = c.find(at_, why);
    if (deepest_[x].any >= need && !c.is_fresh(x))
      return {.kind = Split::Kind::depth, .term = x, .from = need, .why = why};
    if (deepest_[x].any >= need) why |= ws_.why[x].fresh;
    if (deepest_[x].if_fresh < need) {
      ws_.fail(why);
      return {Split::Kind::conflict};
    }
    if (const Split split = Splits(ws_, c).of_definition(x)) return split;
    ws_.set(at_, ws_.view.terms[x].place.base);
    ws_.set(need_, need - ws_.view.terms[x].place.access->step);
    ws_.set(why_, why);
  }
  return {};
}

Split Overflow::of_scope(const Closure& c, guard::Signature::Scope scope, TermId end) {
  Split first_open;
  Why why = 0;
  std::uint32_t possible = 0, certain = 0;
  for (TermId t = 0; t < end; ++t, ++ws_.work) {
    const KindSet counted = ws_.kinds.inputs_of_class(c[t].kinds, scope.of);
    if (counted == kNoKind || !c.is_representative(t)) {
      why |= counted == kNoKind ? ws_.why[t].kinds : ws_.why[t].link;
      continue;
    }
    ++possible;
    if (c.is_fresh(t) && counted == c[t].kinds) {
      ++certain;
    } else if (!first_open) {
      first_open = c.is_fresh(t) ? split_on_kinds(t, counted) : Split{Split::Kind::depth, t};
    }
  }
  if (certain >= scope.most) return {};
  if (possible >= scope.most) return first_open;
  ws_.fail(why);
  return {Split::Kind::conflict};
}

}  // namespace heapsum::solver::aliases
