// SPDX-License-Identifier: Apache-2.0
#include "recursion.hpp"

#include <fmt/format.h>

namespace heapsum::induction {

using syntax::LocalSlot;
using syntax::Type;
using Shape = Candidate::Kind;

namespace {

constexpr std::int32_t kDeepestRecursion = 1000;  // by a measure that falls or rises

void add_of_value(std::set<Candidate>& all, LocalSlot x, Type type) {
  if (type.kind == Type::Kind::object) all.insert({Shape::not_null, x, x});
  if (type.kind == Type::Kind::boolean) all.insert({Shape::is_true, x, x});
  if (is_integer(type)) all.insert({{Shape::not_negative, x, x}, {Shape::positive, x, x}});
}

void add_of_parameter(Recursion& r, LocalSlot x, Type type) {
  if (type.kind != Type::Kind::null) r.of_calls.insert({Shape::unchanged, x, x});
  if (is_integer(type))
    r.of_calls.insert({{Shape::not_below_entry, x, x}, {Shape::not_above_entry, x, x}});
}

/// Those of one parameter are tried first, and of each the cheap ones.
std::vector<Measure> measures(const SlotTypes& types) {
  using enum Measure::Kind;
  std::vector<Measure> all;
  for (std::size_t x = 0; x < types.size(); ++x)
    for (std::size_t y = 0; y < x; ++y)
      if (is_int(types[x]) && is_int(types[y]))
        for (const auto kind : {halves, falls}) all.push_back({kind, LocalSlot(x), LocalSlot(y)});
  for (std::size_t x = 0; x < types.size(); ++x)
    if (is_integer(types[x]))
      for (const auto kind : {halves, rises, falls})
        all.push_back({kind, LocalSlot(x), LocalSlot(x)});
  return all;
}

std::string text(const std::vector<std::string>& names, const Measure& m) {
  const std::string what = names[m.x.index()] + (m.x == m.y ? "" : " - " + names[m.y.index()]);
  if (m.kind == Measure::Kind::halves) return what + " halves";
  return fmt::format("{} {} between 0 and {}", what,
                     m.kind == Measure::Kind::falls ? "falls" : "rises", kDeepestRecursion);
}

}  // namespace

Recursion recursion_of(const syntax::Program& program, syntax::MethodId m, SlotTypes declared,
                       Writes writes) {
  const std::size_t result = program[m].parameters.size() + 1;
  Recursion r{.types = std::move(declared), .writes = std::move(writes)};
  r.types.resize(result);
  if (program[m].kind != syntax::Method::Kind::instance) r.types[0] = {.kind = Type::Kind::null};
  r.measures = measures(r.types);
  r.types.push_back(program[m].result.resolved);
  for (std::size_t i = 0; i <= result; ++i) {
    const LocalSlot x(i);
    add_of_value(i == result ? r.of_results : r.of_calls, x, r.types[i]);
    if (i < result) add_of_parameter(r, x, r.types[i]);
    for (std::size_t j = 0; j <= result && is_int(r.types[i]); ++j) {
      const LocalSlot y(j);
      std::set<Candidate>& all = i == result || j == result ? r.of_results : r.of_calls;
      if (i != j && is_int(r.types[j])) all.insert({Shape::at_most, x, y});
      if (r.types[j].kind == Type::Kind::object && syntax::is_array(program, r.types[j].of))
        all.insert({{Shape::within_length, x, y}, {Shape::below_length, x, y}});
    }
  }
  return r;
}

Formula formula(guard::Terms& terms, const Measure& m, const Variables& outer,
                const Variables& inner) {
  const auto value = [&](const Variables& of) {
    const auto x = std::get<NumberTerm>(of[m.x.index()]);
    return m.x == m.y ? x : terms.subtract(x, std::get<NumberTerm>(of[m.y.index()]));
  };
  const NumberTerm old = value(outer), now = value(inner);
  const auto number = [&](std::int32_t n) { return guard::literal_like(old, n); };
  const Formula is_natural = terms.less_equal(number(0), old);
  const Formula is_small = terms.both(is_natural, terms.less_equal(old, number(kDeepestRecursion)));
  const Formula falls = terms.less(now, old), rises = terms.less(old, now);
  if (m.kind != Measure::Kind::halves)
    return terms.both(is_small, m.kind == Measure::Kind::falls ? falls : rises);
  // A negative number stays at most 0, and 0 makes no call: the sign changes once at most.
  const NumberTerm half = terms.shift_right(old, number(1));
  const Formula down = terms.both(falls, terms.less_equal(now, terms.add(half, number(1))));
  const Formula up =
      terms.both(rises, terms.both(terms.less_equal(half, now), terms.less(now, number(1))));
  return terms.either(terms.both(terms.less(number(0), old), down), terms.both(!is_natural, up));
}

RecursionProof proof_of(const syntax::Method& method, const Recursion& r) {
  std::vector<std::string> names = method.local_names;
  names.resize(r.types.size() - 1);
  names.emplace_back("the result");
  RecursionProof proof{.method = method.name};
  for (const auto* all : {&r.of_calls, &r.of_results})
    for (const Candidate& c : *all) {
      const auto stays = [&](LocalSlot x) { return r.of_calls.contains({Shape::unchanged, x, x}); };
      if (c.kind == Shape::unchanged || !stays(c.x) || !stays(c.y))
        proof.invariants.push_back(text(names, c, "in the first call"));
    }
  if (!r.measures.empty()) proof.measure = text(names, r.measures.back());
  return proof;
}

}  // namespace heapsum::induction
