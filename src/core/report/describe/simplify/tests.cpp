// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/tests.hpp"

#include <algorithm>
#include <numeric>
#include <span>

#include <heapsum/guard/trace/substitution.hpp>

namespace heapsum::report {

using guard::Content;
using guard::Formula;
using guard::FormulaKind;
using guard::NumberTerm;

void ShownTests::add_facts_of(const ShownTests& earlier) {
  const NameTable& from = earlier.names_;
  const Part part = earlier.late_part();
  const auto facts = std::span(earlier.facts_.all()).first(part.facts);
  // The equations come first, and of those the short ones, since they shorten the others.
  std::vector<std::pair<std::uint32_t, std::size_t>> equations;
  std::vector<const Test*> others;
  equations.reserve(facts.size());
  others.reserve(facts.size());
  for (const Test& fact : facts) {
    const auto id = fact.formula.negated() ? std::nullopt : from.name_of(fact.formula);
    if (id && from[*id].key.form == Name::Form::same) {
      equations.emplace_back(from[*id].hops, &fact - facts.data());
    } else {
      others.push_back(&fact);
    }
  }
  std::ranges::sort(equations);
  is_carrying_ = true;
  for (const auto& [hops, at] : equations) show(carried(from, facts[at]));
  for (const Test* fact : others) show(carried(from, *fact));
  is_carrying_ = false;
  for (const Test& fact : all()) facts_.push_back(fact);
  for (std::size_t event = 0; event < part.events; ++event)
    if (earlier.has_fact_for(event)) has_fact_.set(event, 1);
  carried_.resize(all_.size());
  std::iota(carried_.begin(), carried_.end(), 0U);
  std::ranges::sort(carried_, {}, [&](std::uint32_t i) { return std::pair(all_[i].event, i); });
}

ShownTests::Test ShownTests::carried(const NameTable& from, const Test& fact) {
  const auto value = [&](const Content& v) {
    const auto id = from.name_of(v);
    return id ? names_.carried(from, *id) : v;
  };
  Test test{fact.event};
  const auto id = from.name_of(fact.formula);
  if (!id) {
    const guard::FormulaNode n = terms_.node(fact.formula);
    const NumberTerm left = std::get<NumberTerm>(value(n.left));
    test.formula = terms_.equal(left, std::get<NumberTerm>(value(n.right)));
  } else if (const Name& name = from[*id]; name.key.form == Name::Form::same) {
    const NameId a = std::get<NameId>(value(name.key.base));
    const NameId b = std::get<NameId>(value(name.key.detail));
    test.formula = names_.same(a, b, &*name.value);
    if (fact.left) test.left = fact.left == name.key.base ? a : b;
  } else {
    test.formula = std::get<Formula>(names_.carried(from, *id));
  }
  if (fact.formula.negated()) test.formula = !test.formula;
  // An equation may have made two facts the same one.
  test.formula = std::get<Formula>(names_.simplest(test.formula));
  return test;
}

std::optional<NameId> ShownTests::add(const Test& test) {
  if (test.formula.is_true() || ranges_.was_added(test.formula)) return std::nullopt;
  const std::optional<NameId> read = split(test);
  if (!read) add_unsplit(test);
  // Another line or a part of this test may still have the read.
  const bool is_gone = read && names_.uses(*read) <= 1 && is_operand(*read, test.formula);
  is_late_ |= read && !is_gone;
  note_if_late(test.event);
  return is_gone ? read : std::nullopt;
}

bool ShownTests::is_operand(NameId read, Formula atom) const {
  const guard::FormulaNode n = terms_.node(atom);
  return !guard::compares(n.kind) || names_.name_of(n.left) == read ||
         names_.name_of(n.right) == read;
}

void ShownTests::add_unsplit(const Test& test) {
  const std::size_t facts = facts_.size();
  show(test);
  if (facts_.size() > facts && facts_.back().formula == test.formula) has_fact_.set(test.event, 1);
}

void ShownTests::add_alias(const Test& fact) {
  show(fact);
  is_late_ = true;
  note_if_late(fact.event);
}

void ShownTests::note_if_late(std::size_t event) {
  if (std::exchange(is_late_, false)) late_part_.edit() = {event + 1, facts_.size()};
}

void ShownTests::show(const Test& test) {
  if (test.formula.is_true()) return;
  all_.push_back(test);
  if (terms_.node(test.formula).kind != FormulaKind::conjunction) return learn(test);
  constexpr std::size_t kMostConjuncts = 32;
  std::vector<Formula> conjuncts{test.formula};
  for (std::size_t i = 0; i < std::min(conjuncts.size(), kMostConjuncts); ++i) {
    const guard::FormulaNode n = terms_.node(conjuncts[i]);
    if (n.kind == FormulaKind::conjunction && !conjuncts[i].negated()) {
      conjuncts.insert(conjuncts.end(), {n.left_child(), n.right_child()});
    } else {
      learn({test.event, conjuncts[i]});
    }
  }
}

void ShownTests::learn(const Test& literal) {
  if (literal.formula.is_constant()) return;
  if (const auto id = names_.name_of(literal.formula)) return learn_of_symbol(literal, *id);
  ranges_.add(literal.formula);
  const guard::FormulaNode n = terms_.node(literal.formula);
  if (guard::compares(n.kind) && !n.left.is_float()) learn_of_numbers(literal);
}

/// Reports leave out the tests of some fields, and such a test cannot stand for others.
bool ShownTests::is_shown(NameId id) const {
  for (; source_.has_generated_parts() && names_[id].key.form == Name::Form::read;
       id = names_[id].key.base)
    if (source_.field_name(names_[id].owner, names_[id].slot).empty()) return false;
  return true;
}

void ShownTests::equate(NameId id, const Content& simpler, const Test& fact) {
  const auto other = names_.name_of(simpler);
  if (names_[id].equal || (other && names_[*other].equal)) return;
  if (!is_shown(id) || (other && !is_shown(*other))) return;
  names_.equate(id, simpler);
  if (!names_[id].is_plain || is_carrying_) return;
  facts_.push_back(fact);
  is_late_ |= names_.uses(id) > 1;
}

void ShownTests::learn_of_symbol(const Test& literal, NameId id) {
  const Formula truth = guard::constant(!literal.formula.negated());
  const Name::Key key = names_[id].key;
  if (key.form != Name::Form::same || truth.is_false()) return equate(id, truth, literal);
  equate(key.base, key.detail, literal);
  names_.equate(id, truth);
}

void ShownTests::learn_of_numbers(const Test& literal) {
  const guard::FormulaNode n = terms_.node(literal.formula);
  const auto sum = sum_of(terms_, n.left, n.right);
  if (!sum || sum->parts.size() > 2) return;
  const auto equate_numbers = [&](NumberTerm a, NumberTerm b) {
    const Formula equation = terms_.equal(a, b);
    if (terms_.node(equation).kind == FormulaKind::equal)
      equate(*names_.name_of(a), b, {literal.event, equation});
  };
  const auto is_name = [&](const Sum::Part& part) {
    return std::abs(part.times) == 1 && names_.name_of(part.term);
  };
  if (n.kind == FormulaKind::equal && !literal.formula.negated() && !sum->parts.empty() &&
      std::ranges::all_of(sum->parts, is_name)) {
    auto [a, times] = sum->parts[0];
    if (sum->parts.size() == 1)
      return equate_numbers(a, literal_like(a, (times > 0 ? sum->negated() : *sum).constant));
    NumberTerm b = sum->parts[1].term;
    if (names_.is_simpler(*names_.name_of(a), *names_.name_of(b))) std::swap(a, b);
    if (sum->constant == 0 && times != sum->parts[1].times &&
        terms_.node(a).type == terms_.node(b).type)
      return equate_numbers(a, b);
  }
  for (const Sum::Part& part : sum->parts)
    if (const auto [least, greatest] = ranges_.of(part.term); least == greatest && is_name(part))
      equate_numbers(part.term, literal_like(part.term, least));
}

std::optional<NameId> ShownTests::late_read_in(NumberTerm t, int depth) const {
  if (const auto id = names_.name_of(t)) return names_[*id].key.after > 0 ? id : std::nullopt;
  if (t.is_literal() || depth == 0) return std::nullopt;
  const auto left = late_read_in(terms_.node(t).left, depth - 1);
  return left ? left : late_read_in(terms_.node(t).right, depth - 1);
}

std::optional<NameId> ShownTests::late_read_in(Formula f) const {
  if (const auto id = names_.name_of(f)) {
    const Name::Key& key = names_[*id].key;
    if (key.form != Name::Form::same) return key.after > 0 ? id : std::nullopt;
    if (names_[key.base].key.after > 0) return key.base;
    return names_[key.detail].key.after > 0 ? std::optional(key.detail) : std::nullopt;
  }
  const guard::FormulaNode n = terms_.node(f);
  if (!guard::compares(n.kind)) return std::nullopt;
  const auto left = late_read_in(n.left, 2);
  return left ? left : late_read_in(n.right, 2);
}

NumberTerm ShownTests::replaced(NumberTerm t, NameId read, NumberTerm by, int depth) {
  if (const auto id = names_.name_of(t)) return *id == read ? by : t;
  if (t.is_literal() || depth == 0) return t;
  const guard::NumberNode n = terms_.node(t);
  const NumberTerm left = replaced(n.left, read, by, depth - 1);
  return guard::rebuilt(terms_, n, n.condition, {left, replaced(n.right, read, by, depth - 1)});
}

Formula ShownTests::replaced(Formula f, NameId read, const Content& by) {
  Formula result;
  if (const auto* truth = std::get_if<Formula>(&by)) {
    result = *truth;
  } else if (const auto* reference = std::get_if<NameId>(&by)) {
    const Name::Key key = names_[*names_.name_of(f)].key;
    result = names_.same(*reference, key.base == read ? key.detail : key.base);
  } else {
    const guard::FormulaNode n = terms_.node(f);
    const NumberTerm left = replaced(n.left, read, std::get<NumberTerm>(by), 2);
    result = guard::comparison_of(terms_, n.kind, left,
                                  replaced(n.right, read, std::get<NumberTerm>(by), 2));
  }
  if (const auto known = ranges_.value(result)) result = guard::constant(*known);
  return f.negated() ? !result : result;
}

std::vector<guard::Cell<Content>> ShownTests::cases_of(NameId read) {
  constexpr std::size_t kMostWrites = 3, kMostLooks = 32;
  const NameId place = names_.like(names_[read], names_[read].key.base, 0);
  std::vector<guard::Cell<Content>> cases;
  cases.reserve(kMostWrites + 1);
  std::size_t looks = 0;
  for (std::uint32_t w = names_[read].key.after; w > 0; w = log_[w].before) {
    if (++looks > kMostLooks) return {};
    const Formula hit = log_[w].is_hidden ? guard::no() : log_.hits(w, place);
    if (hit.is_false()) continue;
    if (terms_.node(hit).kind == FormulaKind::conjunction ||
        !is_shown(names_[log_[w].place].key.base))
      return {};
    cases.push_back({hit, names_.simplest(log_[w].value)});
    if (hit.is_true()) return cases;
    if (cases.size() > kMostWrites) return {};
  }
  cases.push_back({guard::yes(), names_.simplest(log_.at_start(place))});
  return cases;
}

/// A read behind a few writes has a case for each, and one for the start. If the test holds in only one of these cases, it is
/// shown as the aliases of that case: behind `b.f := 0`, the test `a.f@1 > 0` is `a != b` and `a.f > 0`. Returns the read then.
std::optional<NameId> ShownTests::split(const Test& test) {
  const auto read = late_read_in(test.formula);
  if (!read || names_[*read].equal || !is_shown(*read)) return std::nullopt;
  const std::vector<guard::Cell<Content>> cases = cases_of(*read);
  std::optional<std::size_t> taken;
  Formula rest;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const Formula holds = replaced(test.formula, *read, cases[i].value);
    if (holds.is_false()) continue;
    if (std::exchange(taken, i)) return std::nullopt;
    rest = holds;
  }
  if (!taken) return std::nullopt;
  const auto& [hit, value] = cases[*taken];
  for (std::size_t i = 0; i < *taken; ++i)
    show({test.event, std::get<Formula>(names_.simplest(!cases[i].guard))});
  const bool is_left = test.left == read && std::holds_alternative<NameId>(value);
  show({test.event, hit});
  show({test.event, rest, is_left ? std::get<NameId>(value) : test.left});
  if (names_.name_of(names_.simplest(value)) != read) names_.equate(*read, value);
  return read;
}

}  // namespace heapsum::report
