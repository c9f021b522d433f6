// SPDX-License-Identifier: Apache-2.0
// Terms for values, and the atoms that test them.
#include "policies/deferred/store.hpp"

namespace heapsum::semantics::deferred {

TermId Store::add(guard::Term term) {
  append(std::move(term));
  return view_.term_count() - 1;
}

TermId Store::term(Location l) {
  const TermId known = term_at(view_, l);
  return known != guard::kAbsent ? known : add({.kinds = kinds(l), .label = label_of(l)});
}

guard::Content Store::content(const Value& v) {
  if (const auto* r = std::get_if<Reference>(&v)) return term(r->location());
  if (const auto* f = std::get_if<Formula>(&v)) return *f;
  return std::get<NumberTerm>(v);
}

KindSet Store::kinds(Location l) {
  using enum guard::Kind::Origin;
  if (l.is_null()) return guard::kOnlyNull;
  if (const TermId t = term_at(view_, l); t != guard::kAbsent) return oracle_.kinds(c_.trace, t);
  guard::Kind kind{c_.heap[l].of.value, allocated};
  if (l.is_input()) kind.origin = constant_at(s_.program, l.index()) != nullptr ? constant : input;
  return view_.signature.kinds.set_of({kind});
}

Location Store::select(const LocationSet& cases) {
  if (cases.size() == 1) return cases[0].value;
  std::vector<guard::Cell<TermId>> cells;
  KindSet all = guard::kNoKind;
  for (const auto& [when, l] : cases) {
    cells.push_back({when, term(l)});
    all = view_.signature.kinds.join(all, kinds(l));
  }
  for (const TermId old : view_.selects)
    if (*view_.terms[old].cases == cells && view_.terms[old].kinds == all)
      return Location::symbolic(old);
  return Location::symbolic(
      add({.form = guard::Term::Form::select,
           .kinds = all,
           .cases = std::make_shared<const std::vector<guard::Cell<TermId>>>(std::move(cells))}));
}

Location Store::either(Formula when, Location a, Location b) {
  LocationSet cases;
  cases.add(s_.terms, when, a);
  cases.add(s_.terms, !when, b);
  return select(cases);
}

Formula Store::atom(Fact fact) {
  const Formula symbol = next_bool();
  append(guard::Symbol{.form = guard::Symbol::Form::atom, .value = symbol, .fact = fact});
  return symbol;
}

std::optional<bool> Store::known_same(Location a, Location b) {
  if (a == b || !has_term(a) || !has_term(b)) return a == b;
  if (oracle_.are_apart(c_.trace, term(a), term(b))) return false;
  return representative(a) == representative(b) ? std::optional(true) : std::nullopt;
}

Formula Store::same(Location a, Location b) {
  if (const std::optional<bool> is = known_same(a, b)) return guard::constant(*is);
  const TermId x = representative(a), y = representative(b);
  // A choice among objects, such as the constants of an enum, is one of them where that one's guard holds.
  const auto is_object = [&](const auto& one) {
    return view_.terms[one.value].form == guard::Term::Form::object;
  };
  if (const auto cases = view_.terms[std::max(x, y)].cases;
      cases && std::min(x, y) != guard::kNullTerm && std::ranges::all_of(*cases, is_object))
    for (const auto& [when, t] : *cases)
      if (t == std::min(x, y)) return when;
  return atom({Fact::Form::same, std::max(x, y), std::min(x, y)});
}

Formula Store::among(Location l, const std::function<bool(const guard::Kind&)>& test) {
  const KindSet all = kinds(l), some = view_.signature.kinds.where(all, test);
  if (some == all || some == guard::kNoKind) return guard::constant(some == all);
  return atom({Fact::Form::among, representative(l), some});
}

}  // namespace heapsum::semantics::deferred
