// SPDX-License-Identifier: Apache-2.0
// Refutes doubts by instances of the quantifiers that their paths have passed (clauses.hpp).
#include <utility>

#include "engine.hpp"

namespace heapsum::induction {

namespace {

constexpr int kMostPasses =
    2;  // each also takes the indices that the instances before it have read
constexpr std::size_t kMostInstances = 600, kMostSums = 8;

bool is_sum(const Quantified& q) { return std::holds_alternative<NumberTerm>(q.value); }

void add_written(const Heap& heap, std::set<NumberTerm>& into) {
  for (const auto& [name, cells] : heap)
    for (const Content& c : cells->written)
      if (name.kind == CellName::Kind::element) into.insert(c.index);
}

std::set<NumberTerm> indices_of(const Instances& known) {
  std::set<NumberTerm> all = known.indices;
  for (const auto& [cells, contents] : known.reads)
    for (const Content& c : *contents)
      if (cells.first.kind == CellName::Kind::element) all.insert(c.index);
  return all;
}

}  // namespace

bool Engine::loses_instance() {
  if (instances_ != nullptr) instances_->is_lost = true;
  return instances_ != nullptr;
}

/// "Within the range, the function returns this value at the index."
std::optional<Formula> Engine::instance(const Quantified& q, syntax::MethodId m, NumberTerm index,
                                        const Value& value) {
  const Formula within =
      terms_.both(terms_.less_equal(q.first, index), terms_.less_equal(index, q.last));
  if (within.is_false()) return {};
  State s;
  s.heap = q.heap;
  instances_->is_lost = false;
  Formula returns = guard::no();
  for (const Outcome& end : activation(std::move(s), q.at, m, {NumberTerm{}, q.function, index})) {
    const auto* found = std::get_if<Value>(&end.how);
    if (found == nullptr) continue;
    Formula way = is_sum(q) ? terms_.equal(number(*found), number(value))
                            : terms_.iff(truth(*found), truth(value));
    for (const Formula decided : end.state.path.conjuncts()) way = terms_.both(way, decided);
    returns = terms_.either(returns, way);
  }
  if (instances_->is_lost || why_not_) return {};
  return terms_.implies(terms_.both(q.guard, within), returns);
}

void Engine::instantiate(const std::set<NumberTerm>& indices) {
  Instances& known = *instances_;
  for (std::size_t i = 0; i < known.quantified.size(); ++i) {
    const std::shared_ptr<const Quantified> q = known.quantified[i];
    for (const NumberTerm index : indices)
      if (!is_sum(*q) && known.done.size() < kMostInstances && known.done.emplace(i, index).second)
        if (const auto fact = instance(*q, *facts_.primitives.test_at, index, q->value))
          known.facts.push_back(*fact);
  }
}

NumberTerm Engine::summand(const Quantified& q, NumberTerm index) {
  const Value value = objects_.unknown_of({.kind = syntax::Type::Kind::long_integer}, false);
  if (const auto fact = instance(q, *facts_.primitives.value_at, index, value))
    instances_->facts.push_back(*fact);
  return number(value);
}

/// Where b has the summands of a, and at most one more. `index` is one at which they differ, if there is one.
void Engine::relate_sums(const Quantified& a, const Quantified& b) {
  const NumberTerm index =
      number(objects_.unknown_of({.kind = syntax::Type::Kind::integer}, false));
  const NumberTerm of_a = summand(a, index), of_b = summand(b, index);
  const Formula agree = terms_.implies(
      terms_.both(terms_.less_equal(a.first, index), terms_.less_equal(index, a.last)),
      terms_.equal(of_a, of_b));
  const auto follows = [&](NumberTerm x, NumberTerm next) {
    return terms_.both(terms_.both(terms_.less(x, next), terms_.less_equal(b.first, b.last)),
                       terms_.equal(next, terms_.add(x, NumberTerm::literal(1))));
  };
  const auto add = [&](Formula firsts, Formula lasts, NumberTerm sum) {
    instances_->facts.push_back(terms_.implies(terms_.both(agree, terms_.both(firsts, lasts)),
                                               terms_.equal(number(b.value), sum)));
  };
  const Formula same_first = terms_.equal(a.first, b.first),
                same_last = terms_.equal(a.last, b.last);
  add(same_first, same_last, number(a.value));
  if (const Formula longer = follows(a.last, b.last); !longer.is_false())
    add(same_first, longer, terms_.add(number(a.value), summand(b, b.last)));
  if (const Formula longer = follows(b.first, a.first); !longer.is_false())
    add(longer, same_last, terms_.add(number(a.value), summand(b, b.first)));
}

bool Engine::is_refuted(const State& s, Formula frames) {
  if (!decisions_.may_hold(s, frames)) return true;
  Instances known{s.reads, s.quantified, {s.witnesses.begin(), s.witnesses.end()}};
  add_written(s.heap, known.indices);
  std::vector<const Quantified*> sums;
  for (const auto& q : s.quantified) {
    if (!is_sum(*q) || sums.size() == kMostSums) continue;
    sums.push_back(q.get());
    known.facts.push_back(
        terms_.implies(terms_.less(q->last, q->first),
                       terms_.equal(number(q->value), guard::literal_like(number(q->value), 0))));
  }
  for (int pass = 0; pass < kMostPasses && !s.quantified.empty(); ++pass) {
    const std::size_t before = known.facts.size();
    instances_ = &known;
    decisions_.collect_into(&known.facts);
    store_.share(&known.reads);
    for (const Quantified* a : sums)
      for (const Quantified* b : sums)
        if (pass == 0 && a != b) relate_sums(*a, *b);
    instantiate(indices_of(known));
    instances_ = nullptr;
    decisions_.collect_into(nullptr);
    store_.share(nullptr);
    if (!spend() || (pass > 0 && known.facts.size() == before)) break;
    Formula all = frames;
    for (const Formula fact : known.facts) all = terms_.both(all, fact);
    for (const Formula fact : store_.agreement(known.reads)) all = terms_.both(all, fact);
    if (!decisions_.may_hold(s, all)) return true;
  }
  return false;
}

/// An evaluation that has dropped a candidate invariant is repeated, so its doubts do not matter.
void Engine::settle_doubts() {
  if (why_not_ || facts_.invariants.has_changed()) return;
  const Formula frames = kept_frames();
  for (const auto& [failure, state] : std::exchange(doubts_, {}))
    if (!open_.contains(failure) && !is_refuted(state, frames)) open_.insert(failure);
}

}  // namespace heapsum::induction
