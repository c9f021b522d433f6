// SPDX-License-Identifier: Apache-2.0
#include "beyond_bounds.hpp"

#include <algorithm>

#include <heapsum/attempts/ladder.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/prover/prove.hpp>
#include <heapsum/syntax/loops.hpp>
#include <heapsum/task/clauses.hpp>

namespace heapsum::check {

namespace {

using Shows = report::Induction::Shows;

BeyondBounds nothing(std::string why_not) {
  BeyondBounds result;
  result.report.why_not = std::move(why_not);
  return result;
}

/// A proof decides what no search can, so a small limit on work lowers only the extra work for written invariants.
ProofWork work_of_induction(const task::Task& task, Effort effort) {
  constexpr std::uint64_t kSteps = 150'000, kSolverWork = 500'000, kTimesWork = 32;
  prover::Limits limits{kSteps, kSolverWork, task.settings.budget.until(task.deadline)};
  // Whoever writes loop invariants asks for a proof, and each clause adds queries to it.
  constexpr std::uint64_t kTimesForWrittenInvariants = 20;
  if (task.target.contracts.primitives.loop_head) {
    limits.steps *= kTimesForWrittenInvariants;
    limits.solver_work *= kTimesForWrittenInvariants;
  }
  if (effort == Effort::brief) {
    limits.steps /= kPartForBriefInduction;
    limits.solver_work /= kPartForBriefInduction;
  }
  limits.budget.account = nullptr;
  const auto work = task.settings.budget.work();
  if (!work || *work >= limits.solver_work) return {limits};
  return {limits, std::max(kSolverWork, kTimesWork * *work)};
}

}  // namespace

void leave_time_for_induction(const syntax::Program& program, explore::Budget& budget) {
  constexpr int kPart = 5;
  if (!budget.deadline) return;
  const syntax::CallGraph code(program);
  const auto has_loop = [&](const syntax::Method& m) {
    return !syntax::loops_in(program, code, m.body).empty();
  };
  if (std::ranges::none_of(program.methods, has_loop) && !code.leads_to_recursion(program.entry))
    return;
  const task::Clock::duration left = *budget.deadline - task::Clock::now();
  if (left.count() > 0) *budget.deadline -= left / kPart;
}

BeyondBounds beyond_bounds(const task::Task& task, InductionWish wish, Effort effort) {
  const syntax::Program& program = task.program();
  prover::Rules rules{wish.rounds, static_cast<bool>(java_of(task.target)),
                      task.target.contracts.primitives};
  const ProofWork work = work_of_induction(task, effort);
  prover::Proof proof{.why_not = ""};
  if (wish.keeps_by_effects) {
    // Many such methods cannot fail on any input, and the invariant may be beyond the prover.
    rules.invariants = prover::Rules::Invariants::ignored;
    proof = prover::prove_properties(program, rules, work.limits());
    rules.invariants = prover::Rules::Invariants::only_assumed;
  }
  if (!proof.is_complete())
    if (prover::Proof other = prover::prove_properties(program, rules, work.limits());
        !other.why_not || proof.why_not)
      proof = std::move(other);
  BeyondBounds result = nothing(proof.why_not.value_or(""));
  result.limit = work.reached_by(proof);
  if (proof.why_not) return result;
  result.report.shows = Shows::part;
  for (const prover::Obligation& o : proof.open) {
    if (!is_allowed(program, o.where)) result.open.insert({o.kind, o.where});
    result.may_overflow |= o.what == prover::kMayOverflow;
  }
  for (const auto& [head, loop] : proof.by.loops)
    result.report.loops.push_back({task::as_written(task.target, report::describe(program, head)),
                                   loop.rounds, loop.invariants});
  for (const auto& [method, r] : proof.by.recursions)
    result.report.recursions.push_back({r.method, r.invariants, r.measure});
  return result;
}

}  // namespace heapsum::check
