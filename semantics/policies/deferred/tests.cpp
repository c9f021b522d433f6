// SPDX-License-Identifier: Apache-2.0
// The tests that the common rules make of references, as atoms over terms.
#include <set>

#include "policies/deferred/store.hpp"

namespace heapsum::semantics::deferred {
namespace {

bool is_instance(const Step& s, const guard::Kind& kind, ClassId of) {
  return !kind.is_null() && syntax::is_subclass(s.program, ClassId(kind.of), of);
}

Formula same(const Step& s, Config& c, const Reference& a, const Reference& b) {
  return Store(s, c).same(a.location(), b.location());
}

Formula instance(const Step& s, Config& c, const Reference& r, ClassId of) {
  return Store(s, c).among(r.location(),
                           [&](const guard::Kind& kind) { return is_instance(s, kind, of); });
}

Formula fits(const Step& s, Config& c, const Reference& r, ClassId of) {
  return Store(s, c).among(r.location(), [&](const guard::Kind& kind) {
    return kind.is_null() || is_instance(s, kind, of);
  });
}

Formula storable(const Step& s, Config& c, const Reference& array, const Reference& v) {
  Store store(s, c);
  const auto element = [&](ClassId of) { return syntax::element_type(s.program, of).of.value; };
  const std::vector<std::uint32_t> elements =
      partition(s, store.kinds(array.location()), element).worths;
  std::vector<Formula> guards;
  guards.reserve(elements.size());
  for (const std::uint32_t one : elements)
    guards.push_back(store.among(array.location(), [&](const guard::Kind& kind) {
      return element(ClassId(kind.of)) == one;
    }));
  Formula all = guard::yes();
  for (std::size_t i = 0; i < elements.size(); ++i)
    all = s.terms.both(all, s.terms.implies(guards[i], fits(s, c, v, ClassId(elements[i]))));
  return all;
}

NumberTerm length(const Step& s, Config& c, const Reference& array) {
  return std::get<NumberTerm>(Store(s, c).read(array.location(), syntax::kLength));
}

Value peek(const Step& s, const Config& c, const Reference& r, FieldSlot f) {
  Config copy = c;
  Store store(s, copy);
  if (s.traces->view().signature.kinds.overlap(store.kinds(r.location()), guard::kOnlyNull))
    return {};
  return store.known(r.location(), f).value_or(Value{});
}

}  // namespace

const ReferenceTests kTests{.same = same,
                            .instance = instance,
                            .fits = fits,
                            .storable = storable,
                            .length = length,
                            .peek = peek};

void dereference(const Step& s, Config& c, Location l, const Event& event,
                 const Dereferenced& then) {
  s.decide(c, Store(s, c).same(l, Location::null()), event,
           [&](Config& side, bool is_null) { then(side, is_null, Reference(l)); });
}

void compare(const Step&, Config& c, const Reference& a, const Reference& b,
             const Comparable& then) {
  then(c, a, b);
}

void identify(const Step&, Config& c, Location l, const Identified& then) { then(c, Reference(l)); }

bool has_tested(const Config& c, const std::function<bool(const guard::Symbol&)>& is_wanted) {
  std::set<Formula> tests;
  for (const guard::TraceLink* at = c.trace.newest.get(); at != nullptr; at = at->before.get()) {
    if (const auto* literal = std::get_if<guard::Literal>(&at->entry))
      tests.insert(literal->formula);
    const auto* symbol = std::get_if<guard::Symbol>(&at->entry);
    const auto* f = symbol != nullptr ? std::get_if<Formula>(&symbol->value) : nullptr;
    if (f != nullptr && tests.contains(*f) && is_wanted(*symbol)) return true;
  }
  return false;
}

bool add_written_cases(const Step& s, Config& c, NumberTerm t, std::vector<NumberTerm>& cases) {
  guard::TraceView& view = s.traces->view();
  view.follow(c.trace);
  const guard::Symbol* read = view.symbol_at({true, t.node()});
  if (read == nullptr || read->place.after == guard::kAtEntry) return false;
  std::vector<Fact> facts;
  for (WriteId w = read->place.after; w != guard::kAtEntry; w = view.before(w)) {
    facts.push_back({Fact::Form::same, read->place.base, view.write(w).place.base});
    if (s.traces->admits(c.trace, facts) != guard::Answer::unsat)
      cases.push_back(std::get<NumberTerm>(view.write(w).value));
    facts.back().form = Fact::Form::apart;
  }
  return read->place.access->is_ghost || s.traces->admits(c.trace, facts) == guard::Answer::unsat;
}

}  // namespace heapsum::semantics::deferred
