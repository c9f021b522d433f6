// SPDX-License-Identifier: Apache-2.0
#include "on_trees.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/loops.hpp>
#include <heapsum/task/clauses.hpp>
#include <heapsum/task/folding.hpp>
#include <heapsum/unfold/any_size.hpp>

#include "bounds/proof_work.hpp"
#include "method.hpp"
#include "obligations.hpp"
#include "refusals.hpp"

namespace heapsum::check {
namespace {

/// Whoever asks for --keeps wants this proof. Without it, the proof is only one more way beyond the bounds.
constexpr task::Work kWorkOnTrees = 10'000'000, kWorkOnTreesUnasked = 1'000'000;

bool walks_links(const syntax::Program& program) {
  const syntax::CallGraph code(program);
  return std::ranges::any_of(program.assumptions, [&](syntax::ExprId assumption) {
    return std::ranges::any_of(code.reached(assumption), [&](syntax::MethodId m) {
      return !program[m].is_library &&
             (code.is_recursive(m) || !syntax::loops_in(program, code, program[m].body).empty());
    });
  });
}

/// A method that is generated for a clause has no name in the source.
unfold::Names names_as_written(const programs::Target& target, const report::FrontEnd& source) {
  unfold::Names names = task::names_of(source);
  names.method = [&](syntax::MethodId m) {
    const std::string name = source.method_name(m);
    const report::PlaceInSource at = report::describe(source, target.program[m].body);
    const bool is_of_clause =
        name.contains('$') &&
        std::ranges::any_of(target.clauses, [&](const programs::ClausePlace& clause) {
          return clause.line == at.line && clause.file == at.file;
        });
    return is_of_clause ? "a clause of the contract" : name;
  };
  return names;
}

report::Induction described(const unfold::TreeProof& proof, const programs::Target& target,
                            const report::FrontEnd& source) {
  const syntax::Program& program = target.program;
  report::Induction shown{.shows = report::Induction::Shows::part, .is_any_size = true};
  for (const unfold::TreeProof::Summary& summary : proof.summaries)
    if (summary.loop)
      shown.loops.push_back(
          {task::as_written(target, report::describe(source, *summary.loop)), 0, summary.before});
    else
      shown.recursions.push_back({source.method_name(summary.method), summary.before,
                                  "each call gets fewer nodes", summary.after});
  if (proof.needs_bound) shown.trusted.insert(bound_on_trees());
  if (!program.is_from_class_files() && !program.stack) return shown;
  shown.is_depth_open = proof.depth == unfold::TreeProof::Depth::deep;
  if (proof.depth == unfold::TreeProof::Depth::shallow)
    shown.trusted.insert(
        {"shallow-recursion", "a recursion over a balanced tree does not overflow the stack"});
  return shown;
}

void add_passes(const unfold::Plan& plan, const report::FrontEnd& source,
                report::Induction& shown) {
  for (const syntax::MethodId m : plan.other_passes)
    shown.other_passes.push_back(source.method_name(m));
  for (const unfold::Recursion& pass : plan.recursions)
    if (const std::string name = source.method_name(pass.method);
        !plan.other_passes.empty() && std::ranges::count(shown.passes, name) == 0)
      shown.passes.push_back(name);
}

}  // namespace

report::TrustedFact bound_on_trees() {
  return {"bounded-trees",
          fmt::format("no tree ever has more than 2^{} nodes", unfold::kBitsOfNodes)};
}

unfold::Limits limits_on_trees(const task::Task& task, const unfold::Costs& costs) {
  const task::Work most =
      std::min(task.settings.budget.max_work.value_or(~task::Work{0}),
               syntax::keeps_invariants(task.program()) ? kWorkOnTrees : kWorkOnTreesUnasked);
  constexpr unsigned kEffortOfQuery = 10'000;
  unfold::Limits limits{.of_solver = {kEffortOfQuery, task.settings.budget.until(task.deadline)},
                        .is_out_of_work = [&costs, most] { return costs.work > most; }};
  limits.of_solver.budget.account = nullptr;
  return limits;
}

std::optional<unfold::TreeTask> with_known_failures(const syntax::Program& program,
                                                    const verdict::Table& searched) {
  using enum unfold::Refusal;
  unfold::TreeTask task{program, {}};
  for (const verdict::Confirmed& failure : searched.confirmed()) {
    if (!failure.expression) return std::nullopt;
    const syntax::ExprId at(failure.expression->at);
    const report::Defect& d = failure.defect;
    // A method such as requireNonNull also serves as an assertion, so it may throw only for a null argument.
    if (d.thrown_at && (d.kept.refusal.empty() || d.cause->null_arguments.empty()))
      return std::nullopt;
    const bool is_of_null = d.kept.refusal == kNullArgument || d.thrown_at;
    if (!is_of_null && !std::holds_alternative<syntax::Throw>(program[at].node))
      return std::nullopt;
    unfold::Refusal& refusal =
        task.refusals.try_emplace(at, is_of_null ? on_null_argument : on_any_input).first->second;
    if (d.kept.is_emptiness_open && !is_of_null) refusal = on_empty_input;
    for (const std::size_t i : is_of_null ? d.cause->null_arguments : std::vector<std::size_t>{})
      task.null_arguments.insert(i + 1);
  }
  return task;
}

std::set<verdict::Obligation> refusals_of(const unfold::TreeTask& task) {
  using enum semantics::OutcomeKind;
  std::set<verdict::Obligation> all;
  for (const syntax::ExprId at : task.refusals | std::views::keys)
    all.insert(obligation_at({std::holds_alternative<syntax::Throw>(task.program[at].node)
                                  ? exception
                                  : null_dereference,
                              at}));
  return all;
}

void add_first_refusals(const task::Task& task, const Java& java, Beyond beyond,
                        task::Reporter& reporter, CheckedMethod& checked) {
  constexpr Work kWork = 100'000;
  if (!task.unfolded || !syntax::keeps_invariants(task.program()) || !checked.has_unexplored ||
      checked.is_late || !beyond.rounds || beyond.shown || task.bounds.k <= 1)
    return;
  task::Task small = task;
  small.bounds.k = 1;
  small.bounds.unwind = std::min(small.bounds.unwind, 1U);
  small.settings.budget.bookmark = nullptr;
  small.settings.budget.work_share = kWork;
  beyond.takes_turns = false;
  const CheckedMethod found = check_method(small, java, beyond, reporter);
  checked.is_late |= found.is_late;
  for (const verdict::Confirmed& failure : found.table.confirmed())
    if (!found.has_unexplored && !failure.defect.kept.refusal.empty() &&
        std::ranges::count(checked.table.confirmed(), failure.expression,
                           &verdict::Confirmed::expression) == 0)
      checked.table.add(failure);
}

verdict::Premise premise_of_depth(const task::BoundKinds& accepted) {
  const std::string why = "its recursion may grow with each node, and overflow the stack";
  verdict::Premise premise =
      accepted.rounds ? verdict::Premise::within_bounds(why)
                      : verdict::Premise{.sentence = why + "; --accept unwind accepts that"};
  premise.is_of_depth = true;
  return premise;
}

std::optional<verdict::Proved> proof_on_trees(const task::Task& task,
                                              const verdict::Table& searched) {
  const syntax::Program& program = task.program();
  const bool keeps = syntax::keeps_invariants(program);
  // Any proof holds of an invariant that no input satisfies. With --keeps, the search has a gap for that.
  if (task.input || !walks_links(program) || (!keeps && searched.search()->row.complete == 0))
    return std::nullopt;
  std::optional<unfold::TreeTask> subject = with_known_failures(program, searched);
  if (!subject) return std::nullopt;
  const auto source = task.target.front_end();
  const auto plan = task.unfolded ? *task.unfolded->plan : task::plan_of(task.target);
  if (!plan)
    return verdict::Proved{.by = verdict::Proved::By::any_size,
                           .induction = {.why_not_any_size = plan.error()}};
  // Only a search that unfolds is followed by one for the passes that are left out.
  if (!task.unfolded && !plan.value().other_passes.empty())
    return verdict::Proved{
        .by = verdict::Proved::By::any_size,
        .induction = {.why_not_any_size =
                          fmt::format("{} cannot be folded, which only --invariant unfold allows",
                                      source->method_name(plan.value().other_passes[0]))}};
  subject->plan = plan.value();
  subject->names = names_as_written(task.target, *source);
  unfold::Costs costs;
  const auto proof = unfold::prove_for_any_size(*subject, limits_on_trees(task, costs), costs);
  verdict::Proved evidence{.by = verdict::Proved::By::any_size, .has_given_up = !proof};
  if (const Budget budget = task.settings.budget.until(task.deadline);
      !proof && budget.is_expired()) {
    evidence.induction.why_not_any_size =
        sentence_of(budget.is_cancelled() ? ProofLimit::interrupt : ProofLimit::timeout);
    return evidence;
  }
  if (!proof) {
    const auto& [kind, reason, where] = proof.error();
    const report::PlaceInSource at =
        where ? task::as_written(task.target, report::describe(*source, *where))
              : report::PlaceInSource{};
    evidence.induction.why_not_any_size = fmt::format(
        "{}{}{}",
        kind == unfold::Unproved::Kind::open ? "no summary was found to exclude that " : "", reason,
        at.line == 0 ? "" : " at " + report::shown(at));
    return evidence;
  }
  evidence.induction = described(proof.value(), task.target, *source);
  add_passes(subject->plan, *source, evidence.induction);
  evidence.open = refusals_of(*subject);
  // Only --keeps and unfolding take an input for invalid on which the invariant ends in an error.
  if (!keeps && !task.unfolded && !task.bounds.counts_levels)
    for (const auto& [kind, at] : proof.value().errors_of_invariant)
      evidence.open.insert(obligation_at({kind, at}));
  return evidence;
}

}  // namespace heapsum::check
