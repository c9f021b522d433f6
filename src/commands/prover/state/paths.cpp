// SPDX-License-Identifier: Apache-2.0
#include "paths.hpp"

#include <utility>

namespace heapsum::prover {

namespace {

constexpr int kRecentForDecisions = 300, kRecentForKinds = 40, kDepthOfClassTests = 6;

}  // namespace

Term Paths::reached(const State& s) const { return s.is_dead ? kFalse : (*this)[s.guard].all; }

Term Paths::decided(const State& s, Term formula) {
  const Term opposite = t_.no(formula);
  if (formula == kTrue || formula == kFalse) return formula;
  Guard g = s.guard;
  for (int n = 0; g != Guard{} && n < kRecentForDecisions; g = (*this)[g].before, ++n) {
    if ((*this)[g].last == formula) return kTrue;
    if ((*this)[g].last == opposite) return kFalse;
  }
  return formula;
}

void Paths::assume(State& s, Term formula) {
  if (s.is_dead) return;
  formula = decided(s, formula);
  if (formula == kTrue) return;
  s.is_dead = formula == kFalse;
  const Conjunct before = (*this)[s.guard];
  conjuncts_.push_back({formula, t_.both(before.all, formula), s.guard, before.depth + 1});
  s.guard = Guard(conjuncts_.size() - 1);
}

void Paths::join(State& s, Value& value, State other, Value other_value) {
  if (other.is_dead) return;
  if (s.is_dead) {
    s = std::move(other);
    value = other_value;
    return;
  }
  struct Branch {
    Guard at;
    Term all = kTrue, first = kTrue;  // of the conjuncts since the fork
  };
  Branch own{s.guard}, theirs{other.guard};
  while (own.at != theirs.at) {
    Branch& deeper = (*this)[own.at].depth >= (*this)[theirs.at].depth ? own : theirs;
    deeper.first = (*this)[deeper.at].last;
    deeper.all = t_.both(deeper.all, deeper.first);
    deeper.at = (*this)[deeper.at].before;
  }
  const Term is_own = own.first == t_.no(theirs.first) ? own.first : own.all;
  s.guard = own.at;
  assume(s, t_.either(own.all, theirs.all));
  value = heap_.choice(is_own, value, other_value);
  for (std::size_t i = 0; i < s.variables.size(); ++i)
    if (s.variables[i] != other.variables[i])
      s.variables[i] = heap_.choice(is_own, s.variables[i], other.variables[i]);
  heap_.join(s.logs, is_own, other.logs);
}

Paths::Sides Paths::sides_of(Term formula, Value v, int depth) {
  const Node node = t_[formula];
  if (node.op == Op::equal && node.operands[0] == v.term && node.operands[1] == kZero)
    return {{}, v.kinds};
  if (const auto test = objects_.class_test(formula); test && test->term == v.term) {
    const Kinds tested =
        objects_.joined(test->kinds, objects_.recast(test->kinds, Source::input, Source::stored));
    return {objects_.common(v.kinds, tested), objects_.without(v.kinds, tested)};
  }
  if (node.op == Op::negation) {
    const Sides inner = sides_of(node.operands[0], v, depth);
    return {inner.no, inner.yes};
  }
  if (node.op != Op::conjunction || depth == 0) return {v.kinds, v.kinds};
  const Sides a = sides_of(node.operands[0], v, depth - 1);
  const Sides b = sides_of(node.operands[1], v, depth - 1);
  return {objects_.common(a.yes, b.yes), objects_.joined(a.no, b.no)};
}

Value Paths::narrowed(const State& s, Value v) {
  Guard g = s.guard;
  for (int n = 0; g != Guard{} && n < kRecentForKinds && objects_[v.kinds].size() > 1;
       g = (*this)[g].before, ++n)
    v.kinds = sides_of((*this)[g].last, v, kDepthOfClassTests).yes;
  return v;
}

}  // namespace heapsum::prover
