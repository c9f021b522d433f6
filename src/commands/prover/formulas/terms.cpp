// SPDX-License-Identifier: Apache-2.0
#include "terms.hpp"

#include <algorithm>
#include <unordered_set>
#include <utility>

#include "meter.hpp"

namespace heapsum::prover {

namespace {

Wide floor_of(Wide a, Wide b) { return a / b - (a % b < 0 ? 1 : 0); }

Sort numbers(Wide a, Wide b) { return {false, {std::min(a, b), std::max(a, b)}}; }

std::uint64_t hash_of(const Shape& shape) {
  constexpr std::uint64_t kFactor = 0x9E3779B97F4A7C15U;
  std::uint64_t hash =
      static_cast<std::uint64_t>(shape.constant) * kFactor + static_cast<std::uint64_t>(shape.op);
  for (const Term t : shape.operands) hash = hash * kFactor + t.index();
  return hash * kFactor;
}

}  // namespace

Terms::Terms(Meter& meter) : meter_(meter), nodes_(1) {
  make({Op::truth, 0}, kBool);
  make({Op::truth, 1}, kBool);
  number(0);
}

Node Terms::operator[](Term t) const {
  if (t == kNoTerm) throw GiveUp{"an expression has no value"};
  return nodes_[t.index()];
}

bool Terms::is_constant(Term t) const {
  const Op op = (*this)[t].op;
  return op == Op::number || op == Op::object;
}

Term Terms::make(const Shape& shape, Sort sort, Time time) {
  const Term next(nodes_.size());
  const Term found(index_.find_or_add(hash_of(shape), next.value,
                                      [&](std::uint32_t n) { return shape == nodes_[n]; }));
  if (found != next) return found;
  sort.is_nonzero |= sort.range.low > 0 || sort.range.high < 0;
  for (const Term t : shape.operands) time = std::max(time, nodes_[t.index()].time);
  nodes_.push_back({shape, sort, time});
  meter_.step();
  return next;
}

Term Terms::number(Wide n) { return make({Op::number, n}, numbers(n, n)); }

Term Terms::object(Wide n, Time time) { return make({Op::object, n}, reference_in({n, n}), time); }

Symbol Terms::declare(Sort sort, Time time) {
  symbols_.emplace_back(sort, time);
  return Symbol(symbols_.size() - 1);
}

Term Terms::apply(Symbol f, std::array<Term, 3> arguments) {
  const auto [sort, time] = symbols_[f.index()];
  return make({Op::apply, f.value, arguments}, sort, time);
}

Term Terms::no(Term a) {
  const Node n = (*this)[a];
  if (n.op == Op::truth) return truth(a == kFalse);
  return n.op == Op::negation ? n.operands[0] : make({Op::negation, 0, {a}}, kBool);
}

Term Terms::both(Term a, Term b) {
  if (a > b) std::swap(a, b);
  const Node older = (*this)[a], newer = (*this)[b];
  if (older.op == Op::truth) return a == kTrue ? b : kFalse;
  if (newer.op == Op::negation && newer.operands[0] == a) return kFalse;
  return a == b ? a : make({Op::conjunction, 0, {a, b}}, kBool);
}

Term Terms::choice(Term condition, Term a, Term b) {
  if (condition == kTrue || a == b) return a;
  if (condition == kFalse) return b;
  if ((*this)[condition].op == Op::negation) return choice(no(condition), b, a);
  const Node x = (*this)[a], y = (*this)[b];
  if (x.op == Op::choice && x.operands[0] == condition) return choice(condition, x.operands[1], b);
  if (y.op == Op::choice && y.operands[0] == condition) return choice(condition, a, y.operands[2]);
  if (x.sort.is_bool) {
    if (a == kTrue) return either(condition, b);
    if (b == kTrue) return implies(condition, a);
    return either(both(condition, a), both(no(condition), b));
  }
  const Range range{std::min(x.sort.range.low, y.sort.range.low),
                    std::max(x.sort.range.high, y.sort.range.high)};
  return make({Op::choice, 0, {condition, a, b}},
              {false, range, x.sort.is_nonzero && y.sort.is_nonzero,
               x.sort.is_reference || y.sort.is_reference});
}

Term Terms::equal(Term a, Term b, int depth) {
  if ((*this)[a].sort.is_bool) return a == b ? kTrue : choice(a, b, no(b));
  if (is_constant(a) || (a > b && !is_constant(b))) std::swap(a, b);
  const Node x = (*this)[a], y = (*this)[b];
  const Offset left = offset_of(a), right = offset_of(b);
  if (left.rest == right.rest) return truth(left.constant == right.constant);
  if (x.sort.range.high < y.sort.range.low || y.sort.range.high < x.sort.range.low) return kFalse;
  if (b == kZero && x.sort.is_nonzero) return kFalse;
  if (depth > 0 && is_constant(b) && x.op == Op::choice &&
      (is_constant(x.operands[1]) || is_constant(x.operands[2]))) {
    const Term first = equal(x.operands[1], b, depth - 1);
    return choice(x.operands[0], first, equal(x.operands[2], b, depth - 1));
  }
  return make({Op::equal, 0, {a, b}}, kBool);
}

Term Terms::at_most(Term a, Term b) {
  const Range x = (*this)[a].sort.range, y = (*this)[b].sort.range;
  if (x.high <= y.low) return kTrue;
  if (x.low > y.high) return kFalse;
  const Offset left = offset_of(a), right = offset_of(b);
  if (left.rest == right.rest) return truth(left.constant <= right.constant);
  return make({Op::at_most, 0, {a, b}}, kBool);
}

Terms::Offset Terms::offset_of(Term a) const {
  const Node n = (*this)[a];
  if (is_constant(a)) return {kNoTerm, n.constant};
  if (n.op == Op::sum && is_constant(n.operands[1]))
    return {n.operands[0], (*this)[n.operands[1]].constant};
  return {a, 0};
}

Term Terms::plain_sum(Term a, Term b) {
  const Range x = (*this)[a].sort.range, y = (*this)[b].sort.range;
  return make({Op::sum, 0, {a, b}}, numbers(x.low + y.low, x.high + y.high));
}

Term Terms::sum(Term a, Term b) {
  const Offset x = offset_of(a), y = offset_of(b);
  const Wide constant = x.constant + y.constant;
  const auto [first, second] = std::minmax(x.rest, y.rest);
  if (second == kNoTerm) return number(constant);
  const Term rest = first == kNoTerm ? second : plain_sum(first, second);
  return constant == 0 ? rest : plain_sum(rest, number(constant));
}

Term Terms::minus(Term a, Term b) {
  const Offset x = offset_of(a), y = offset_of(b);
  return x.rest == y.rest ? number(x.constant - y.constant) : sum(a, times(b, -1));
}

Term Terms::times(Term a, Wide factor) {
  const Range range = (*this)[a].sort.range;
  if (factor == 0 || is_constant(a)) return number(range.low * factor);
  if (factor == 1) return a;
  return make({Op::product, factor, {a}}, numbers(range.low * factor, range.high * factor));
}

Term Terms::floor(Term a, Wide divisor) {
  const Range range = (*this)[a].sort.range;
  const Wide low = floor_of(range.low, divisor), high = floor_of(range.high, divisor);
  if (low == high) return number(low);
  return divisor == 1 ? a : make({Op::floor, divisor, {a}}, numbers(low, high));
}

Term Terms::wrapped(Term a, Range range) {
  const Range exact = (*this)[a].sort.range;
  const Wide span = range.high - range.low + 1;
  if (range.low <= exact.low && exact.high <= range.high) return a;
  if (is_constant(a) || exact.low < range.low - span || exact.high > range.high + span)
    return known_within(minus(a, times(floor(sum(a, number(-range.low)), span), span)), range);
  const Term is_not_low = at_most(number(range.low), a);
  const Term is_not_high = at_most(a, number(range.high));
  const Term raised = choice(is_not_low, a, sum(a, number(span)));
  return known_within(choice(is_not_high, raised, sum(a, number(-span))), range);
}

Term Terms::known_within(Term a, Range range) {
  Range& known = nodes_[a.index()].sort.range;
  known = {std::max(known.low, range.low), std::min(known.high, range.high)};
  return a;
}

int Terms::count_constants(Term t, int depth) const {
  const Node node = (*this)[t];
  if (node.op != Op::choice || depth == 0) return is_constant(t) ? 1 : 0;
  const int first = count_constants(node.operands[1], depth - 1);
  const int second = count_constants(node.operands[2], depth - 1);
  return first == 0 || second == 0 ? 0 : first + second;
}

Term Terms::where(Term condition, Term t) {
  if ((*this)[t].op != Op::choice) return t;
  const auto [own, first, second] = (*this)[t].operands;
  if (own == condition) return where(condition, first);
  if (own == no(condition)) return where(condition, second);
  const Term then = where(condition, first);
  return choice(own, then, where(condition, second));
}

std::vector<Term> Terms::cases_of(Term t, Time time) const {
  std::vector<Term> cases, waiting{t};
  std::unordered_set<Term> seen;
  while (!waiting.empty()) {
    const Term next = waiting.back();
    waiting.pop_back();
    if (!seen.insert(next).second) continue;
    if (const Node n = (*this)[next]; n.op == Op::choice && n.time >= time)
      waiting.insert(waiting.end(), {n.operands[1], n.operands[2]});
    else
      cases.push_back(next);
  }
  return cases;
}

void Terms::add_fact(Term about, Fact fact) {
  if (fact.formula == kTrue) return;
  std::vector<Fact>& known = facts_[about];
  const auto is_same = [&](const Fact& f) {
    return f.formula == fact.formula && f.guess == fact.guess;
  };
  if (std::ranges::none_of(known, is_same)) known.push_back(fact);
}

const std::vector<Fact>& Terms::facts_of(Term t) const {
  static const std::vector<Fact> kNone;
  const auto at = facts_.find(t);
  return at == facts_.end() ? kNone : at->second;
}

}  // namespace heapsum::prover
