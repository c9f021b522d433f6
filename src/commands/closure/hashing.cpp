// SPDX-License-Identifier: Apache-2.0
#include "hashing.hpp"

#include <array>
#include <unordered_set>

#include "numbers.hpp"

namespace heapsum::closure {

namespace {

using guard::NumberKind;

constexpr std::array kHashingOperations{NumberKind::remainder, NumberKind::bit_and,
                                        NumberKind::bit_xor, NumberKind::shift_right,
                                        NumberKind::shift_unsigned};

std::optional<std::size_t> position_of(const std::vector<NumberTerm>& numbers,
                                       std::optional<NumberTerm> n) {
  const auto at = std::ranges::find(numbers, n);
  if (at == numbers.end()) return {};
  return static_cast<std::size_t>(at - numbers.begin());
}

}  // namespace

Hashing::Hashing(World& world)
    : world_(world),
      is_on_(keeps_finer_facts(world.surface())),
      substitution_(world.terms(), world.terms(), [this](guard::NodeRef symbol) {
        return guard::Substitution::Image{images_.at(world_.terms().number_term(symbol.index))};
      }) {}

Hashing::Kept Hashing::facts_of(const Run& run, const std::vector<NumberTerm>& numbers) {
  Kept kept{.ordered = numbers, .elements = run.relations};
  if (!is_on_) return kept;
  Joined joined;
  const auto add = [&](const HashFact& fact) {
    Formula& all = joined[{fact.number, fact.source}];
    all = world_.terms().both(all, fact.holds);
  };
  for (const Formula conjunct : run.config.path.conjuncts())
    if (const auto fact = fact_in(conjunct, numbers)) {
      add(*fact);
      kept.conjuncts.insert(conjunct);
    }
  for (const NumberTerm n : numbers)
    if (const auto fact = equation(n, n, numbers)) add(*fact);
  move_to_sources(numbers, joined);
  for (const auto& [about, all] : joined)
    if (const HashFact fact =
            canonical({.number = about.first, .source = about.second, .holds = all}, numbers);
        !fact.holds.is_true())
      kept.facts.push_back(fact);
  replace_order_of_mixed_codes(run, numbers, kept);
  return kept;
}

/// Restates the facts about a computed number for its source, so that a state does not tell which of the two the code has tested.
void Hashing::move_to_sources(const std::vector<NumberTerm>& numbers, Joined& joined) {
  guard::Terms& terms = world_.terms();
  std::set<std::size_t> moved;
  for (const auto& [about, holds] : Joined(joined)) {
    const auto [number, source] = about;
    const guard::FormulaNode node = terms.node(holds);
    const NumberTerm stored = variable(0, numbers[number]), from = numbers[source];
    if (number == source || !joined.contains({number, number}) || holds.negated() ||
        node.kind != guard::FormulaKind::equal || (node.left != stored && node.right != stored))
      continue;
    const NumberTerm term = renaming({{variable(1, from), variable(0, from)}})(
        node.left == stored ? node.right : node.left);
    const Formula restated = renaming({{stored, term}})(joined[{number, number}]);
    Formula& all = joined[{source, source}];
    all = terms.both(all, restated);
    moved.insert(number);
  }
  for (const std::size_t number : moved) joined.erase({number, number});
}

/// A table compares stored hash codes only to spare a call of equals. Their order would split a state for each two keys of a
/// chain, so the state forgets it, and records that keys with different codes are not equal.
void Hashing::replace_order_of_mixed_codes(const Run& run, const std::vector<NumberTerm>& numbers,
                                           Kept& kept) {
  guard::Terms& terms = world_.terms();
  std::vector<std::size_t> keys;
  for (const HashFact& fact : kept.facts) {
    const auto key = std::ranges::find(run.elements, numbers[fact.source], &Run::Element::hash);
    if (fact.number == fact.source || key == run.elements.end()) continue;
    for (const std::size_t i : {fact.number, fact.source}) {
      const guard::NumberSymbol unused(run.symbols + numbers.size() + 1 + i);
      kept.ordered[i] = terms.symbol(unused, numbers[i].width());
    }
    const std::size_t n = run.element_at(key->at);
    for (const std::size_t other : keys)
      if ((kept.elements.between(n, other) & kEqual) != 0 &&
          !world_.may_hold(run.config.path, terms.equal(key->hash, run.elements[other].hash)))
        kept.elements.narrow(n, other, other_than(kEqual));
    keys.push_back(n);
  }
}

void Hashing::assume_facts(Run& run, const std::vector<NumberTerm>& numbers,
                           const std::vector<HashFact>& facts) {
  for (const HashFact& fact : facts) {
    const NumberTerm number = numbers.at(fact.number), source = numbers.at(fact.source);
    assume(world_, run,
           renaming({{variable(0, number), number}, {variable(1, source), source}})(fact.holds));
  }
}

/// Returns the only symbol below a node, if that is an integer and the node takes bits or a remainder.
std::optional<NumberTerm> Hashing::hashed_symbol(guard::NodeRef root) {
  const guard::Terms& terms = world_.terms();
  std::unordered_set<guard::NodeRef, guard::NodeHash> seen;
  std::vector<guard::NodeRef> stack;
  std::vector<NumberTerm> symbols;
  bool is_hashed = false, has_other_leaf = false;
  const auto visit = [&](guard::NodeRef n) {
    seen.insert(n);
    if (!n.is_number) {
      const guard::FormulaKind kind = terms.node(n.index).kind;
      has_other_leaf |= kind != guard::FormulaKind::conjunction && !compares(kind);
      return;
    }
    const NumberKind kind = terms.number_node(n.index).kind;
    is_hashed |= std::ranges::contains(kHashingOperations, kind);
    if (kind == NumberKind::symbol) symbols.push_back(terms.number_term(n.index));
  };
  guard::post_order(
      terms, root, stack, [&](guard::NodeRef n) { return seen.contains(n); }, visit);
  if (!is_hashed || has_other_leaf || symbols.size() != 1 || symbols[0].is_float()) return {};
  return symbols[0];
}

/// A node may store the mixed hash code beside its key.
std::optional<HashFact> Hashing::equation(NumberTerm stored, NumberTerm term,
                                          const std::vector<NumberTerm>& numbers) {
  if (term.is_literal() || term.is_float()) return {};
  const auto number = position_of(numbers, stored);
  const auto source = position_of(numbers, hashed_symbol({true, term.node()}));
  if (!number || !source || *number == *source) return {};
  const NumberTerm from = numbers[*source];
  const NumberTerm computed = renaming({{from, variable(1, from)}})(term);
  return HashFact{.number = *number,
                  .source = *source,
                  .holds = world_.terms().equal(variable(0, stored), computed)};
}

std::optional<HashFact> Hashing::fact_in(Formula conjunct, const std::vector<NumberTerm>& numbers) {
  if (conjunct.is_constant()) return {};
  if (const auto n = position_of(numbers, hashed_symbol({false, conjunct.node()})))
    return HashFact{.number = *n,
                    .source = *n,
                    .holds = renaming({{numbers[*n], variable(0, numbers[*n])}})(conjunct)};
  const guard::FormulaNode node = world_.terms().node(conjunct);
  if (node.kind != guard::FormulaKind::equal || conjunct.negated()) return {};
  return equation(node.left, node.right, numbers).or_else([&] {
    return equation(node.right, node.left, numbers);
  });
}

NumberTerm Hashing::variable(std::uint32_t n, NumberTerm like) {
  return world_.terms().symbol(guard::NumberSymbol(n), like.width());
}

guard::Substitution& Hashing::renaming(std::map<NumberTerm, NumberTerm> images) {
  images_ = std::move(images);
  substitution_.start_over();
  return substitution_;
}

/// Takes the first formula with that meaning. So a key that a resize has moved has the facts of one that was put there.
HashFact Hashing::canonical(HashFact fact, const std::vector<NumberTerm>& numbers) {
  const NumberTerm second = variable(fact.number == fact.source ? 0 : 1, numbers[fact.source]);
  std::map<Formula, Formula>& known = representatives_[{variable(0, numbers[fact.number]), second}];
  known.emplace(guard::yes(), guard::yes());
  if (!known.contains(fact.holds)) {
    const auto same = std::ranges::find_if(known, [&](const auto& one) {
      return one.first == one.second &&
             !world_.may_hold({}, !world_.terms().iff(one.first, fact.holds));
    });
    known.emplace(fact.holds, same == known.end() ? fact.holds : same->first);
  }
  fact.holds = known.at(fact.holds);
  return fact;
}

}  // namespace heapsum::closure
