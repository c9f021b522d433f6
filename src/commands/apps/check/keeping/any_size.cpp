// SPDX-License-Identifier: Apache-2.0
#include "any_size.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/projects/targets.hpp>
#include <heapsum/prover/any_size.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/clauses.hpp>

#include "bounds/proof_work.hpp"
#include "on_trees.hpp"
#include "passes.hpp"
#include "read_only.hpp"

namespace heapsum::check {

namespace {

using OpenOfSize = prover::SizeProof::Open;

bool has_written_recursion(const syntax::Program& program) {
  const syntax::CallGraph code(program);
  std::set<syntax::MethodId> implied;
  for (const syntax::MethodId m : syntax::implied_invariants(program))
    implied.merge(code.reached(program[m].body));
  return std::ranges::any_of(code.reached(program[program.entry].body), [&](syntax::MethodId m) {
    return !program[m].is_library && !implied.contains(m) && code.is_recursive(m);
  });
}

std::string sentence_about(const OpenOfSize& open, const programs::Target& target,
                           const report::FrontEnd& source) {
  using enum OpenOfSize::What;
  const report::PlaceInSource at =
      open.where ? task::as_written(target, report::describe(source, *open.where))
                 : report::PlaceInSource{};
  const bool is_users = open.where && at.line != 0 && source.is_users(*open.where);
  const std::string place = is_users ? " at " + report::shown(at) : " in the JDK";
  switch (open.what) {
    case loop: return fmt::format("the loop{} {}", place, open.text);
    case unsupported: return fmt::format("there is no rule for {}{}", open.text, place);
    case failure: return fmt::format("{}{} is not ruled out", open.text, place);
    case test_of_invariant:
      return is_users
                 ? fmt::format("the test {}{} may reject the result", at.readable_text(), place)
                 : "the invariant may reject the result";
    case limit: break;
  }
  return open.text;
}

report::Induction induction_of(const prover::SizeProof& proof, const programs::Target& target,
                               const report::FrontEnd& source) {
  report::Induction shown{.shows = report::Induction::Shows::part,
                          .is_any_size = true,
                          .structures = proof.has_list    ? "lists"
                                        : proof.has_array ? "arrays"
                                                          : "inputs"};
  for (const auto& [head, loop] : proof.by.loops)
    if (source.is_users(head))
      shown.loops.push_back(
          {task::as_written(target, report::describe(source, head)), 0, loop.invariants});
  return shown;
}

void prove_by_positions(const task::Task& task, const unfold::TreeTask& known, KeptBy kept,
                        BeyondBounds& into) {
  const auto source = task.target.front_end();
  const syntax::Roles roles = source->roles();
  prover::SizeTask subject = size_task(task, roles, *source);
  if (kept == KeptBy::effects) subject.invariants = prover::Rules::Invariants::only_assumed;
  subject.null_arguments = {std::from_range, known.null_arguments};
  for (const auto& [at, refusal] : known.refusals)
    if (refusal == unfold::Refusal::on_any_input)
      subject.refusals.insert(at);
    else if (refusal == unfold::Refusal::on_null_argument)
      subject.refusals_of_null.insert(at);
  const ProofWork work = work_of_positions(task);
  const prover::SizeProof proof = prover::prove_by_positions(subject, work.limits());
  std::set<report::TrustedFact> trusted;
  if (proof.needs_bound) trusted.insert(bound_on_sizes());
  // A recursion that is no loop is the matter of the proof on trees, and so is the reason.
  if (into.any_size && proof.open && proof.open->what == OpenOfSize::What::unsupported) return;
  verdict::Proved& evidence =
      into.any_size.emplace(verdict::Proved::By::any_size, proof.open.has_value());
  if (!proof.open) {
    evidence.open = refusals_of(known);
    evidence.induction = induction_of(proof, task.target, *source);
    evidence.induction.trusted = trusted;
    into.by_size.owned_parameters = proof.owned_parameters;
    return;
  }
  const ProofLimit limit =
      work.reached_by({.why_not = proof.open->text, .exhausted = proof.exhausted});
  evidence.induction.why_not_any_size =
      proof.open->what == OpenOfSize::What::limit && limit != ProofLimit::none
          ? sentence_of(limit)
          : sentence_about(*proof.open, task.target, *source);
  if (proof.keeps_invariants && kept == KeptBy::proof && (trusted.empty() || java_of(task.target)))
    into.by_size.of_invariants.emplace(proof_by_effects(task.program())).induction.trusted =
        trusted;
}

}  // namespace

ProofWork work_of_positions(const task::Task& task) {
  constexpr std::uint64_t kSteps = 6'000'000, kSolverWork = 60'000'000, kTimesWork = 8;
  prover::Limits limits{kSteps, kSolverWork, task.settings.budget.until(task.deadline)};
  limits.budget.account = nullptr;
  return {limits, task.settings.budget.max_work.transform(
                      [&](Work most) { return std::min(most, kSolverWork) * kTimesWork; })};
}

prover::SizeTask size_task(const task::Task& of, const syntax::Roles& roles,
                           const report::FrontEnd& source) {
  const syntax::Program& program = of.program();
  prover::SizeTask task{.program = program,
                        .roles = roles,
                        .has_lawful_elements = task::shown_options(of).has_lawful_elements};
  task.name_of_variable = [&](const std::string& name) {
    return program.temporaries.contains(name) ? "" : source.variable_name(name);
  };
  task.name_of_field = [&](syntax::FieldOf f) {
    return syntax::field(program, f).is_ghost ? "" : source.field_name(f.first, f.second);
  };
  return task;
}

report::TrustedFact bound_on_sizes() {
  return {"bounded-sizes", fmt::format("no list or array ever holds more than 2^{} elements",
                                       prover::kBitsOfElements)};
}

void prove_for_every_size(const task::Task& task, const verdict::Table& searched, KeptBy kept,
                          BeyondBounds& into) {
  const syntax::Program& program = task.program();
  const bool is_recursive = has_written_recursion(program);
  const auto try_trees = [&] {
    std::optional<verdict::Proved> proof =
        pass::kTrees.runs() ? proof_on_trees(task, searched) : std::nullopt;
    if (proof && (!into.any_size || !proof->has_given_up)) into.any_size = std::move(proof);
    into.by_size.writes_only_tree = into.is_of_any_size();
  };
  if (is_recursive) try_trees();
  if (into.is_of_any_size()) return;
  if (syntax::keeps_invariants(program) && !task.input && program.by_contract.empty())
    if (const auto known = with_known_failures(program, searched); known && pass::kPositions.runs())
      prove_by_positions(task, *known, kept, into);
  if (!is_recursive && !into.is_of_any_size()) try_trees();
}

bool is_never_reached(const task::Task& task, const syntax::Roles& roles, syntax::ExprId at) {
  if (has_written_recursion(task.program()) || !pass::kPositions.runs()) return false;
  const auto source = task.target.front_end();
  prover::SizeTask subject = size_task(task, roles, *source);
  subject.invariants = prover::Rules::Invariants::only_assumed;
  subject.only_at = at;
  const prover::SizeProof proof =
      prover::prove_by_positions(subject, work_of_positions(task).limits());
  return !proof.open && !proof.needs_bound;
}

}  // namespace heapsum::check
