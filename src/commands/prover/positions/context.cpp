// SPDX-License-Identifier: Apache-2.0
#include "context.hpp"

#include <algorithm>

#include "formulas/substitution.hpp"

namespace heapsum::prover {

Positions::Positions(Memory& memory, const Numbers& of_numbers, Meter& meter)
    : m(memory), numbers(of_numbers), solver(memory.t, meter) {}

Term Positions::lazily_wrapped(Term number, Range range) {
  const auto fits = [this, range](Term n) {
    return t.between(t.number(range.low), n, t.number(range.high));
  };
  const auto [at, is_new] = wraps_.try_emplace(range.high);
  if (is_new) {
    const Symbol wrap = at->second = t.declare({false, range});
    const auto is_exact = [=, this](Term n) {
      return t.either(fits(n), t.equal(t.apply(wrap, {n}), t.wrapped(n, range)));
    };
    solver.add(
        {is_exact, {{wrap, [](const Node& node) { return std::vector{node.operands[0]}; }}}});
  }
  if (t.is_constant(number)) return t.wrapped(number, range);
  return t.known_within(t.choice(fits(number), number, t.apply(at->second, {number})), range);
}

Term Positions::named(Term term) {
  const Node node = t[term];
  if (node.op != Op::choice) return term;
  const Term name = t.fresh(node.sort, node.time);
  t.add_fact(name, {t.equal(name, term)});
  return name;
}

std::function<Term(Term)> Positions::defined(std::function<Term(Term)> meaning) {
  const Symbol symbol = t.declare(any_reference(m.now()), m.now());
  meanings_.emplace(symbol, std::move(meaning));
  return [this, symbol](Term argument) {
    const Term name = t.apply(symbol, {argument});
    t.add_fact(name, {t.equal(name, expanded(name))});
    return name;
  };
}

Term Positions::expanded(Term term) {
  const Node node = t[term];
  if (node.op != Op::apply) return term;
  const auto meaning = meanings_.find(Symbol(static_cast<std::size_t>(node.constant)));
  return meaning == meanings_.end() ? term : meaning->second(node.operands[0]);
}

std::vector<Term> Positions::solutions(Term term, Term variable, Term value) {
  if (term == variable) return {value};
  term = expanded(term);
  if (!occurs_in(t, variable, term)) return {};
  const Node node = t[term];
  const auto [a, b, c] = node.operands;
  if (node.op == Op::sum) return solutions_of_sum(node, variable, value);
  if (node.op == Op::apply) return solutions_of_call(node, variable, value);
  if (node.op == Op::product) {
    const Wide sign = node.constant < 0 ? -1 : 1;
    return solutions(a, variable, t.floor(t.times(value, sign), sign * node.constant));
  }
  if (node.op != Op::choice) return {};
  std::vector<Term> all = solutions(b, variable, value);
  // The branch of a single iteration need not have the variable.
  if (const Node test = t[a]; test.op == Op::equal && !occurs_in(t, variable, b))
    for (const auto& [side, other] : {std::pair(0UZ, 1UZ), {1, 0}})
      if (!occurs_in(t, variable, test.operands.at(other)) &&
          t[test.operands.at(side)].op != Op::apply)
        all.append_range(solutions(test.operands.at(side), variable, test.operands.at(other)));
  for (const Term one : solutions(c, variable, value))
    if (!std::ranges::contains(all, one)) all.push_back(one);
  return all;
}

std::vector<Term> Positions::solutions_of_sum(const Node& sum, Term variable, Term value) {
  auto [a, b, unused] = sum.operands;
  if (!occurs_in(t, variable, a) || (t[a].op == Op::product && occurs_in(t, variable, b)))
    std::swap(a, b);
  const Node other = t[b];
  if (!occurs_in(t, variable, b))
    return t.is_constant(b) && is_wrap(other.constant) ? std::vector<Term>{}
                                                       : solutions(a, variable, t.minus(value, b));
  // A multiple of a quotient is taken away, as in a remainder.
  std::vector<Term> all = solutions(a, variable, value);
  if (other.op == Op::product && !is_wrap(other.constant))
    all.append_range(solutions(a, variable, t.sum(value, t.number(-other.constant))));
  return all;
}

bool Positions::is_remainder(const Node& node) const {
  const Numbers::Operation* operation = numbers.operation_of(node);
  return operation != nullptr && operation->family == Numbers::Family::binary &&
         operation->code == static_cast<int>(syntax::ArithmeticOp::remainder);
}

std::vector<Term> Positions::solutions_of_call(const Node& call, Term variable, Term value) {
  const auto [a, b, unused] = call.operands;
  for (const Walk& walk : walks)
    if (walk.is_at(call)) return solutions(a, variable, walk.position_of(value));
  if (!is_remainder(call) || occurs_in(t, variable, b)) return {};
  std::vector<Term> all = solutions(a, variable, value);
  all.append_range(solutions(a, variable, t.sum(value, b)));
  return all;
}

Rule Positions::rule_of(Term variable, Term formula, std::function<Term(Term)> guard) {
  // A model may give a remainder that it lacks any value, and so satisfy an instance that it should violate.
  Term claim = formula;
  for (const Term term : subterms(t, formula, t[variable].time))
    if (is_remainder(t[term]))
      for (const Fact& fact : std::vector(t.facts_of(term))) claim = t.both(claim, fact.formula);
  Rule rule{[this, variable, claim, guard = std::move(guard)](Term value) {
    Substitution at(t, {{variable, value}});
    return t.implies(t.both(at.fits(), guard(value)), at(claim));
  }};
  const Term given = t.fresh({false, {-kMostSteps, kMostSteps}}, m.tick());
  std::map<std::pair<Symbol, std::size_t>, std::vector<Term>> inverses;
  std::vector<Term> inside = subterms(t, formula, t[variable].time);
  for (const Term term : std::vector(inside))
    if (const Term meaning = expanded(term); meaning != term)
      inside.append_range(subterms(t, meaning, t[variable].time));
  for (const Term term : inside) {
    const Node node = t[term];
    if (node.op != Op::apply || numbers.operation_of(node) != nullptr) continue;
    const bool is_position =
        std::ranges::any_of(walks, [&](const Walk& walk) { return walk.is_at(node); });
    const std::size_t operand = is_position ? 0 : 1;
    if (node.operands.at(operand) == kNoTerm) continue;
    for (const Term inverse : solutions(node.operands.at(operand), variable, given))
      if (auto& known = inverses[{Symbol(static_cast<std::size_t>(node.constant)), operand}];
          !std::ranges::contains(known, inverse))
        known.push_back(inverse);
  }
  for (const auto& [read, all] : inverses)
    rule.triggers.push_back(
        {read.first, [this, given, operand = read.second, all](const Node& node) {
           Substitution at(t, {{given, node.operands.at(operand)}});
           std::vector<Term> values = all;
           for (Term& value : values) value = at(value);
           return values;
         }});
  return rule;
}

}  // namespace heapsum::prover
