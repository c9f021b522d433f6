// SPDX-License-Identifier: Apache-2.0
#include "aliases/indices.hpp"

#include <algorithm>

#include "aliases/closure.hpp"

namespace heapsum::solver::aliases {

std::optional<IndexGuard> index_guard(const guard::Terms& terms, Formula f) {
  const guard::FormulaNode n = terms.node(f);
  if (n.kind != guard::FormulaKind::equal || !n.left.is_literal() || n.left.is_float())
    return std::nullopt;
  return IndexGuard{n.right, n.left, f.negated()};
}

bool Indices::has_many() {
  // Of the selects of such an access, one is at a multiple of that number.
  for (std::size_t i = kFewSelects; i < view_.selects.size(); i += kFewSelects)
    if (const TermId first = first_with_index(view_.selects[i]);
        first != kNullTerm && first <= view_.selects[i - kFewSelects / 2])
      return true;
  return false;
}

TermId Indices::first_with_index(TermId select) {
  if (view_.selects.size() <= kFewSelects) return kNullTerm;
  if (entries_.size() <= select) entries_.resize(view_.terms.size());
  Entry& entry = entries_[select];
  const std::uint64_t serial = view_.tests[view_.of_term[select].tests_before].serial;
  if (entry.serial == serial) return entry.first;
  entry = {serial, kNullTerm};
  if (const std::optional<IndexGuard> own = first_guard(select))
    entry.first = *std::ranges::find_if(view_.selects, [&](TermId older) {
      const std::optional<IndexGuard> other = first_guard(older);
      return other && other->index == own->index;
    });
  return entry.first;
}

TermId Indices::fixer_of(const Closure& c, TermId select) {
  const TermId first = first_with_index(select);
  return first == kNullTerm ? kNullTerm : c[first].fixer;
}

std::optional<bool> Indices::truth_of(const Closure& c, TermId fixer, Formula guard) const {
  const std::optional<IndexGuard> own = index_guard(terms_, guard);
  if (!own) return std::nullopt;
  return own->under(*index_guard(terms_, (*view_.terms[fixer].cases)[c[fixer].position].guard));
}

TermId Indices::end_of_access(TermId t) {
  const auto first_at = [&](TermId u) {
    const Term& term = view_.terms[u];
    const TermId select = term.form == Term::Form::read ? term.place.base : u;
    return view_.terms[select].form == Term::Form::select ? first_with_index(select) : kNullTerm;
  };
  const TermId first = first_at(t);
  for (++t; first != kNullTerm && t < view_.term_count() && first_at(t) == first;) ++t;
  return t;
}

TermId Indices::most_promising(const Closure& c, TermId select) {
  if (!advice_ || first_with_index(select) == kNullTerm) return select;
  const guard::NumberTerm index = index_of(select);
  const std::int64_t value = evaluator_.value(index, advice_);
  for (auto t = std::ranges::lower_bound(view_.selects, select);
       t != view_.selects.end() && *t < c.size(); ++t) {
    const std::optional<IndexGuard> own = first_guard(*t);
    if (own && own->index == index && own->element.value() == value)
      return c[*t].position == kAbsent ? *t : select;
  }
  return select;
}

}  // namespace heapsum::solver::aliases
