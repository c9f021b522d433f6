// SPDX-License-Identifier: Apache-2.0
#include "summaries/contents/refused.hpp"

#include <algorithm>

namespace heapsum::unfold::trees {
namespace {

/// States that the arguments fit their fields, and that a single node with them passes each test that depends on nothing else.
Expr fits_node(const FollowedCall& call) {
  const Measures& m = call.m;
  Logic& logic = m.logic;
  const Fresh fresh = [&](const Expr& like) { return logic.fresh(like.get_sort()); };
  Top leaf = m.null_top();
  leaf.fields = m.unknown(fresh, Measures::Part::root);
  m.subject.facts.add(logic.negated(m.is_null(leaf.fields)));
  Exprs parts, known{leaf.fields[kSelf]};
  const auto store = [&](std::size_t k, const FollowedCall::Argument& argument) {
    leaf.fields[k] = argument.held;
    known.push_back(argument.given);
    if (argument.held.is_int()) parts.push_back(logic.is_input(argument.held, m.keys[k].type));
  };
  store(call.entry.key, call.key.value());
  if (call.value) store(call.entry.value.value(), *call.value);
  Folded folded = m.folded(leaf);
  if (call.entry.values == FollowedEntry::Values::never_null)
    std::erase_if(folded.tests,
                  [&](const Expr& test) { return mentions(logic, test, {known.back()}); });
  for (const Expr& test : m.root_tests) folded.tests.push_back(m.at(test, folded.measure));
  for (const Expr& test : folded.tests)
    if (mentions(logic, test, {known.begin() + 1, known.end()}) &&
        std::ranges::all_of(variables_of(logic, test),
                            [&](const Expr& v) { return is_among(known, v); }))
      parts.push_back(test);
  return logic.all(parts);
}

}  // namespace

Statements with_refused_arguments(const FollowedCall& call, Statements all) {
  const Logic& logic = call.m.logic;
  const Expr fits = fits_node(call);
  if (call.m.subject.proves(fits)) return all;
  for (Statement& s : all) {
    s.words += "; it throws and changes nothing if no valid node can hold its arguments";
    s.claim = {logic.both(fits, s.claim.on_return), logic.implies(fits, s.claim.on_throw)};
  }
  return all;
}

}  // namespace heapsum::unfold::trees
