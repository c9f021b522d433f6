// SPDX-License-Identifier: Apache-2.0
#include "aliases/splits.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

Split Splits::conflict(Why why) {
  ws_.fail(why);
  return {Split::Kind::conflict};
}

/// A select whose index is fixed takes its case without a split.
Split Splits::of_select(TermId t) {
  if (c_[t].position != kAbsent) return {};
  const TermId fixer = ws_.indices.fixer_of(c_, t);
  if (fixer == kNullTerm) {
    const TermId first = ws_.indices.most_promising(c_, t);
    return {Split::Kind::select, first, first};
  }
  const auto& cases = *view_.terms[t].cases;
  for (std::uint32_t one = 0; one < cases.size(); ++one)
    if (ws_.indices.truth_of(c_, fixer, cases[one].guard) == true)
      return c_.choose(t, one, ws_.why[fixer].position) ? Split{} : Split{Split::Kind::conflict};
  return {Split::Kind::select, t, t};
}

Split Splits::of_definition(TermId t) {
  const Term& term = view_.terms[t];
  if (term.form == Term::Form::select) return of_select(t);
  if (c_.is_open_read(t) && !c_.advance(t)) return {Split::Kind::conflict};
  if (!c_.is_open_read(t)) return {};
  // A select may be null, and then the read meets no write.
  if (const TermId base = term.place.base;
      view_.terms[base].form == Term::Form::select && c_[base].position == kAbsent) {
    const Split of_base = of_select(base);
    return of_base ? of_base : of_definition(t);
  }
  return {.kind = Split::Kind::read_over_write,
          .term = term.place.base,
          .cause = t,
          .from = c_[t].position,
          .last = view_.terms[term.earlier].place.after};
}

/// Depth:  fresh(t.f) ⇒ depth(t.f) = depth(t) + 1 ≤ k. If the chain of bases that leads to t is too long, one of its first k + 1
/// classes is an alias. The split is on the last of them that can be.
Split Splits::of_depth(TermId t) {
  std::uint32_t depth = 0;
  TermId x = c_.find(t);
  for (; view_.terms[x].place.access != nullptr; x = c_.find(view_.terms[x].place.base))
    depth += view_.terms[x].place.access->step;
  ws_.work += depth / 2;
  if (view_.terms[x].form == Term::Form::select) return of_select(x);
  if (depth <= view_.signature.k) return {};
  Why why = 0;
  for (x = c_.find(t); view_.terms[x].place.access != nullptr;) {
    const guard::Place& place = view_.terms[x].place;
    depth -= place.access->step;
    if (depth > view_.signature.k) {
      x = c_.find(place.base);
      continue;
    }
    if (!c_.is_fresh(x)) return {Split::Kind::alias, x, t};
    why |= ws_.why[x].fresh;
    x = c_.find(place.base, why);
  }
  return conflict(why);
}

Split Splits::followed() {
  TermId t = c_.followed;
  while (t < c_.size()) {
    ++ws_.work;
    const Term& term = view_.terms[t];
    const TermId base = c_.find(term.place.base);
    const bool is_too_deep = c_[base].depth > view_.signature.k;
    if (is_too_deep || c_.is_open_read(t) ||
        (term.form == Term::Form::select && c_[t].position == kAbsent)) {
      ws_.set(c_.followed, t);
      // One alias can decide all later reads, each by a walk over its log.
      if (ws_.work > end_) return {Split::Kind::out_of_work};
      if (const Split split = is_too_deep ? of_depth(base) : of_definition(t)) return split;
      t = c_.followed;  // a merge may have moved it back
      continue;
    }
    if (term.place.access != nullptr && c_.is_representative(t))
      c_.set_depth(t, c_[base].depth + term.place.access->step);
    ++t;
  }
  ws_.set(c_.followed, t);
  return {};
}

Split Splits::remaining(TermId end) {
  for (auto t = std::ranges::lower_bound(view_.restricted, c_.bounded); t != view_.restricted.end();
       ++t)
    if (const Split split = of_restriction(*t)) return split;
  for (TermId t = c_.bounded; t < end; ++t) {
    const guard::Access* access = view_.terms[t].place.access;
    if (access == nullptr || !c_.is_representative(t)) continue;
    // In the model the class would be a new object, which k and the field must admit.
    const bool is_too_deep = c_[t].depth > view_.signature.k;
    if (!is_too_deep && ws_.kinds.overlap(c_[t].kinds, access->all.fresh)) continue;
    ws_.set(c_.bounded, t);
    return is_too_deep ? of_depth(t) : Split{Split::Kind::alias, t};
  }
  ws_.set(c_.bounded, end);
  return of_scopes(end);
}

/// Completes Closure::exclude, which does not see that a term became initial, or ceased to admit null, after it was merged.
Split Splits::of_restriction(TermId t) {
  ++ws_.work;
  if (c_[t].position != Closure::kInitial) return {};
  const guard::Place& place = view_.terms[t].place;
  if (place.access->by_holder.size() > 1)
    if (const Split split = of_holder(t)) return split;
  Why why = ws_.why[t].position;
  const TermId x = c_.find(t, why);
  if (!place.access->is_exclusive || x == t || x == kNullTerm) return {};
  const Term& first = view_.terms[x];
  const bool is_same_field =
      first.form == Term::Form::read && first.place.access->field == place.access->field;
  if (is_same_field && c_.find(first.place.base) == c_.find(place.base)) return {};
  if (ws_.kinds.overlap(c_[x].kinds, kOnlyNull)) return split_on_kinds(x, kOnlyNull);
  why |= ws_.why[x].position | ws_.why[x].kinds;
  if (!is_same_field) return conflict(why);
  return {.kind = Split::Kind::implied,
          .fact = {Fact::Form::same, place.base, first.place.base},
          .why = why};
}

/// The kind of the holder decides what its field may hold.
Split Splits::of_holder(TermId t) {
  const guard::Place& place = view_.terms[t].place;
  Why why = ws_.why[t].position;
  const TermId holder = c_.find(place.base, why), x = c_.find(t);
  why |= ws_.why[holder].kinds;
  const KindSet holders = c_[holder].kinds;
  const auto targets = std::ranges::find_if(place.access->by_holder, [&](const auto& one) {
    return ws_.kinds.overlap(holders, one.holders);
  });
  if (targets == place.access->by_holder.end()) return conflict(why);
  if (ws_.kinds.minus(holders, targets->holders) != kNoKind)
    return split_on_kinds(holder, targets->holders);
  const KindSet kinds = c_[x].kinds, admitted = c_.is_fresh(t) ? targets->fresh : targets->admitted;
  if (ws_.kinds.minus(kinds, admitted) != kNoKind)
    return {.kind = Split::Kind::implied,
            .fact = {Fact::Form::among, t, admitted},
            .why = why | ws_.why[t].fresh};
  return x == t && !ws_.kinds.overlap(kinds, targets->fresh) ? Split{Split::Kind::alias, t}
                                                             : Split{};
}

Split Splits::of_scopes(TermId end) {
  for (const guard::Signature::Scope scope : view_.signature.scopes)
    if (const Split split = scope.most < end ? of_scope(scope, end) : Split{}) return split;
  return {};
}

/// Scope: at most `most` fresh terms are of the class. Of the first classes that exceed it, one is an alias or of another class.
Split Splits::of_scope(guard::Signature::Scope scope, TermId end) {
  Split last_open;
  Why why = 0;
  std::uint32_t count = 0;
  for (TermId t = 0; t < end; ++t, ++ws_.work) {
    if (!c_.is_representative(t)) continue;
    const KindSet counted = ws_.kinds.inputs_of_class(c_[t].kinds, scope.of);
    if (counted == kNoKind) continue;
    if (!c_.is_fresh(t)) {
      last_open = {Split::Kind::alias, t};
    } else if (counted != c_[t].kinds) {
      last_open = split_on_kinds(t, counted);
    }
    why |= ws_.why[t].fresh | ws_.why[t].kinds;
    if (++count > scope.most && view_.terms[t].form != Term::Form::object)
      return last_open ? last_open : conflict(why);
  }
  return {};
}

}  // namespace heapsum::solver::aliases
