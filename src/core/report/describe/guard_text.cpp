// SPDX-License-Identifier: Apache-2.0
// The guards of a heap as text. A guard is shown as its joined cases where those have fewer atoms than the formula.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/describe/naming.hpp>
#include "joined_cases.hpp"

namespace heapsum::report {
namespace {

constexpr std::size_t kMostGuardCases = 32;
constexpr int kMostGuardAtoms = 48, kDeepestGuard = 24;

std::vector<solver::PathCase> in_both(const std::vector<solver::PathCase>& left,
                                      const std::vector<solver::PathCase>& right) {
  std::vector<solver::PathCase> all;
  for (const solver::PathCase& a : left) {
    for (const solver::PathCase& b : right) {
      solver::PathCase& both = all.emplace_back(a);
      both.picks.insert(both.picks.end(), b.picks.begin(), b.picks.end());
      both.tests.insert(both.tests.end(), b.tests.begin(), b.tests.end());
    }
  }
  return all;
}

}  // namespace

/// Returns nothing for a formula that is too large.
std::optional<Naming::Cases> Naming::as_cases(guard::Formula f, Budget& left) const {
  if (const auto known = settled().value(f)) return Cases(*known ? 1 : 0);
  if (left.atoms == 0 || left.depth == 0) return std::nullopt;
  const guard::FormulaNode& n = terms_.node(f);
  if (n.kind != guard::FormulaKind::conjunction || has_name(f)) {
    --left.atoms;
    if (n.kind != guard::FormulaKind::pick || is_nameless(guard::ChoiceId(n.a)))
      return Cases{{.picks = {}, .tests = {f}}};
    return Cases{{.picks = {{guard::ChoiceId(n.a), n.b, !f.negated()}}, .tests = {}}};
  }
  --left.depth;
  auto a = as_cases(f.negated() ? !n.left_child() : n.left_child(), left);
  const auto b = a ? as_cases(f.negated() ? !n.right_child() : n.right_child(), left) : a;
  ++left.depth;
  if (!a || !b || a->size() * b->size() > kMostGuardCases) return std::nullopt;
  if (!f.negated()) return in_both(*a, *b);
  a->insert(a->end(), b->begin(), b->end());
  return a;
}

Naming::Cases Naming::simplified(const Cases& cases, const guard::Settled& known) const {
  return joined_cases(cases, [&](guard::ChoiceId c, const std::vector<solver::PickLiteral>& picks) {
    const auto is_excluded = [&](guard::Formula f) {
      const guard::FormulaNode& n = terms_.node(f);
      return n.kind == guard::FormulaKind::pick &&
             excludes(picks, {guard::ChoiceId(n.a), n.b, !f.negated()});
    };
    std::vector<std::uint32_t> values;
    for (std::uint32_t value = 0; value < terms_.values(c); ++value)
      if (known.may_pick(c, value) &&
          std::ranges::none_of(conjuncts(alias_exists(c, value)), is_excluded))
        values.push_back(value);
    return values;
  });
}

std::string Naming::guard_text(guard::Formula f) const {
  Budget left{kMostGuardAtoms, kDeepestGuard, &settled()};
  const std::optional<Cases> found = as_cases(f, left);
  if (!found || found->size() <= 1) return formula(f, settled());
  const Cases cases = simplified(*found, settled());
  std::ptrdiff_t atoms = 0;
  for (const solver::PathCase& one : cases) atoms += std::ssize(one.picks) + std::ssize(one.tests);
  if (atoms >= kMostGuardAtoms - left.atoms) return formula(f, settled());
  if (atoms == 0) return cases.empty() ? "false" : "true";
  std::vector<std::string> texts;
  for (const solver::PathCase& one : cases) {
    std::vector<std::string> parts;
    parts.reserve(one.picks.size() + one.tests.size());
    for (const solver::PickLiteral& l : one.picks) parts.push_back(show_pick(l, settled()));
    for (const guard::Formula test : one.tests) parts.push_back(formula(test, settled()));
    const std::string all = fmt::format("{}", fmt::join(parts, " and "));
    texts.push_back(parts.size() > 1 && cases.size() > 1 ? "(" + all + ")" : all);
  }
  return fmt::format("{}", fmt::join(texts, " or "));
}

}  // namespace heapsum::report
