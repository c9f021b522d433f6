// SPDX-License-Identifier: Apache-2.0
#include "policies/deferred/expansion/targets.hpp"

#include <heapsum/semantics/numbers.hpp>

namespace heapsum::semantics::deferred {
namespace {

constexpr std::size_t kMostExactTerms = 10, kLongestUnnamed = 4;

}  // namespace

std::size_t uncertain_terms(const Machine& machine, Config& c) {
  guard::TraceOracle& oracle = *machine.oracle().traces();
  oracle.view().follow(c.trace);
  std::size_t count = 0;
  for (TermId t = 0; t < oracle.view().term_count(); ++t)
    if (oracle.view().terms[t].form != guard::Term::Form::object &&
        oracle.representative(c.trace, t) == t)
      ++count;
  return count;
}

guard::Cell<TermId> unless_null(const guard::TraceView& view, TermId t) {
  const auto& cases = view.terms[t].cases;
  return cases && cases->size() == 2 && cases->front().value == guard::kNullTerm
             ? cases->back()
             : guard::Cell<TermId>{guard::yes(), t};
}

TermTargets::TermTargets(const Machine& machine, Config& c)
    : terms_(machine.terms()),
      oracle_(*machine.oracle().traces()),
      view_(oracle_.view()),
      c_(c),
      is_exact_(uncertain_terms(machine, c) <= kMostExactTerms && !c.is_unsure()),
      targets_(view_.terms.size()),
      next_term_(view_.term_count()),
      next_bool_(view_.bools.size()),
      next_number_(view_.numbers.size()) {
  const auto may_equal = [&](TermId t, TermId y) {
    const std::array is{Fact{Fact::Form::is, t, y}};
    return !oracle_.are_apart(c.trace, t, y) &&
           (is_exact_ ? admits(is) : c.is_unsure() || !oracle_.contradicts(c.trace, is));
  };
  std::vector<TermId> locations;
  for (TermId t = 0; t < view_.term_count(); ++t) {
    const guard::Term& term = view_.terms[t];
    const bool is_object = term.form == guard::Term::Form::object;
    if (representative(t) != t) continue;
    if (!is_object)
      std::ranges::copy_if(locations, std::back_inserter(targets_[t]),
                           [&](TermId y) { return may_equal(t, y); });
    if (is_object ||
        (term.place.access != nullptr && term.earlier == guard::kNullTerm && may_equal(t, t)))
      targets_[t].push_back(locations.emplace_back(t));
  }
}

bool TermTargets::admits(std::span<const Fact> facts) {
  if (!is_exact_) return true;
  const guard::Answer answer = oracle_.admits(c_.trace, facts);
  is_exact_ = answer != guard::Answer::unknown;
  return answer != guard::Answer::unsat;
}

std::vector<TermId> TermTargets::of(TermId t, std::vector<Fact> facts) {
  std::vector<TermId> left;
  facts.emplace_back();
  for (const TermId y : of(t)) {
    facts.back() = {Fact::Form::is, t, y};
    if (of(t).size() == 1 || admits(facts)) left.push_back(y);
  }
  return left;
}

Formula TermTargets::atom(Fact fact) {
  const auto [at, is_new] = atoms_.try_emplace({fact.form, fact.a, fact.b});
  if (is_new) {
    at->second = terms_.symbol(guard::BoolSymbol(next_bool_++));
    added_.emplace_back(
        guard::Symbol{.form = guard::Symbol::Form::atom, .value = at->second, .fact = fact});
  }
  return at->second;
}

/// A conditional read is named like the element that it reads, but is null unless its condition holds.
Formula TermTargets::is_read(TermId t) const {
  return t < view_.term_count() ? unless_null(view_, view_.terms[t].place.base).guard
                                : guard::yes();
}

Formula TermTargets::same(TermId a, TermId b) {
  if (a == b) return guard::yes();
  if (a < b) std::swap(a, b);
  const Formula has_a = is_read(a), has_b = is_read(b), equal = atom({Fact::Form::same, a, b});
  const Formula if_a =
      has_b.is_true()
          ? equal
          : terms_.if_then_else(has_b, equal, atom({Fact::Form::same, a, guard::kNullTerm}));
  return has_a.is_true() ? if_a : terms_.if_then_else(has_a, if_a, same(b, guard::kNullTerm));
}

Formula TermTargets::differs(TermId target, std::span<const TermId> from) {
  std::vector<Formula> parts;
  for (const TermId y : of(target))
    if (y != target && std::ranges::binary_search(from, y)) parts.push_back(!same(target, y));
  return all_of(parts);
}

Formula TermTargets::is(TermId t, TermId target, std::span<const TermId> possible) {
  if (possible.size() == 1) return guard::yes();
  if (possible.size() == 2 && target == possible[1]) return !same(t, possible[0]);
  const Formula equal =
      t < view_.term_count() && representative(t) == target ? guard::yes() : same(t, target);
  if (of(target).size() <= kLongestUnnamed || target == possible[0])
    return terms_.both(equal, differs(target, possible));
  if (!fresh_.contains(target)) fresh_[target] = differs(target, of(target));
  return terms_.both(equal, fresh_[target]);
}

Formula TermTargets::all_of(std::span<const Formula> parts) {
  Formula all = guard::yes();
  for (const Formula part : parts) all = terms_.both(all, part);
  if (parts.size() >= kLongestUnnamed) shared_.push_back(all);
  return all;
}

guard::Content TermTargets::content_at(const guard::Place& place, syntax::Type type) {
  if (type.is_reference()) {
    added_.emplace_back(guard::Term{.form = guard::Term::Form::read, .place = place});
    return next_term_++;
  }
  const guard::Content symbol =
      type.is_number() ? guard::Content(terms_.symbol(guard::NumberSymbol(next_number_++),
                                                      number_type(type.kind)))
                       : terms_.symbol(guard::BoolSymbol(next_bool_++));
  added_.emplace_back(guard::Symbol{guard::Symbol::Form::read, symbol, place});
  return symbol;
}

std::vector<Formula> TermTargets::finish() {
  for (guard::Entry& entry : added_) view_.append(c_.trace, std::move(entry));
  return std::move(shared_);
}

}  // namespace heapsum::semantics::deferred
