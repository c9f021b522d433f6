// SPDX-License-Identifier: Apache-2.0
#include "summary.hpp"

#include <array>

#include <fmt/format.h>

namespace heapsum::prover {

bool has_size(const syntax::Program& program, syntax::Type type) {
  if (type.kind == syntax::Type::Kind::object) return syntax::is_array(program, type.of);
  return type.is_number() && !type.is_floating();
}

Summary::Summary(const syntax::Method& method, syntax::Type result, Time outermost, Memory& m)
    : m_(m), t_(m.t), result_(result), frame_{.outermost = outermost} {
  types_.push_back({syntax::Type::Kind::object, method.owner});
  for (const syntax::Parameter& p : method.parameters) types_.push_back(p.type.resolved);
  for (std::size_t i = 1; i < types_.size(); ++i)
    if (has_size(m.program, types_[i]))
      size_names_.push_back(method.local_names[i] + (types_[i].is_reference() ? ".length" : ""));
}

void Summary::begin() {
  frame_.time = m_.tick();
  renew_guesses(frame_, m_);
  guesses_.clear();
}

std::vector<Term> Summary::sizes(std::span<const Value> values) {
  constexpr std::size_t kMostSizes = 6;
  std::vector<Term> all;
  for (std::size_t i = 1; i < types_.size() && all.size() < kMostSizes; ++i)
    if (has_size(m_.program, types_[i]))
      all.push_back(types_[i].is_reference() ? m_.length_of(values[i].term) : values[i].term);
  return all;
}

std::vector<Summary::Claim> Summary::claims(std::span<const Value> values, Term result, Time call) {
  if (result_.is_reference())
    return {{t_.no(t_.equal(result, kZero)), "the result != null"},
            {m_.heap.holds(Relation::old_or_newer, kZero, result, call)}};
  if (result_.is_floating()) return {};
  if (!result_.is_number()) return {{result, "the result is never false"}, {t_.no(result)}};
  std::vector<Claim> all;
  for (const int least : {-1, 0, 1})
    all.push_back({t_.at_most(t_.number(least), result), fmt::format("{} <= the result", least)});
  for (std::size_t i = 0; const Term size : sizes(values)) {
    const std::string& name = size_names_[i++];
    all.push_back({t_.at_most(result, size), "the result <= " + name});
    all.push_back({t_.less(result, size), "the result < " + name});
    all.push_back({t_.at_most(size, result), name + " <= the result"});
  }
  return all;
}

Term Summary::guess_of_claim(std::size_t index) {
  while (guesses_.size() <= index) guesses_.push_back(t_.fresh(kBool, 0));
  return guesses_[index];
}

/// The frames around the call see a write to any one object of each region.
void Summary::note_effects(const State& s, Time call) {
  m_.effects.births.push_back({{kNoTerm, frame_.born}, m_.paths.reached(s), call});
  const Sort born{false, {-call * kGap, -(call - 1) * kGap - 1}};
  for (const auto& [column, regions] : frame_.columns)
    for (const Region& region : regions) {
      Value object = region.objects;
      if (region.extent == Region::Extent::born) object.term = t_.fresh(born, call);
      if (region.extent == Region::Extent::older)
        object.term = t_.fresh(m_.objects.references(object.kinds, call), call);
      m_.effects.written.push_back({column, object, region.written, region.index});
    }
}

Value Summary::apply(State& s, std::span<const Value> values) {
  const Time call = m_.tick();
  const Term returns = m_.paths.reached(s);
  for (const auto& [column, regions] : frame_.columns)
    m_.heap.forget(s.logs, column, regions, call, returns);
  note_effects(s, call);
  const Value result = m_.any(result_, results_, call);
  for (std::size_t i = 0; const Claim& claim : claims(values, result.term, call))
    t_.add_fact(result.term, {t_.implies(returns, claim.holds), guess_of_claim(i++)});
  return result;
}

bool Summary::grow(const Iteration& activation, Value result) {
  if (activation.back.is_dead) return false;
  const Kinds before = results_;
  results_ = m_.objects.joined(results_, result.kinds);
  return prover::grow(frame_, activation, m_) || results_ != before;
}

std::vector<Candidate> Summary::candidates(const Iteration& activation, Value result) {
  std::vector<Candidate> all = candidates_of_regions(frame_, activation, m_);
  if (activation.back.is_dead) return all;
  const Term returns = m_.paths.reached(activation.back);
  for (std::size_t i = 0;
       const Claim& claim : claims(activation.start.variables, result.term, frame_.time))
    all.push_back(
        {guess_of_claim(i++), t_.both(returns, t_.no(claim.holds)), 0, false, claim.text});
  return all;
}

/// A measure is not negative in an activation that makes a nested call, and is less in that call. It is small, or about halves.
std::vector<Candidate> Summary::measures(const Iteration& descent, Wide deepest) {
  constexpr Wide kMostHalvings = 70;  // of a difference of two longs
  if (descent.back.is_dead)
    return {{t_.fresh(kBool, 0), kFalse, 0, false, "no further call nests"}};
  const std::array at{sizes(descent.entry.variables), sizes(descent.start.variables),
                      sizes(descent.back.variables)};
  const Term descends = m_.paths.reached(descent.back), limit = t_.number(deepest);
  std::vector<Candidate> all;
  const auto guess = [&](Term holds, std::string text) {
    all.push_back({t_.fresh(kBool, 0), t_.both(descends, t_.no(holds)), 0, true, std::move(text)});
  };
  const auto add = [&](const std::string& name,
                       const std::function<Term(const std::vector<Term>&)>& measure) {
    const Term first = measure(at[0]), outer = measure(at[1]), inner = measure(at[2]);
    if (inner == outer) return;
    const Term is_natural = t_.at_most(kZero, outer), began_small = t_.at_most(first, limit);
    const Term falls = t_.both(is_natural, t_.less(inner, outer)), twice = t_.times(inner, 2);
    guess(t_.both(falls, t_.either(began_small, t_.at_most(outer, limit))),
          fmt::format("{} falls between 0 and {}", name, deepest));
    if (deepest >= kMostHalvings)
      guess(t_.both(falls, t_.at_most(twice, t_.sum(outer, t_.number(2)))), name + " halves");
  };
  for (std::size_t x = 0; x < at[0].size(); ++x) {
    add(size_names_[x], [&](const auto& of) { return of[x]; });
    add(fmt::format("{} - {}", deepest, size_names_[x]),
        [&](const auto& of) { return t_.minus(limit, of[x]); });
    add(fmt::format("abs({})", size_names_[x]), [&](const auto& of) {
      const Term negated = t_.times(of[x], -1);
      return t_.choice(t_.at_most(kZero, of[x]), of[x], negated);
    });
    for (std::size_t y = 0; y < at[0].size(); ++y)
      add(fmt::format("{} - {}", size_names_[x], size_names_[y]),
          [&](const auto& of) { return t_.minus(of[x], of[y]); });
  }
  return all;
}

}  // namespace heapsum::prover
