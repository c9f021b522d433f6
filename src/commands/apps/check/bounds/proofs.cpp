// SPDX-License-Identifier: Apache-2.0
#include "proofs.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/projects/proof_gaps.hpp>
#include <heapsum/prover/targets.hpp>

#include "obligations.hpp"
#include "passes.hpp"

namespace heapsum::check {

namespace {

/// The prover gets about half of what --max-work gives the method.
ProofWork work_of_proof(const task::Rung& rung, Effort effort) {
  constexpr std::uint64_t kPartForBrief = 30;
  prover::Limits limits{.budget = rung.how.budget.until(rung.deadline)};
  if (effort == Effort::brief) {
    limits.steps /= kPartForBrief;
    limits.solver_work /= kPartForBrief;
  }
  if (const auto work = rung.how.budget.work()) return {limits, *work / 2};
  return {limits};
}

/// An abstract model would answer in the place of such a method.
bool has_unknown_of_jdk(const programs::Target& searched, const programs::Wanted& wanted) {
  return std::ranges::any_of(java_options(wanted).unknown, [&](const std::string& pattern) {
    return pattern.starts_with("java.") ||
           std::ranges::any_of(java_of(searched).value().unknown, [&](const auto& u) {
             return classfile::is_of_the_runtime(u.owner) &&
                    lower::names_method(pattern, u.owner, u.method);
           });
  });
}

/// Returns a kind of input that the search lacks with any amount of code. A proof would be of no use then, and so would its lowering.
std::optional<std::string> lasting_gap(const programs::Target& searched) {
  for (std::string& gap : programs::gaps_beside_stubs(searched))
    if (std::ranges::count(java_of(searched).value().assumed, gap) > 0) return std::move(gap);
  return {};
}

/// One instruction that may throw one class is one entry.
report::Proof described_proof(const prover::TargetProof& found) {
  report::Proof proof{.why_not = found.proof.why_not.value_or(""),
                      .loops = static_cast<std::uint32_t>(found.proof.by.loops.size())};
  std::set<std::tuple<std::string, std::uint32_t, bool, std::string, syntax::ExprId>> all;
  for (const prover::Obligation& o : found.proof.open) {
    const syntax::Program& program = found.target->program;
    const std::uint32_t offset = program[o.where].where.begin;
    const bool is_failure = o.kind != semantics::OutcomeKind::unsupported;
    all.emplace(program.source.file_at(offset), program.source.place(offset).line, is_failure,
                subject_of(o, java_of(*found.target).value()),
                is_failure ? o.where : syntax::ExprId{});
  }
  for (const auto& [file, line, is_failure, what, instruction] : all)
    proof.open.push_back({what, {.line = line, .text = {}, .file = file}, is_failure});
  return proof;
}

verdict::Proved evidence_by_models(const prover::TargetProof& found, ProofLimit limit) {
  verdict::Proved evidence{.by = verdict::Proved::By::models,
                           .has_given_up = found.proof.why_not.has_value(),
                           .limit = sentence_of(limit),
                           .proof = described_proof(found)};
  if (evidence.has_given_up) return evidence;
  for (const auto& instruction : instructions_of(found.proof.open, *found.target))
    if (instruction)
      evidence.open.insert(*instruction);
    else
      evidence.has_more_open = true;
  return evidence;
}

}  // namespace

verdict::Proved evidence_of(const BeyondBounds& shown, verdict::Proved::By by,
                            const std::set<Site>& overflows) {
  verdict::Proved evidence{.by = by,
                           .has_given_up = shown.report.shows == report::Induction::Shows::nothing,
                           .has_more_open = shown.may_overflow,
                           .limit = sentence_of(shown.limit),
                           .induction = shown.report};
  for (const Site& site : shown.open) evidence.open.insert(obligation_at(site));
  if (shown.may_overflow)
    for (const Site& site : overflows) evidence.open.insert(obligation_at(site));
  return evidence;
}

const Proofs::Found& Proofs::of(std::size_t at, const task::Rung& rung, Effort effort) {
  auto& [brief, full] = slots_[at];
  // A brief rung tries nothing, and takes the best that is known.
  const bool is_brief =
      rung.most ? !full.found.evidence : effort == Effort::brief || brief.is_final;
  auto& [kept, given, is_final] = is_brief ? brief : full;
  kept.is_late = false;
  if (kept.evidence || rung.most || !targets_.list().project) return kept;
  kept.is_late = rung.is_over();
  const auto left =
      rung.deadline ? *rung.deadline - task::Clock::now() : task::Clock::duration::max();
  if (kept.is_late || left / 2 < given) return kept;
  // Contracts and concrete runs are left to the search and to beyond_bounds.hpp.
  const auto searched = targets_.of(at).code(rung.deadline);
  if (!searched || !searched.value()->clauses.empty() ||
      has_unknown_of_jdk(*searched.value(), targets_.list().project->wanted()) ||
      rung.how.mode.policy == semantics::PolicyName::concrete ||
      !(effort == Effort::brief ? pass::kBriefProver : pass::kFullProver).runs())
    return kept;
  if (const auto gap = lasting_gap(*searched.value())) {
    kept.evidence = evidence_by_models({{gap}}, ProofLimit::none);
    is_final = true;
    return kept;
  }
  const ProofWork work = work_of_proof(rung, effort);
  const prover::TargetProof found = prover::prove(targets_.list(), at, work.limits());
  kept.is_late = found.proof.why_not == prover::kBudgetIsOver;
  given = left;
  if (kept.is_late) return kept;
  kept.evidence = evidence_by_models(found, work.reached_by(found.proof));
  is_final = found.proof.is_complete() || found.proof.exhausted == prover::Exhausted::nothing;
  if (found.proof.why_not) return kept;
  kept.grounds.grounds = java_of(*found.target).value().grounds;
  kept.grounds.reached = java_of(*found.target).value().reached;
  return kept;
}

}  // namespace heapsum::check
