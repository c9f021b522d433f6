// SPDX-License-Identifier: Apache-2.0
#include "aliases/excess_terms.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {
namespace {

std::uint64_t field_bit(guard::FieldId field) { return field < 64 ? std::uint64_t{1} << field : 0; }

}  // namespace

KindSet fresh_kinds(Workspace& ws, const Closure& c, TermId t,
                    std::optional<guard::Signature::Scope> scope) {
  const Term& term = ws.view.terms[t];
  if (term.place.access == nullptr || term.earlier != kNullTerm || !c.is_representative(t))
    return kNoKind;
  const KindSet fresh = ws.kinds.meet(c[t].kinds, term.place.access->all.fresh);
  return scope ? ws.kinds.inputs_of_class(fresh, scope->of) : fresh;
}

bool ExcessTerms::is_open(TermId y, guard::FieldId field) const {
  return holders_[y].depth != kAbsent && (holders_[y].read_fields & field_bit(field)) == 0;
}

ExcessTerms::OpenList& ExcessTerms::open_list(guard::FieldId field, KindSet kinds) {
  const auto found = std::ranges::find_if(
      lists_, [&](const OpenList& list) { return list.field == field && list.kinds == kinds; });
  return found != lists_.end() ? *found : lists_.emplace_back(OpenList{field, kinds});
}

ExcessTerms::Holder ExcessTerms::holder_at(const Closure& c, TermId t) {
  const Term& term = ws_.view.terms[t];
  if (term.form == Term::Form::object) return {.depth = 0, .plain_depth = 0};
  if (fresh_kinds(ws_, c, t) == kNoKind) return {};
  const guard::Access& access = *term.place.access;
  if (term.form == Term::Form::parameter) return {access.step, access.step};
  const TermId x = c.find(term.place.base);
  Holder own;
  if (is_open(x, access.field))
    own = {holders_[x].depth + access.step, holders_[x].plain_depth + access.step};
  if (c.is_fresh(x)) return own;
  OpenList& list = open_list(access.field, c[x].kinds);
  for (; list.end < x; ++list.end)
    if (is_open(list.end, access.field) && ws_.kinds.overlap(c[list.end].kinds, list.kinds))
      list.members.push_back(list.end);
  std::erase_if(list.members, [&](TermId y) { return !is_open(y, access.field); });
  for (const TermId y : list.members) {
    const std::uint32_t depth = holders_[y].depth + access.step;
    Why why = 0;
    if (y < x && (own.depth == kAbsent || depth > own.depth) && !c.differ_in_content(y, x, why))
      own.depth = depth;
  }
  return own;
}

std::vector<TermId> ExcessTerms::of(const Closure& c,
                                    std::optional<guard::Signature::Scope> scope) {
  const std::uint32_t k = ws_.view.signature.k;
  if (!scope && k == kAbsent) return {};
  holders_.assign(1, {});
  for (OpenList& list : lists_) {
    list.members.clear();
    list.end = 0;
  }
  std::vector<TermId> all;
  std::uint32_t in_scope = 0;
  for (TermId t = 1; t < c.size(); ++t) {
    const Holder own = holders_.emplace_back(holder_at(c, t));
    const Term& term = ws_.view.terms[t];
    if (term.form == Term::Form::read)
      holders_[c.find(term.place.base)].read_fields |= field_bit(term.place.access->field);
    if (own.depth == kAbsent) continue;
    const bool exceeds = scope ? ws_.kinds.inputs_of_class(c[t].kinds, scope->of) != kNoKind &&
                                     in_scope++ >= scope->most
                               : own.depth > k;
    if (exceeds && fresh_kinds(ws_, c, t, scope) != kNoKind) all.push_back(t);
  }
  std::ranges::stable_partition(all, [&](TermId t) { return holders_[t].plain_depth > k; });
  return all;
}

}  // namespace heapsum::solver::aliases
