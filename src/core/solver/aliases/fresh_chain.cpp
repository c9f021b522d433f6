// SPDX-License-Identifier: Apache-2.0
#include "aliases/fresh_chain.hpp"

#include <algorithm>
#include <vector>

namespace heapsum::solver::aliases {
namespace {

bool is_new_value(Workspace& ws, const Closure& c, TermId t) {
  const guard::TraceView::Log& log = ws.view.log(ws.view.terms[t].place.access->field);
  const auto differs = [&, x = c.find(t)](const guard::Content& value) {
    const TermId y = c.find(std::get<TermId>(value));
    Why why = 0;
    return y != x && c.are_apart(x, y, why);
  };
  return std::ranges::all_of(log.writes,
                             [&](WriteId w) {
                               return w > ws.view.terms[t].place.after ||
                                      differs(ws.view.write(w).value);
                             }) &&
         std::ranges::all_of(log.reads, [&](const auto& read) {
           return read.terms_before >= t || differs(read.value);
         });
}

/// Returns for each term the read by which all earlier terms of these kinds have been a base; kAbsent if some never was.
std::vector<TermId> all_followed_by(Workspace& ws, const Closure& c, guard::FieldId f,
                                    KindSet kinds) {
  std::vector<TermId> by(c.size(), kAbsent);
  for (const auto& read : ws.view.log(f).reads) {
    TermId& first = by[c.find(read.place.base)];
    first = std::min(first, read.terms_before);
  }
  TermId latest = 0;
  for (TermId y = 0; y < c.size(); ++y) {
    const TermId own = std::exchange(by[y], latest);
    if (c.is_representative(y) && ws.kinds.overlap(c[y].kinds, kinds))
      latest = std::max(latest, own);
  }
  ws.work += c.size();
  return by;
}

/// True if the base of the read cannot equal the older term y while the read is fresh.
bool excludes_base(Workspace& ws, const Closure& c, TermId read, TermId y, Why& why) {
  const guard::Place& place = ws.view.terms[read].place;
  const TermId x = c.find(place.base);
  why |= ws.why[y].link | ws.why[y].kinds;
  // The representative of y is older still, and answers for it.
  if (!c.is_representative(y) || !ws.kinds.overlap(c[y].kinds, c[x].kinds)) return true;
  for (TermId other = c[y].first_read; other != kNullTerm; other = c[other].next_read) {
    const guard::Place& known = ws.view.terms[other].place;
    if (other >= read || known.access->field != place.access->field) continue;
    c.find(known.base, why);
    why |= ws.why[other].position;
    return true;
  }
  return c.differ_in_content(y, x, why);
}

}  // namespace

FreshBases fresh_bases(Workspace& ws, const Closure& c, TermId t) {
  FreshBases found;
  if (c[t].depth <= ws.view.signature.k) return found;  // a stale depth only loses this shortcut
  for (std::uint32_t depth = 0; c[t].position == Closure::kInitial;) {
    const Term& term = ws.view.terms[t];
    found.why |= ws.why[t].position;
    depth += term.place.access->step;
    found.is_too_deep = depth > ws.view.signature.k;
    if (found.is_too_deep || term.form != Term::Form::read) break;
    const TermId x = c.find(term.place.base, found.why);
    found.why |= ws.why[x].fresh | ws.why[x].kinds;
    found.splits += c.is_fresh(x) ? 0U : 1U;
    ws.work += x / 4;
    for (TermId y = c.is_fresh(x) ? x : 0; y < x; ++y)
      if (!excludes_base(ws, c, t, y, found.why)) return found;
    t = x;
  }
  return found;
}

bool has_too_long_chain(Workspace& ws, const Closure& c, TermId t) {
  const std::vector<Term>& terms = ws.view.terms;
  if (terms[t].form != Term::Form::read || !is_new_value(ws, c, t)) return false;
  const guard::Access& link = *terms[t].place.access;
  const KindSet objects =
      ws.kinds.minus(ws.kinds.join(link.all.holders, link.all.admitted), kOnlyNull);
  const std::vector<TermId> followed = all_followed_by(ws, c, link.field, objects);
  std::uint32_t depth = 0;
  while (terms[t].form == Term::Form::read && terms[t].place.access->field == link.field) {
    const TermId base = c.find(terms[t].place.base);
    if (terms[base].place.access == nullptr || followed[base] >= t ||
        ws.kinds.minus(c[base].kinds, objects) != kNoKind)
      return false;
    depth += terms[base].place.access->step;
    if (depth > ws.view.signature.k) return true;
    t = base;
  }
  return false;
}

}  // namespace heapsum::solver::aliases
