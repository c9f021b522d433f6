// SPDX-License-Identifier: Apache-2.0
// The lemmas of valid trees: ranges and equalities of their measures, each proved by induction.
#include <algorithm>

#include "logic/integers.hpp"
#include "summaries/invariant/induction.hpp"

namespace heapsum::unfold::trees {
namespace {

Exprs guesses_on_ranks(const Measures& m) {
  const Measures::Order& order = *m.order;
  const Expr least = m.own[order.least], greatest = m.own[order.greatest];
  Exprs all{least <= order.rank, order.rank <= greatest};
  for (const auto kind : {syntax::Type::Kind::integer, syntax::Type::Kind::long_integer})
    all.push_back(
        m.logic.both(m.logic.is_input(least, {kind}), m.logic.is_input(greatest, {kind})));
  auto sought = m.sought.begin();
  for (std::size_t k = 0; k < m.keys.size(); ++k) {
    if (m.keys[k].kind == Key::Kind::result && m.own[k].is_int())
      all.insert(all.end(), {m.own[k] == least, m.own[k] == greatest});
    if (m.keys[k].kind != Key::Kind::holds) continue;
    const Expr rank = *sought++;
    all.push_back(m.logic.implies(m.own[k], least <= rank && rank <= greatest));
    all.push_back(m.logic.implies(rank == least || rank == greatest, m.own[k]));
  }
  return all;
}

Exprs guesses_of(Measures& m) {
  Logic& logic = m.logic;
  const Expr count = m.own[kCount];
  Exprs all{count >= 1}, numbers, flags;
  for (std::size_t k = 0; k < m.keys.size(); ++k) {
    const Key& key = m.keys[k];
    if (key.is_carried) continue;
    if (key.kind == Key::Kind::result) all.push_back(m.subject.is_typed(m.own[k], key.type));
    if (key.is_of_root() && m.own[k].is_bool())
      flags.insert(flags.end(), {m.own[k], logic.negated(m.own[k])});
    if (m.own[k].is_int() && (key.kind == Key::Kind::path || key.kind == Key::Kind::result))
      numbers.push_back(m.own[k]);
  }
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const Expr& n = numbers[i];
    all.insert(all.end(), {n == count, n == count + 1, n >= 1, n >= 0, n >= -1, n <= 1, n <= 2,
                           n <= count, n <= count + 1});
    for (const Expr& flag : flags) all.push_back(logic.either(flag, n >= 1));
    for (std::size_t j = 0; j < i; ++j)
      for (const int difference : {0, 1, -1}) all.emplace_back(n == numbers[j] + difference);
  }
  if (m.order) std::ranges::copy(guesses_on_ranks(m), std::back_inserter(all));
  all.append_range(m.guesses_on_sums);
  all.append_range(m.other_guesses);
  for (const Expr& test : m.tests)
    if (const auto of_root = m.lifted(test, Measures::Paths::known)) all.push_back(*of_root);
  return all;
}

/// Returns the term without the wrap-arounds and the cases that the facts make needless.
Expr simplified(Subject& subject, const Expr& e, ExprMap<Expr>& images) {
  if (const auto known = images.find(e); known != images.end()) return known->second;
  Expr image = e;
  Exprs simpler;
  if (kind_of(e) == Z3_OP_ITE)
    simpler = is(unwrapped(e), e) ? Exprs{e.arg(2), e.arg(1)} : Exprs{unwrapped(e)};
  const auto same =
      std::ranges::find_if(simpler, [&](const Expr& form) { return subject.proves(e == form); });
  if (same != simpler.end()) {
    image = simplified(subject, *same, images);
  } else if (e.num_args() > 0) {
    const Exprs operands = operands_of(e);
    Exprs changed;
    for (const Expr& operand : operands) changed.push_back(simplified(subject, operand, images));
    image = replaced(subject.logic, e, operands, changed);
  }
  return images.emplace(e, image).first->second;
}

void assume_level(Measures& m) {
  m.subject.facts.add(
      m.logic.all({m.logic.negated(m.is_null(m.own)), m.is_typed(m.own, Measures::Part::root),
                   m.is_within_bound(m.definitions[kCount])}));
  for (const Measure& child : m.below) m.subject.facts.add(m.is_valid(child));
}

}  // namespace

void add_lemmas(Measures& m) {
  Logic& logic = m.logic;
  std::vector<Guess> guesses;
  for (const Expr& lemma : guesses_of(m)) {
    Exprs of_children;
    for (const Measure& child : m.below)
      of_children.push_back(logic.either(m.is_null(child), m.at(lemma, child)));
    guesses.push_back({lemma, m.at(lemma, m.definitions), logic.all(of_children)});
  }
  Exprs found;
  {
    const Scope scope(m.subject.facts);
    assume_level(m);
    m.subject.facts.add(logic.all(m.tests));
    found = inductive(m.subject, std::move(guesses));
  }
  const Scope scope(m.subject.facts);
  m.subject.facts.add(
      logic.all({logic.negated(m.is_null(m.own)), m.is_typed(m.own, Measures::Part::all),
                 m.is_within_bound(m.own[kCount])}));
  m.lemmas = without_implied(m.subject, std::move(found));
}

Measures with_bound(Measures m) {
  m.is_bounded = true;
  add_lemmas(m);
  const Scope scope(m.subject.facts);
  // The new terms agree with the old ones over valid children, also where the node itself exceeds the bound.
  for (const Measure& child : m.below) m.subject.facts.add(m.is_valid(child));
  m.subject.facts.add(m.is_typed(m.own, Measures::Part::root));
  ExprMap<Expr> images;
  for (Exprs* terms : {&m.definitions, &m.tests})
    for (Expr& term : *terms) term = simplified(m.subject, term, images);
  std::erase_if(m.tests, [&](const Expr& test) { return m.subject.proves(test); });
  return m;
}

}  // namespace heapsum::unfold::trees
