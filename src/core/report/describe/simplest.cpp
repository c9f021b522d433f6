// SPDX-License-Identifier: Apache-2.0
#include "simplest.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/solver/cases.hpp>

namespace heapsum::report {
namespace {

using Conjuncts = std::vector<std::string>;

solver::ChoiceGuards guards_of_choices(const semantics::Config& c) {
  solver::ChoiceGuards guards;
  for (std::size_t i = 0; i < c.inputs.references.size(); ++i)
    guards.emplace(c.inputs.references[i].choice, c.inputs.references[i].when);
  for (std::size_t i = 0; i < c.heap.input_count(); ++i)
    if (const auto& object = c.heap.input(semantics::Location::input(i)); object.object->kind)
      guards.emplace(object.object->kind->choice, object.exists);
  return guards;
}

/// Takes the literals that all cases have out of them.
template <typename Literal>
std::vector<Literal> factor_out(std::vector<solver::PathCase>& cases,
                                std::vector<Literal> solver::PathCase::*literals) {
  std::vector<Literal> common = cases.front().*literals;
  for (const solver::PathCase& one : cases)
    std::erase_if(common,
                  [&](const Literal& l) { return std::ranges::count(one.*literals, l) == 0; });
  for (solver::PathCase& one : cases)
    std::erase_if(one.*literals,
                  [&](const Literal& l) { return std::ranges::count(common, l) > 0; });
  return common;
}

/// Each pick is shown given the facts and the picks before it.
Conjuncts pick_texts(const Naming& naming, const std::vector<solver::PickLiteral>& picks,
                     const std::vector<solver::PickLiteral>& facts = {}) {
  guard::Settled known = naming.nothing_settled();
  for (const auto& [choice, value, holds] : facts) known.add_pick(choice, value, holds);
  Conjuncts texts;
  for (const solver::PickLiteral& l : picks) {
    texts.push_back(naming.show_pick(l, known));
    known.add_pick(l.choice, l.value, l.holds);
  }
  return texts;
}

struct ConditionForm {
  Conjuncts texts;
  bool is_cut = false;
};

/// The common facts, and one disjunction of what is left of each case.
ConditionForm by_cases(const Naming& naming, semantics::Config names, solver::PathCases found) {
  names.path = {};
  names.inputs.term_names = {};
  const Naming of_tests(naming.source(), found.terms, names);
  const auto texts_of = [&](const solver::PathCase& one, const solver::PathCase& given) {
    Conjuncts texts = pick_texts(naming, one.picks, given.picks);
    for (const std::optional<Said>& test : least(found.terms, one.tests))
      if (test) texts.push_back(of_tests.conjunction({*test}, of_tests.settled()));
    return texts;
  };
  if (found.cases.size() > 1)
    found.cases = naming.simplified(found.cases, naming.nothing_settled());
  const solver::PathCase common{factor_out(found.cases, &solver::PathCase::picks),
                                factor_out(found.cases, &solver::PathCase::tests)};
  Conjuncts facts = texts_of(common, {});
  Conjuncts cases;
  for (const solver::PathCase& one : found.cases) {
    const Conjuncts texts = texts_of(one, common);
    if (texts.empty()) return {facts, of_tests.cuts() > 0};
    cases.push_back(texts.size() == 1 ? texts[0] : fmt::format("({})", fmt::join(texts, " and ")));
  }
  facts.push_back(fmt::format("{}", fmt::join(cases, " or ")));
  return {facts, of_tests.cuts() > 0};
}

/// The common picks, and the program's tests without what these settle.
ConditionForm under_facts(const Naming& naming, std::span<const semantics::Event> events,
                          std::vector<solver::PathCase> cases) {
  const std::vector<solver::PickLiteral> facts = factor_out(cases, &solver::PathCase::picks);
  const std::size_t cuts = naming.cuts();
  Conjuncts texts = pick_texts(naming, facts);
  for (std::string& text : least_conditions(naming, events, facts).texts)
    texts.push_back(std::move(text));
  return {texts, naming.cuts() > cuts};
}

/// A whole condition is better than one that is cut off, and a short one better than a long one.
std::size_t reading_cost(const ConditionForm& form) {
  if (form.is_cut) return std::numeric_limits<std::size_t>::max();
  std::size_t cost = 0;
  for (const std::string& text : form.texts) cost += text.size();
  return cost;
}

bool is_hard_to_read(const Conjuncts& texts) {
  return std::ranges::any_of(texts, [](std::string_view text) {
    return std::ranges::any_of(std::array{" or ", " and ", " then "},
                               [&](const char* word) { return text.contains(word); });
  });
}

/// A lazy path has an atom for each reference that it reads.
std::size_t references_read(const Naming& naming, const semantics::Config& c) {
  std::size_t count = 0;
  for (std::size_t i = 0; i < c.inputs.references.size(); ++i)
    count += naming.settled().value(c.inputs.references[i].when) == true ? 1U : 0U;
  return count;
}

Conjuncts shortest_form(const Naming& naming, const semantics::Config& ended,
                        std::span<const semantics::Event> events, Conjuncts tests) {
  const bool is_hard = is_hard_to_read(tests);
  if (!is_hard && tests.size() <= 2 * references_read(naming, ended)) return tests;
  const auto found = solver::cases_of(naming.terms(), ended.path, guards_of_choices(ended));
  if (!found || found->cases.empty() || (!is_hard && found->cases.size() > 1)) return tests;
  const ConditionForm as_tests{tests, naming.cuts() > 0}, cases = by_cases(naming, ended, *found);
  if (!is_hard) return !cases.is_cut && 2 * cases.texts.size() < tests.size() ? cases.texts : tests;
  if (found->cases.size() == 1 && !cases.is_cut) return cases.texts;
  return std::ranges::min({under_facts(naming, events, found->cases), as_tests, cases}, {},
                          reading_cost)
      .texts;
}

/// Where a bound leaves a reference no new object, a test of it may have only one result, and then adds nothing to the path.
void add_facts_of_bounds(const Naming& naming, const semantics::Config& c, Conjuncts& texts) {
  for (std::size_t i = 0; i < c.inputs.references.size(); ++i) {
    const semantics::InputReference& r = c.inputs.references[i];
    if (naming.fresh_targets(r) > 0 || naming.settled().value(r.when) != true) continue;
    const std::string name = naming.path(r.name);
    std::vector<std::uint32_t> left;
    bool is_stated = false;
    for (std::uint32_t value = 0; value < r.targets->size(); ++value) {
      if (!naming.settled().may_pick(r.choice, value)) continue;
      left.push_back(value);
      const std::string mirrored = naming.object((*r.targets)[value]) + " = " + name;
      is_stated |= std::ranges::count(texts, naming.pick(i, value, true)) +
                       std::ranges::count(texts, mirrored) >
                   0;
    }
    if (is_stated || left.empty()) continue;
    if (left.size() == 1) {
      // An equation also holds if both sides are null.
      const std::string target = naming.object((*r.targets)[left[0]]);
      if (target == "this" || std::ranges::count(texts, target + " != null") > 0)
        std::erase(texts, name + " != null");
      texts.push_back(naming.pick(i, left[0], true));
    } else if (left.size() < r.targets->size()) {
      texts.push_back(name + " is not fresh");
    }
  }
}

}  // namespace

LeastConditions simplest_conditions(const Naming& naming, const semantics::Config& ended,
                                    std::span<const semantics::Event> events) {
  LeastConditions said = least_conditions(naming, events);
  // A lazy path is one case already, and a merged one has too many. Java's cases would show the fields of the JDK.
  if (!std::ranges::all_of(events, semantics::is_decision) ||
      naming.source().has_generated_parts() || ended.inputs.references.empty())
    return said;
  for (std::size_t i = 0; i < ended.inputs.references.size(); ++i)
    if (ended.inputs.references[i].name->number > 0) return said;
  said.texts = shortest_form(naming, ended, events, std::move(said.texts));
  if (!ended.heaps_left_out.is_false()) add_facts_of_bounds(naming, ended, said.texts);
  std::set<std::string> seen;
  std::erase_if(said.texts, [&](const std::string& text) { return !seen.insert(text).second; });
  return said;
}

}  // namespace heapsum::report
