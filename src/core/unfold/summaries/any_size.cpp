// SPDX-License-Identifier: Apache-2.0
#include <heapsum/unfold/any_size.hpp>

#include <algorithm>
#include <ranges>

#include "summaries/invariant/balance.hpp"
#include "summaries/invariant/induction.hpp"
#include "summaries/solving.hpp"

namespace heapsum::unfold {
namespace trees {
namespace {

/// The same lemmas may do without the bound on nodes.
bool holds_without_bound(const Measures& unbounded, const Attempt& solved,
                         const Solution& solution) {
  const auto formals = [](const Attempt& a) {
    return a.outline.predicates.empty() ? Exprs{} : values_of(a.outline.predicates[0].places);
  };
  try {
    const Attempt again(unbounded, solved.outline, solved.overflow, nullptr);
    return std::ranges::equal(formals(solved), formals(again), is) &&
           is_solved(unbounded.subject, again, solution);
  } catch (const Unproved&) {
    return false;
  }
}

std::vector<TreeProof::Summary> summaries_of(Subject& subject, const Predicates& predicates,
                                             const std::vector<Atoms>& atoms,
                                             const Solution& solution) {
  std::map<RecursionId, TreeProof::Summary> by_recursion;
  for (std::size_t p = 0; p < predicates.size(); ++p) {
    const Recursion& r = subject.task.plan.recursions[predicates[p].of];
    TreeProof::Summary& summary = by_recursion[predicates[p].of];
    summary.method = r.method;
    if (r.loop) summary.loop = start_of(subject.program, r);
    for (const Expr& lemma : solution[p])
      (predicates[p].kind == Predicate::Kind::before ? summary.before : summary.after)
          .push_back(text_of(subject, atoms[p], lemma));
  }
  std::vector<TreeProof::Summary> all;
  all.reserve(by_recursion.size());
  for (auto& [id, summary] : by_recursion) all.push_back(std::move(summary));
  return all;
}

TreeProof::Depth depth_of(const Measures& bounded, const System& system) {
  using enum TreeProof::Depth;
  const syntax::Program& program = bounded.subject.program;
  if (!system.has_recursion || (!program.is_from_class_files() && !program.stack)) return none;
  return system.descends && is_balanced(bounded) ? shallow : deep;
}

TreeProof proof_of(Subject& subject) {
  const Dimensions dimensions(subject);
  narrow_keys(subject, dimensions);
  const Measured invariant = measured(subject, dimensions);
  const Measures bounded = with_bound(invariant.measures);
  const auto [attempt, atoms, solution] = solved(bounded, dimensions, nullptr);
  const Predicates& predicates = attempt->outline.predicates;
  require_solved(subject, *attempt, solution);
  // The bound may have made a test of the invariant needless.
  const bool needs_bound = bounded.tests.size() < invariant.measures.tests.size() ||
                           !holds_without_bound(invariant.measures, *attempt, solution);
  return {summaries_of(subject, predicates, atoms, solution), needs_bound,
          depth_of(bounded, attempt->system), invariant.errors};
}

}  // namespace
}  // namespace trees

namespace {

/// One proof covers the calls without such a null argument, and another those with one.
TreeProof proof_by_cases(TreeTask task, const Limits& limits, Costs& costs) {
  const auto proof = [&](bool has_null) {
    TreeTask one = task;
    if (!has_null)
      std::erase_if(one.refusals,
                    [](const auto& r) { return r.second == Refusal::on_null_argument; });
    trees::Subject subject(std::move(one), limits, costs);
    Exprs cases;
    for (const std::size_t slot : task.null_arguments)
      cases.push_back(subject.logic.same(subject.arguments[slot], subject.logic.null));
    subject.facts.add(subject.logic.same(subject.logic.any(cases), subject.logic.truth(has_null)));
    return trees::proof_of(subject);
  };
  TreeProof found = proof(false);
  if (task.null_arguments.empty()) return found;
  const TreeProof with_null = proof(true);
  found.needs_bound |= with_null.needs_bound;
  found.depth = std::max(found.depth, with_null.depth);
  return found;
}

}  // namespace

bool admits_only_trees(const syntax::Program& program, const Plan& plan, const Names& names) {
  constexpr std::uint64_t kMostWork = 100'000;
  Costs costs;
  const Limits limits{.of_solver = {.effort = solver::kBriefEffort},
                      .is_out_of_work = [&] { return costs.work > kMostWork; }};
  try {
    trees::Subject subject({program, plan, {}, names}, limits, costs);
    trees::measured(subject, trees::Dimensions(subject));
    return true;
  } catch (const Unproved&) {
  } catch (const Misfit&) {
  } catch (const z3::exception&) {
  }
  return false;
}

Result<TreeProof, Unproved> prove_for_any_size(TreeTask task, const Limits& limits, Costs& costs) {
  const Names names = task.names;
  return trees::attempted(names, [&] { return proof_by_cases(std::move(task), limits, costs); });
}

}  // namespace heapsum::unfold
