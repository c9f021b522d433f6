// SPDX-License-Identifier: Apache-2.0
// The lemmas about reads that a closure applies without a split. t.f@w is the field f of t after the write w, and t.f is what the
// input holds.
#include <algorithm>

#include "aliases/closure.hpp"

namespace heapsum::solver::aliases {

WriteId Closure::next_hit(TermId x, WriteId w, WriteId last, Why& why) const {
  constexpr std::uint32_t kMissesBetweenShortcuts = 16;
  if (w <= last) return last;
  if (Why same = 0; w == missed_.from && w > last && find(missed_.term, same) == x) {
    why |= same | ws_.why[x].apart;
    w = missed_.hit;
  }
  const std::uint32_t mark = nodes_[x].has.common(nodes_[x].has);
  const MarkSet first = mark != kAbsent ? MarkSet::only(mark) : MarkSet();
  for (std::uint32_t misses = 0; w > last; w = ws_.view.before(w)) {
    Why passed = 0;
    const TermId y = find(ws_.view.base_of(w), passed);
    if (x == y) return w;
    // On a second visit to x, the bases since the first one have mostly been told from it. This loop is the hottest of all.
    if (first.intersects(nodes_[y].lacks)) {
      ++ws_.work;
      if (!ws_.is_trailed()) continue;
      find(ws_.view.marked[mark], why);
      why |= passed | ws_.why[y].apart;
      continue;
    }
    if (!are_apart(x, y, passed)) return w;
    why |= passed;
    if (misses++ % kMissesBetweenShortcuts == 1 && misses_all(x, w, why)) break;
  }
  return last;
}

/// Congruence backwards:   s.f ≠ t.f ⇒ s ≠ t
bool Closure::differ_in_content(TermId x, TermId y, Why& why) const {
  const auto differ = [&](TermId a, TermId b) {
    return a != b && (are_distinct(a, b) || are_apart(a, b, why) || ws_.orders.are_apart(a, b));
  };
  if (differ(x, y)) return true;
  for (TermId a = nodes_[x].first_read; a != kNullTerm; a = nodes_[a].next_read)
    for (TermId b = nodes_[y].first_read; b != kNullTerm; b = nodes_[b].next_read) {
      const guard::Place &of_a = ws_.view.terms[a].place, &of_b = ws_.view.terms[b].place;
      if (of_a.access->field != of_b.access->field) continue;
      Why links = ws_.why[a].position | ws_.why[b].position;
      if (!differ(find(a, links), find(b, links))) break;
      find(of_a.base, links);
      find(of_b.base, links);
      why |= links;
      return true;
    }
  return false;
}

/// The usual reasons why x differs from the bases of w and all writes before it, seen without a walk over the log.
bool Closure::misses_all(TermId x, WriteId w, Why& why) const {
  if (is_fresh(x) && ws_.view.of_write[w - 1].newest_base < x) {
    why |= ws_.why[x].fresh;
    return true;
  }
  if (nodes_[x].lacks.empty() || !nodes_[x].lacks.includes(ws_.bases(w))) return false;
  why |= ws_.why[x].apart;
  return true;
}

bool Closure::miss(TermId t, WriteId from, WriteId last, Why why) {
  if (from <= last) return true;
  if (last == kAtEntry) return lack(t, ws_.bases(from), why);
  for (WriteId w = from; w > last; w = ws_.view.before(w))
    if (const TermId base = ws_.view.base_of(w); base != kNullTerm && !separate(t, base, why))
      return false;
  return true;
}

bool Closure::miss_until(TermId t, WriteId from, WriteId hit, Why why) {
  constexpr WriteId kFewWrites = 16;
  if (hit == kAtEntry || from - hit < kFewWrites || !ws_.has_new_bases(from, hit))
    return miss(t, from, hit, why);
  ws_.set(missed_.term, t);
  ws_.set(missed_.from, from);
  ws_.set(missed_.hit, hit);
  ws_.work += 8;
  const MarkSet& all = ws_.bases(from);
  return lack(t, all.without(ws_.bases(hit)), why);
}

/// Read over write:   t = base(w) ⇒ t.f@w = value(w)      t ≠ base(w) ⇒ t.f@w = t.f@before(w)      null.f@w = null
bool Closure::advance(TermId read) {
  const Term& term = ws_.view.terms[read];
  Why why = ws_.why[read].position;
  const TermId x = find(term.place.base, why);
  if (x == kNullTerm) return resolve(read, kNullTerm, why);
  if (ws_.view.terms[term.place.base].form == Term::Form::select) {
    if (ws_.kinds.overlap(nodes_[x].kinds, kOnlyNull)) return true;
    why |= ws_.why[x].kinds;
  }
  // The writes up to an earlier read of the same cell were considered for that read.
  const WriteId last = ws_.view.terms[term.earlier].place.after;
  const WriteId hit = next_hit(x, nodes_[read].position, last, why);
  if (Why same = why; hit != last && find(ws_.view.base_of(hit), same) == x)
    return resolve(read, std::get<TermId>(ws_.view.write(hit).value), same);
  if (hit == last && term.earlier != kNullTerm) return resolve(read, term.earlier, why);
  if (const WriteId position = hit == last ? kInitial : hit; position != nodes_[read].position)
    ws_.set(nodes_.edit(read).position, position);
  ws_.add(ws_.why[read].position, why);
  if (hit != last) return true;
  // Only now do the restrictions of the field apply to it.
  if (!ws_.view.restricted.empty()) ws_.lower(bounded, read);
  add_initial(read);
  return narrow(read, term.place.access->all.admitted, why) && derive_freshness(read);
}

bool Closure::advance_to(TermId read, WriteId w, Why why) {
  ws_.set(nodes_.edit(read).position, w);
  ws_.add(ws_.why[read].position, why);
  return advance(read);
}

bool Closure::resolve(TermId read, TermId value, Why why) {
  ws_.set(nodes_.edit(read).position, kResolved);
  return merge(read, value, why);
}

/// Congruence:   s = t ⇒ s.f = t.f
void Closure::add_initial(TermId read) {
  const guard::Place& place = ws_.view.terms[read].place;
  Why why = ws_.why[read].position;
  const TermId holder = find(place.base, why);
  const TermId first = nodes_[holder].first_read;
  for (TermId other = first; other != kNullTerm; other = nodes_[other].next_read) {
    const guard::Place& known = ws_.view.terms[other].place;
    if (known.access->field != place.access->field) continue;
    find(known.base, why);
    ws_.pending.push_back({other, read, why | ws_.why[other].position});
    return;
  }
  if (nodes_[read].next_read != first) ws_.set(nodes_.edit(read).next_read, first);
  ws_.set(nodes_.edit(holder).first_read, read);
}

/// An exclusive field f holds no alias:   s.g = t.f ⇒ t.f = null ∨ (g is f ∧ s = t)
bool Closure::exclude(TermId earlier, TermId later, Why why) {
  const Term &first = ws_.view.terms[earlier], &second = ws_.view.terms[later];
  if (nodes_[later].position != kInitial || !second.place.access->is_exclusive ||
      (nodes_[earlier].position != kInitial && first.form != Term::Form::object))
    return true;
  why |= ws_.why[earlier].position | ws_.why[later].position;
  if (first.form != Term::Form::read || first.place.access->field != second.place.access->field)
    return restrict(earlier, kOnlyNull, why);
  if (!ws_.kinds.overlap(nodes_[earlier].kinds, kOnlyNull))
    ws_.pending.push_back({first.place.base, second.place.base, why | ws_.why[earlier].kinds});
  return true;
}

/// Returns null if the class has none.
TermId Closure::initial_read(TermId x, guard::FieldId field) const {
  TermId read = nodes_[x].first_read;
  while (read != kNullTerm && ws_.view.terms[read].place.access->field != field)
    read = nodes_[read].next_read;
  return read;
}

/// Back pointers:   x ≠ y or x.f ≠ y.f, for each earlier class y  ⇒  x equals no earlier term
/// An invariant that tests e.prev = before shows this of each node in turn. Without the note, each read behind a write to another
/// node would merge the two, and walk back to the head for the conflict.
void Closure::derive_distinctness(TermId read) {
  const Term& term = ws_.view.terms[read];
  if (term.form != Term::Form::read || nodes_[read].position != kInitial) return;
  const TermId x = find(term.place.base), value = find(read);
  if (is_fresh(x) || nodes_[x].is_distinct != 0) return;
  const auto differ = [&](TermId a, TermId b) {
    Why none = 0;
    return a != b && (are_distinct(a, b) || are_apart(a, b, none));
  };
  for (TermId y = x; y-- > 0;) {
    if (!is_representative(y) || differ(x, y)) continue;
    const TermId other = initial_read(y, term.place.access->field);
    if (other == kNullTerm || !differ(find(other), value)) return;
  }
  nodes_.edit(x).is_distinct = 1;
}

/// The converse of `exclude`: t.f is fresh if it is not null, and t differs from the base of each earlier read of f. Without
/// this, telling two nodes of a list apart would take a walk to its head.
bool Closure::derive_freshness(TermId t) {
  if (ws_.view.restricted.empty()) return true;
  const Term& term = ws_.view.terms[t];
  if (nodes_[t].position != kInitial || !term.place.access->is_exclusive || is_fresh(t) ||
      !is_representative(t) || ws_.kinds.overlap(nodes_[t].kinds, kOnlyNull))
    return true;
  Why why = ws_.why[t].position | ws_.why[t].kinds;
  if (term.form == Term::Form::parameter) return make_fresh(t, why);
  const TermId x = find(term.place.base, why);
  const auto& reads = ws_.view.log(term.place.access->field).reads;
  auto read = reads.begin();
  if (is_fresh(x)) {
    why |= ws_.why[x].fresh;
    read = std::ranges::partition_point(reads, [&](const auto& r) { return r.terms_before <= x; });
  }
  for (; read->terms_before < t; ++read)
    if (const TermId y = find(read->place.base, why); y == x || !are_apart(x, y, why)) return true;
  return make_fresh(t, why);
}

}  // namespace heapsum::solver::aliases
