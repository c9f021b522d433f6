// SPDX-License-Identifier: Apache-2.0
#include "aliases/closure.hpp"

#include <algorithm>
#include <bit>

namespace heapsum::solver::aliases {

void Workspace::undo(const Checkpoint& to) {
  for (; narrow_.size() > to.narrow; narrow_.pop_back())
    *narrow_.back().first = narrow_.back().second;
  for (; wide_.size() > to.wide; wide_.pop_back()) *wide_.back().first = wide_.back().second;
  is_trailed_ = to.was_trailed;
}

Closure::Closure(const Closure& other)
    : followed(other.followed),
      bounded(other.bounded),
      checked(other.checked),
      settled(other.settled),
      ws_(other.ws_),
      count_(other.count_),
      words_(other.words_),
      changes_(other.changes_) {
  constexpr std::size_t kSpareTerms = 4;
  const std::size_t room = ws_.view.terms.size() + kSpareTerms;
  nodes.reserve(room);
  nodes = other.nodes;
  bits_.reserve(2 * words_ * room);
  bits_ = other.bits_;
  ++*count_;
  ws_.work += 10 + nodes.size() / 2;
}

bool Closure::catch_up() {
  using enum guard::TraceView::Change::Form;
  make_room();
  bool holds = true;
  while (holds && !is_current()) {
    const auto& [form, f] = ws_.view.changes[changes_++];
    ws_.work += 2;
    switch (form) {
      case term: holds = add_term(f.a); break;
      case mark:
        bits_[has(find(f.a)) + ws_.view.marks[f.a] / 64] |= std::uint64_t{1}
                                                            << ws_.view.marks[f.a] % 64;
        break;
      case fact: holds = assume(f, 0); break;
    }
  }
  return holds;
}

void Closure::make_room() {
  const std::size_t terms = ws_.view.terms.size(), words = (ws_.view.marked.size() + 63) / 64;
  if (ws_.why.size() < terms) ws_.why.resize(terms);
  if (words > words_) {
    std::vector<std::uint64_t> wider(2 * words * terms);
    for (std::size_t row = 0; row < 2 * nodes.size(); ++row)
      std::copy_n(bits_.data() + row * words_, words_, wider.data() + row * words);
    bits_.swap(wider);
    words_ = words;
  }
  bits_.resize(2 * words_ * terms);
}

bool Closure::add_term(TermId t) {
  const Term& term = ws_.view.terms[t];
  Node& node = nodes.emplace_back(Node{t, term.kinds, kResolved});
  switch (term.form) {
    case Term::Form::object: node.flags = kFresh; return true;
    case Term::Form::select: break;
    case Term::Form::parameter: node.position = kInitial; break;
    case Term::Form::read: node.position = term.place.after; break;
  }
  if (term.kinds == kNoKind) return ws_.fail(0);
  return (term.kinds != kOnlyNull || merge(t, kNullTerm, 0)) && (!is_open_read(t) || advance(t));
}

bool Closure::are_apart(TermId x, TermId y, Why& why) const {
  ++ws_.work;
  for (std::size_t w = 0; w < words_; ++w) {
    const std::uint64_t in_x = bits_[has(x) + w] & bits_[lacks(y) + w],
                        in_y = bits_[has(y) + w] & bits_[lacks(x) + w];
    if ((in_x | in_y) == 0) continue;
    find(ws_.view
             .marked[64 * w + static_cast<std::size_t>(std::countr_zero(in_x != 0 ? in_x : in_y))],
         why);
    why |= ws_.why[in_x != 0 ? y : x].apart;
    return true;
  }
  if (!ws_.kinds.overlap(nodes[x].kinds, nodes[y].kinds)) {
    why |= ws_.why[x].kinds | ws_.why[y].kinds;
    return true;
  }
  if (!is_fresh(std::max(x, y))) return false;
  why |= ws_.why[std::max(x, y)].fresh;
  return true;
}

WriteId Closure::next_hit(TermId x, WriteId w, WriteId last, Why& why) const {
  for (; w > last; w = ws_.view.before(w)) {
    Why passed = 0;
    const TermId y = find(ws_.view.write(w).place.base, passed);
    if (x == y || !are_apart(x, y, passed)) return w;
    why |= passed;
  }
  return last;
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

bool Closure::propagate() {
  while (!ws_.pending.empty()) {
    auto [a, b, why] = ws_.pending.back();
    ws_.pending.pop_back();
    const TermId x = find(a, why), y = find(b, why);
    if (x != y && !unite(std::min(x, y), std::max(x, y), why)) return false;
  }
  return true;
}

bool Closure::unite(TermId x, TermId y, Why why) {
  if (are_apart(x, y, why)) return ws_.fail(why);
  ws_.work += 4;
  ws_.set(nodes[y].parent, x);
  ws_.add(ws_.why[y].link, why);
  for (std::size_t w = 0; w < words_; ++w) {
    ws_.add(bits_[has(x) + w], bits_[has(y) + w]);
    if ((bits_[lacks(y) + w] & ~bits_[lacks(x) + w]) == 0) continue;
    ws_.add(bits_[lacks(x) + w], bits_[lacks(y) + w]);
    ws_.add(ws_.why[x].apart, why | ws_.why[y].apart);
  }
  if ((nodes[x].flags & nodes[y].flags & kHoldsNumbers) != 0) ws_.set(checked, kAbsent);
  ws_.set(nodes[x].flags, nodes[x].flags | nodes[y].flags);
  ws_.set(followed, std::min(followed, y));
  ws_.set(bounded, std::min(bounded, y));
  if (!restrict(x, nodes[y].kinds, why | ws_.why[y].kinds)) return false;
  for (TermId read = nodes[y].first_read; read != kNullTerm;)
    add_initial(std::exchange(read, TermId{nodes[read].next_read}));
  return ws_.view.restricted.empty() || exclude(x, y, why);
}

/// An exclusive field shares only null with any other field.
bool Closure::exclude(TermId earlier, TermId later, Why why) {
  const Term &first = ws_.view.terms[earlier], &second = ws_.view.terms[later];
  if (nodes[later].position != kInitial || !second.place.access->is_exclusive ||
      (nodes[earlier].position != kInitial && first.form != Term::Form::object))
    return true;
  why |= ws_.why[earlier].position | ws_.why[later].position;
  if (first.form != Term::Form::read || first.place.access->field != second.place.access->field)
    return restrict(earlier, kOnlyNull, why);
  if (!ws_.kinds.overlap(nodes[earlier].kinds, kOnlyNull))
    ws_.pending.push_back({first.place.base, second.place.base, why | ws_.why[earlier].kinds});
  return true;
}

bool Closure::restrict(TermId t, KindSet kinds, Why why) {
  const TermId x = find(t, why);
  kinds = ws_.kinds.meet(nodes[x].kinds, kinds);
  if (kinds == nodes[x].kinds) return true;
  if (kinds == kNoKind) return ws_.fail(why | ws_.why[x].kinds);
  ws_.set(nodes[x].kinds, kinds);
  ws_.add(ws_.why[x].kinds, why);
  ws_.set(bounded, std::min(bounded, x));
  if (kinds == kOnlyNull) ws_.pending.push_back({x, kNullTerm, ws_.why[x].kinds});
  return true;
}

/// Congruence: initial reads of one field of one object are equal.
void Closure::add_initial(TermId read) {
  const guard::Place& place = ws_.view.terms[read].place;
  Why why = ws_.why[read].position;
  Node& holder = nodes[find(place.base, why)];
  for (TermId other = holder.first_read; other != kNullTerm; other = nodes[other].next_read) {
    const guard::Place& known = ws_.view.terms[other].place;
    if (known.access->field != place.access->field) continue;
    find(known.base, why);
    ws_.pending.push_back({other, read, why | ws_.why[other].position});
    return;
  }
  ws_.set(nodes[read].next_read, holder.first_read);
  ws_.set(holder.first_read, read);
}

bool Closure::separate(TermId a, TermId b, Why why) {
  if (b == kNullTerm) return narrow(a, ws_.kinds.minus(ws_.view.terms[a].kinds, kOnlyNull), why);
  HS_DCHECK(ws_.view.marks[b] != kAbsent);
  const TermId x = find(a, why);
  const std::size_t word = ws_.view.marks[b] / 64;
  const std::uint64_t bit = std::uint64_t{1} << ws_.view.marks[b] % 64;
  if ((bits_[has(x) + word] & bit) != 0) {
    find(b, why);
    return ws_.fail(why);
  }
  if ((bits_[lacks(x) + word] & bit) != 0) return true;
  ws_.add(bits_[lacks(x) + word], bit);
  ws_.add(ws_.why[x].apart, why);
  return true;
}

bool Closure::make_fresh(TermId t, Why why) {
  if (!is_representative(t)) return ws_.fail(why | ws_.why[t].link);
  if (is_fresh(t)) return true;
  const guard::Access* access = ws_.view.terms[t].place.access;
  if (access == nullptr) return ws_.fail(why);  // a select equals one of its cases
  ws_.set(nodes[t].flags, nodes[t].flags | kFresh);
  ws_.add(ws_.why[t].fresh, why);
  return restrict(t, access->all.fresh, why);
}

bool Closure::advance(TermId read) {
  const Term& term = ws_.view.terms[read];
  Why why = ws_.why[read].position;
  const TermId x = find(term.place.base, why);
  if (x == kNullTerm) return resolve(read, kNullTerm, why);
  if (ws_.view.terms[term.place.base].form == Term::Form::select) {
    if (ws_.kinds.overlap(nodes[x].kinds, kOnlyNull)) return true;
    why |= ws_.why[x].kinds;
  }
  const WriteId last = ws_.view.terms[term.earlier].place.after;
  const WriteId hit = next_hit(x, nodes[read].position, last, why);
  if (Why same = why; hit != last && find(ws_.view.write(hit).place.base, same) == x)
    return resolve(read, std::get<TermId>(ws_.view.write(hit).value), same);
  if (hit == last && term.earlier != kNullTerm) return resolve(read, term.earlier, why);
  ws_.set(nodes[read].position, hit == last ? kInitial : hit);
  ws_.add(ws_.why[read].position, why);
  if (hit != last) return true;
  add_initial(read);
  return narrow(read, term.place.access->all.admitted, why);
}

bool Closure::resolve(TermId read, TermId value, Why why) {
  ws_.set(nodes[read].position, kResolved);
  return merge(read, value, why);
}

bool Closure::choose(TermId select, std::uint32_t one, Why why) {
  ws_.set(nodes[select].position, one);
  ws_.add(ws_.why[select].position, why);
  ws_.set(checked, kAbsent);
  return merge(select, (*ws_.view.terms[select].cases)[one].value, why);
}

}  // namespace heapsum::solver::aliases
