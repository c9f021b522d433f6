// SPDX-License-Identifier: Apache-2.0
// The guesses of a closed form for the variables and the fixed cells.
#include <algorithm>
#include <ranges>

#include "closed_form.hpp"
#include "formulas/substitution.hpp"

namespace heapsum::prover {

namespace {

using PartForm = ClosedForm::Part::Form;

/// Returns the constant that some branch adds to the unknown.
std::optional<Wide> step_in(const Terms& t, Term next, Term unknown) {
  if (next == unknown) return 0;
  const Node node = t[next];
  const auto [a, b, c] = node.operands;
  if (node.op == Op::choice) {
    const std::optional<Wide> first = step_in(t, b, unknown);
    return first.value_or(0) != 0 ? first : step_in(t, c, unknown);
  }
  if (node.op != Op::sum) return {};
  // A remainder by a constant, or a wrap, takes a multiple of a quotient away.
  if (t[b].op == Op::product) return step_in(t, a, unknown);
  if (!t.is_constant(b) || is_wrap(t[b].constant)) return {};
  return step_in(t, a, unknown).transform([&](Wide step) { return step + t[b].constant; });
}

/// Returns the number at which a counter begins again with 0.
Term modulus_in(Positions& p, const Place& place, Time loop) {
  Terms& t = p.t;
  const auto is_fixed = [&](Term term) { return term != kNoTerm && t[term].time < loop; };
  const Node next = t[place.next];
  if (p.numbers.operation_of(next) != nullptr && is_fixed(next.operands[1]))
    return next.operands[1];
  if (next.op == Op::sum && t[next.operands[1]].op == Op::product)
    return t.number(-t[next.operands[1]].constant);
  if (next.op != Op::choice || !std::ranges::contains(next.operands, kZero)) return kNoTerm;
  const Node test = t[next.operands[0]];
  if (test.op != Op::equal && test.op != Op::at_most) return kNoTerm;
  auto [bound, tested, unused] = test.operands;
  if (!is_fixed(bound)) std::swap(bound, tested);
  const std::optional<Wide> ahead = step_in(t, tested, place.unknown);
  return is_fixed(bound) && ahead ? t.sum(bound, t.number(1 - *ahead)) : kNoTerm;
}

}  // namespace

ClosedForm::ClosedForm(const LoopUnderProof& loop, Positions& p) : loop_(loop), p_(p) {
  for (const Place& place : changing_places(loop, p)) parts_.emplace_back(place);
  for (Part& part : parts_) guess(part);
  guess_derived();
  guess_sweeps();
}

void ClosedForm::guess(Part& part) {
  const Place& place = part.place;
  if (!occurs_in(t_, place.unknown, place.next))
    part.form = PartForm::derived;
  else if (place.next == place.unknown || (!place.is_reference && place.sort.is_bool))
    part.form = PartForm::same;
  else if (!(place.is_reference ? guess_cursor(part) : guess_counter(part)))
    give_up(part);
}

bool ClosedForm::guess_counter(Part& part) {
  const Place& place = part.place;
  part.modulus = modulus_in(p_, place, loop_.time);
  part.step = part.modulus != kNoTerm ? 1 : step_in(t_, place.next, place.unknown).value_or(0);
  part.form = part.modulus != kNoTerm ? PartForm::ring_counter : PartForm::counter;
  return part.step != 0 && !is_wrap(part.step);
}

/// The next value is one or two links on, or else it depends on a link.
bool ClosedForm::guess_cursor(Part& part) {
  const Place& place = part.place;
  int best = 0;
  for (const ColumnId link : std::views::iota(0UZ, m_.heap.columns()) |
                                 std::views::transform([](std::size_t n) { return ColumnId(n); })) {
    if (const Column& c = m_.heap[link]; !c.is_reference || c.is_indexed || c.is_ghost) continue;
    const Term once = m_.heap.read(loop_.entry.logs, {link, {place.unknown, place.kinds}}).term;
    if (!occurs_in(t_, place.unknown, once)) continue;
    const Term twice = m_.heap.read(loop_.entry.logs, {link, {once, place.kinds}}).term;
    const bool is_read = std::ranges::any_of(t_.cases_of(once), [&](Term one) {
      return m_.heap.column_read_by(t_[one]) == link &&
             std::ranges::contains(t_.cases_of(place.next), one);
    });
    const int rank = place.next == once || place.next == twice ? 2 : is_read ? 1 : 0;
    if (rank <= best) continue;
    best = rank;
    part.link = link;
    part.step = place.next == twice && twice != once ? 2 : 1;
  }
  if (best == 0) return false;
  Link link{part.link};
  const auto is_used = [&](const Part& other) {
    return &other != &part && occurs_in(t_, other.place.unknown, place.next);
  };
  if (best == 1 && std::ranges::none_of(parts_, is_used))
    link.getter = [&t = t_, place](Term node) {
      return Substitution(t, {{place.unknown, node}})(place.next);
    };
  part.untried = courses_of(p_, loop_.entry.logs, link, {place.first.term, place.kinds});
  std::ranges::reverse(part.untried);
  part.form = PartForm::cursor;
  give_up(part);
  return true;
}

/// A part is derived from the previous values of others, unless those are derived from it.
void ClosedForm::guess_derived() {
  std::vector<Part*> waiting;
  for (Part& part : parts_)
    if (part.form == PartForm::derived) waiting.push_back(&part);
  while (!waiting.empty()) {
    const auto ready = std::ranges::find_if(waiting, [&](const Part* part) {
      return std::ranges::none_of(waiting, [&](const Part* other) {
        return occurs_in(t_, other->place.unknown, part->place.next);
      });
    });
    if (ready == waiting.end()) give_up(*waiting.back());
    waiting.erase(ready == waiting.end() ? ready - 1 : ready);
  }
}

/// A cursor takes its next course, if it has one.
void ClosedForm::give_up(Part& part) {
  if (!part.untried.empty()) {
    part.course = part.untried.back()();
    return part.untried.pop_back();
  }
  part.form = PartForm::free;
  part.course = {};
  part.symbol = t_.declare(t_[part.place.unknown].sort, loop_.time);
}

Term ClosedForm::value_at(const Part& part, Term iteration) const {
  const Place& place = part.place;
  const Term first = place.first.term;
  // The base of the induction checks this value, so only a form that is `first` at 0 by its definition may skip it.
  if (iteration == kZero && part.form != PartForm::cursor && part.form != PartForm::ring_counter)
    return first;
  const auto counted = [&] { return t_.sum(first, t_.times(iteration, part.step)); };
  switch (part.form) {
    case PartForm::same: return first;
    case PartForm::counter: return p_.lazily_wrapped(counted(), place.sort.range);
    case PartForm::ring_counter:
      return p_.lazily_wrapped(
          t_.choice(t_.less(counted(), part.modulus), counted(), t_.minus(counted(), part.modulus)),
          place.sort.range);
    case PartForm::cursor: return part.course.node_after(t_.times(iteration, part.step));
    case PartForm::free: return t_.apply(part.symbol, {iteration});
    case PartForm::derived: break;
  }
  Substitution::Pairs previous;
  for (const Part& other : parts_)
    if (occurs_in(t_, other.place.unknown, place.next))
      previous.emplace_back(other.place.unknown, value_at(other, t_.sum(iteration, t_.number(-1))));
  return t_.choice(t_.equal(iteration, kZero), first, Substitution(t_, previous)(place.next));
}

}  // namespace heapsum::prover
