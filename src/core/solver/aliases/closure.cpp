// SPDX-License-Identifier: Apache-2.0
// Equalities, disequalities and kinds. closure_reads.cpp has the rules for reads.
#include "aliases/closure.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

Closure::Closure(const Closure& other, const Account& account)
    : followed(other.followed),
      bounded(other.bounded),
      checked(other.checked),
      images(other.images, account),
      ws_(other.ws_),
      nodes_(other.nodes_, account),
      size_(other.size_),
      changes_(other.changes_),
      missed_(other.missed_) {
  ws_.work += 8;
}

bool Closure::catch_up(TermId end) {
  ws_.make_room();
  while (!is_current()) {
    const guard::TraceView::Change& change = ws_.view.changes[changes_];
    if (change.form == guard::TraceView::Change::Form::term && change.fact.a >= end) break;
    ++changes_;
    ws_.work += 2;
    if (!take_in(change)) return false;
  }
  return true;
}

bool Closure::take_in(const guard::TraceView::Change& change) {
  using Form = guard::TraceView::Change::Form;
  const TermId t = change.fact.a;
  switch (change.form) {
    case Form::term: return add_term(t);
    case Form::mark:
      ws_.add(nodes_.edit(find(t)).has, MarkSet::only(ws_.view.marks[t]));
      return true;
    case Form::fact:
      if (!assume(change.fact, 0)) return false;
      if (change.fact.form == Fact::Form::same) derive_distinctness(t);
      return true;
    case Form::miss: return miss_until(t, change.from, change.last, 0);
  }
  HS_CHECK(false);
}

bool Closure::add_term(TermId t) {
  const Term& term = ws_.view.terms[t];
  nodes_.reserve(++size_);
  Node& node = nodes_.edit(t) = {t, term.kinds, kResolved};
  switch (term.form) {
    case Term::Form::object: node.is_fresh = 1; return true;
    case Term::Form::select: break;
    case Term::Form::parameter: node.position = kInitial; break;
    case Term::Form::read: node.position = term.place.after; break;
  }
  if (term.kinds == kNoKind) return ws_.fail(0);
  if (term.kinds == kOnlyNull && !merge(t, kNullTerm, 0)) return false;
  return is_open_read(t) ? advance(t) : derive_freshness(t);
}

bool Closure::are_apart(TermId x, TermId y, Why& why) const {
  ++ws_.work;
  const Node &a = nodes_[x], &b = nodes_[y];
  // A disequality is stored on one side only, as a mark that the other side has.
  if (const std::uint32_t mark = a.has.common(b.lacks); mark != kAbsent) {
    find(ws_.view.marked[mark], why);
    why |= ws_.why[y].apart;
    return true;
  }
  if (const std::uint32_t mark = b.has.common(a.lacks); mark != kAbsent) {
    find(ws_.view.marked[mark], why);
    why |= ws_.why[x].apart;
    return true;
  }
  if (!ws_.kinds.overlap(a.kinds, b.kinds)) {
    why |= ws_.why[x].kinds | ws_.why[y].kinds;
    return true;
  }
  if ((x > y ? a : b).is_fresh == 0) return false;
  why |= ws_.why[std::max(x, y)].fresh;
  return true;
}

bool Closure::assume(Fact f, Why why) {
  switch (f.form) {
    case Fact::Form::same: return merge(f.a, f.b, why);
    case Fact::Form::apart:
      // A closure that catches up may not have the later mark yet.
      if (f.b != kNullTerm && ws_.view.marks[f.a] < ws_.view.marks[f.b]) std::swap(f.a, f.b);
      return separate(f.a, f.b, why);
    case Fact::Form::among: return narrow(f.a, f.b, why);
    case Fact::Form::is: return make_fresh(f.b, why) && merge(f.a, f.b, why);
  }
  HS_CHECK(false);
}

bool Closure::merge(TermId a, TermId b, Why why) {
  ws_.pending.push_back({a, b, why});
  return propagate();
}

/// Breadth first: congruence can run through a whole list in one direction, while the conflict is one step away in the other.
bool Closure::propagate() {
  for (std::size_t next = 0; next < ws_.pending.size();) {
    auto [a, b, why] = ws_.pending[next++];
    const TermId x = find(a, why), y = find(b, why);
    if (x != y && !unite(std::min(x, y), std::max(x, y), why)) return false;
  }
  ws_.pending.clear();
  return true;
}

/// The later class y joins x.
bool Closure::unite(TermId x, TermId y, Why why) {
  if (are_apart(x, y, why) || ws_.orders.are_apart(x, y)) return ws_.fail(why);
  ws_.work += 4;
  Node& later = nodes_.edit(y);
  ws_.set(later.parent, x);
  if (!ws_.is_trailed() && nodes_[x].has_members == 0) nodes_.edit(x).has_members = 1;
  ws_.add(ws_.why[y].link, why);
  if (!later.has.empty()) ws_.add(nodes_.edit(x).has, later.has);
  if (!nodes_[x].lacks.includes(later.lacks)) {
    ws_.add(nodes_.edit(x).lacks, later.lacks);
    ws_.add(ws_.why[x].apart, why | ws_.why[y].apart);
  }
  // A test from before y names its reads by earlier ones, which stay. But if it is open, it may profit from what y brings.
  note_merged(class_bit(x) | class_bit(y), y);
  note_narrowed(class_bit(x), x);
  ws_.lower(followed, y);
  ws_.lower(bounded, y);
  if (!restrict(x, later.kinds, why | ws_.why[y].kinds)) return false;
  for (TermId read = later.first_read; read != kNullTerm;)
    add_initial(std::exchange(read, TermId{nodes_[read].next_read}));
  return ws_.view.restricted.empty() || exclude(x, y, why);
}

bool Closure::restrict(TermId t, KindSet kinds, Why why) {
  const TermId x = find(t, why);
  kinds = ws_.kinds.meet(nodes_[x].kinds, kinds);
  if (kinds == nodes_[x].kinds) return true;
  if (kinds == kNoKind) return ws_.fail(why | ws_.why[x].kinds);
  ws_.set(nodes_.edit(x).kinds, kinds);
  ws_.add(ws_.why[x].kinds, why);
  ws_.lower(bounded, x);
  note_narrowed(class_bit(x), x);
  if (kinds == kOnlyNull) ws_.pending.push_back({x, kNullTerm, ws_.why[x].kinds});
  return derive_freshness(x);
}

bool Closure::separate(TermId a, TermId b, Why why) {
  if (b == kNullTerm) return narrow(a, ws_.kinds.minus(ws_.view.terms[a].kinds, kOnlyNull), why);
  HS_DCHECK(ws_.view.marks[b] != kAbsent);
  return lack(a, MarkSet::only(ws_.view.marks[b]), why);
}

bool Closure::lack(TermId t, const MarkSet& marks, Why why) {
  ++ws_.work;
  const TermId x = find(t, why);
  if (const std::uint32_t mark = nodes_[x].has.common(marks); mark != kAbsent) {
    find(ws_.view.marked[mark], why);
    return ws_.fail(why);
  }
  if (nodes_[x].lacks.includes(marks)) return true;
  ws_.add(nodes_.edit(x).lacks, marks);
  ws_.add(ws_.why[x].apart, why);
  note_narrowed(class_bit(x), x);
  return true;
}

bool Closure::make_fresh(TermId t, Why why) {
  if (!is_representative(t)) return ws_.fail(why | ws_.why[t].link);
  if (is_fresh(t)) return true;
  const guard::Access* access = ws_.view.terms[t].place.access;
  if (access == nullptr) return ws_.fail(why);  // a select equals one of its cases
  ws_.set(nodes_.edit(t).is_fresh, 1);
  ws_.add(ws_.why[t].fresh, why);
  // A field may admit fewer classes for a new object than for an alias.
  if (access->by_holder.size() > 1) ws_.lower(bounded, t);
  note_narrowed(class_bit(t), t);
  return restrict(t, access->all.fresh, why);
}

bool Closure::choose(TermId select, std::uint32_t one, Why why) {
  ws_.set(nodes_.edit(select).position, one);
  ws_.add(ws_.why[select].position, why);
  note_merged(class_bit(select), select);  // the image of its guard waits for this
  const auto& [when, value] = (*ws_.view.terms[select].cases)[one];
  if (const TermId first = ws_.indices.first_with_index(select);
      first != kNullTerm && nodes_[first].fixer == kNullTerm) {
    const std::optional<IndexGuard> own = index_guard(ws_.formulas, when);
    if (own && !own->is_negated && own->index == ws_.indices.index_of(first))
      ws_.set(nodes_.edit(first).fixer, select);
  }
  return merge(select, value, why);
}

void Closure::note_merged(ClassMask classes, TermId since) {
  const std::uint32_t first = ws_.view.of_term[since].tests_before;
  if (first >= checked.count) return;
  ws_.add(checked.merged, classes);
  ws_.lower(checked.merged_from, first);
}

void Closure::note_narrowed(ClassMask classes, TermId since) {
  const std::uint32_t first = ws_.view.of_term[since].tests_before;
  if (first >= checked.open_end) return;
  ws_.add(checked.narrowed, classes);
  ws_.lower(checked.narrowed_from, first);
}

}  // namespace heapsum::solver::aliases
