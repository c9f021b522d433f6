// SPDX-License-Identifier: Apache-2.0
#include "on_trees.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>
#include <heapsum/unfold/any_size.hpp>

#include "obligations.hpp"
#include "refusals.hpp"

namespace heapsum::check {
namespace {

/// Whoever asks for --keeps wants this proof. Without it, the proof is only one more way beyond the bounds.
constexpr task::Work kWorkOnTrees = 10'000'000, kWorkOnTreesUnasked = 1'000'000;

/// Returns the throws that have counterexamples, or nothing if some other failure has one.
std::optional<unfold::Refusals> known_throws(const syntax::Program& program,
                                             const verdict::Table& searched) {
  unfold::Refusals all;
  for (const verdict::Confirmed& failure : searched.confirmed()) {
    if (!failure.expression) return std::nullopt;
    const syntax::ExprId at(failure.expression->at);
    if (!std::holds_alternative<syntax::Throw>(program[at].node)) return std::nullopt;
    unfold::Refusal& refusal = all.try_emplace(at, unfold::Refusal::on_any_input).first->second;
    if (failure.defect.kept.refusal == kOnlyWhenEmpty) refusal = unfold::Refusal::on_empty_input;
  }
  return all;
}

bool walks_links(const syntax::Program& program) {
  return std::ranges::any_of(program.assumptions, [&](syntax::ExprId assumption) {
    return std::ranges::any_of(
        syntax::reached_methods(program, assumption), [&](syntax::MethodId m) {
          const std::vector<syntax::ExprId> code = syntax::subexpressions(program, program[m].body);
          return !program[m].is_library &&
                 (syntax::reached_methods(program, program[m].body).contains(m) ||
                  std::ranges::any_of(code, [&](syntax::ExprId e) {
                    const auto* jump = std::get_if<syntax::Goto>(&program[e].node);
                    return std::holds_alternative<syntax::While>(program[e].node) ||
                           (jump != nullptr && jump->back);
                  }));
        });
  });
}

Result<unfold::TreeProof, unfold::Unproved> attempted(const task::Task& task,
                                                      const report::FrontEnd& source,
                                                      unfold::Refusals refusals) {
  const syntax::Program& program = task.program();
  auto plan = task.unfolded ? task.unfolded->plan : unfold::plan_of(program, source.roles());
  if (!plan) {
    const unfold::Misfit& misfit = plan.error();
    return Failure{unfold::Unproved{
        unfold::Unproved::Kind::misfit,
        fmt::format("{} {}", misfit.pass ? source.method_name(*misfit.pass) : "the method",
                    misfit.reason),
        misfit.where}};
  }
  const task::Work most =
      std::min(task.settings.budget.max_work.value_or(~task::Work{0}),
               syntax::keeps_invariants(program) ? kWorkOnTrees : kWorkOnTreesUnasked);
  constexpr unsigned kEffortOfQuery = 10'000;
  unfold::Costs costs;
  unfold::Limits limits{.of_solver = {kEffortOfQuery, task.settings.budget.until(task.deadline)},
                        .is_out_of_work = [&] { return costs.work > most; }};
  limits.of_solver.budget.account = nullptr;
  const unfold::Names names{
      [&](syntax::MethodId m) { return source.method_name(m); },
      [&](syntax::ClassId of, syntax::FieldSlot f) { return source.field_name(of, f); },
      [&](const std::string& name) { return source.variable_name(name); }};
  return unfold::prove_for_any_size({program, std::move(plan).value(), std::move(refusals), names},
                                    limits, costs);
}

report::Induction described(const unfold::TreeProof& proof, const syntax::Program& program,
                            const report::FrontEnd& source) {
  report::Induction shown{.shows = report::Induction::Shows::part, .is_on_trees = true};
  for (const unfold::TreeProof::Summary& summary : proof.summaries)
    if (summary.loop)
      shown.loops.push_back({report::describe(source, *summary.loop), 0, summary.before});
    else
      shown.recursions.push_back({source.method_name(summary.method), summary.before,
                                  "each call gets fewer nodes", summary.after});
  if (proof.needs_bound)
    shown.trusted.insert({"bounded-trees", fmt::format("no tree ever has more than 2^{} nodes",
                                                       unfold::kBitsOfNodes)});
  if (proof.has_recursion && (program.is_from_class_files() || program.stack))
    shown.trusted.insert(
        {"shallow-recursion", "recursion over a finite structure does not overflow the stack"});
  return shown;
}

}  // namespace

std::optional<verdict::Proved> proof_on_trees(const task::Task& task,
                                              const verdict::Table& searched) {
  const syntax::Program& program = task.program();
  const bool keeps = syntax::keeps_invariants(program);
  // Any proof holds of an invariant that no input satisfies. With --keeps, the search has a gap for that.
  if (task.input || !walks_links(program) || (!keeps && searched.search()->row.complete == 0))
    return std::nullopt;
  const std::optional<unfold::Refusals> refusals = known_throws(program, searched);
  if (!refusals) return std::nullopt;
  const auto source = task.target.front_end();
  const auto proof = attempted(task, *source, *refusals);
  verdict::Proved evidence{.by = verdict::Proved::By::trees, .has_given_up = !proof};
  if (!proof) {
    const auto& [kind, reason, where] = proof.error();
    const report::PlaceInSource at =
        where ? report::describe(*source, *where) : report::PlaceInSource{};
    evidence.induction.open_on_trees = fmt::format(
        "{}{}{}",
        kind == unfold::Unproved::Kind::open ? "no summary was found to exclude that " : "", reason,
        at.line == 0 ? "" : " at " + report::shown(at));
    return evidence;
  }
  evidence.induction = described(proof.value(), program, *source);
  for (const auto& [at, refusal] : *refusals)
    evidence.open.insert(obligation_at({semantics::OutcomeKind::exception, at}));
  // Only --keeps and unfolding take an input for invalid on which the invariant ends in an error.
  if (!keeps && !task.unfolded && !task.bounds.counts_levels)
    for (const auto& [kind, at] : proof.value().errors_of_invariant)
      evidence.open.insert(obligation_at({kind, at}));
  return evidence;
}

}  // namespace heapsum::check
