// SPDX-License-Identifier: Apache-2.0
#include "proofs.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include <heapsum/prover/targets.hpp>

#include "grounds/verdict.hpp"

namespace heapsum::check {

namespace {

constexpr Work kWorkAfterProof = 300'000;

/// The prover gets about half of what --max-work gives the method.
ProofWork work_of_proof(const task::Rung& rung) {
  prover::Limits limits{.budget = rung.how.budget.until(rung.deadline)};
  if (auto& end = limits.budget.deadline) *end -= (*end - task::Clock::now()) / 2;
  if (const auto work = rung.how.budget.work()) return {limits, *work / 2};
  return {limits};
}

std::string without_qualifiers(const std::string& name) {
  return name.substr(name.find_last_of("./$") + 1);
}

/// One instruction that may throw one class is one entry.
report::Proof described_proof(const prover::TargetProof& found) {
  report::Proof proof{.why_not = found.proof.why_not.value_or(""),
                      .loops = static_cast<std::uint32_t>(found.proof.by.loops.size())};
  std::set<std::tuple<std::string, std::uint32_t, bool, std::string, syntax::ExprId>> all;
  for (const prover::Obligation& o : found.proof.open) {
    const syntax::Program& program = found.target->program;
    const auto& classes = found.target->java.value().classes;
    const std::uint32_t offset = program[o.where].where.begin;
    const bool is_failure = o.kind != semantics::OutcomeKind::unsupported;
    const auto name = is_failure ? classes.find(o.what) : classes.end();
    all.emplace(program.source.file_at(offset), program.source.place(offset).line, is_failure,
                name == classes.end() ? o.what : without_qualifiers(name->second),
                is_failure ? o.where : syntax::ExprId{});
  }
  for (const auto& [file, line, is_failure, what, instruction] : all)
    proof.open.push_back({what, {.line = line, .text = {}, .file = file}, is_failure});
  return proof;
}

/// The two programs share only their lines. Where a line has as many failing expressions as open instructions, they are the same.
bool are_all_confirmed(const report::Proof& proof, const std::vector<report::Defect>& defects) {
  using Line = std::tuple<std::string, std::uint32_t, std::string>;
  std::map<Line, std::size_t> open;
  for (const report::Proof::Open& o : proof.open) {
    if (!o.is_failure) return false;
    ++open[{o.where.file, o.where.line, o.what}];
  }
  std::map<Line, std::set<std::string>> failing;
  for (const report::Defect& d : defects) {
    const std::string thrown = d.kind == semantics::OutcomeKind::exception
                                   ? without_qualifiers(d.exception)
                                   : prover::name_of_error(d.kind);
    failing[{d.where.file, d.where.line, thrown}].insert(d.where.text);
  }
  return std::ranges::equal(open, failing, [](const auto& a, const auto& b) {
    return a.first == b.first && a.second == b.second.size();
  });
}

void cover_all_inputs(CheckedMethod& m) {
  m.method.reasons.clear();
  m.method.induction = {.shows = report::Induction::Shows::all};
  m.coverage = Coverage::all;
  m.left_out_by = {};
  m.is_stopped = m.is_cut_short = m.is_late = m.is_out_of_work = false;
  for (report::Property& p : m.properties)
    if (p.standing == report::Standing::open) p.standing = report::Standing::pass;
}

void refute_proof(CheckedMethod& m) {
  if (std::ranges::count(m.method.reasons, task::kRefutedProof) == 0)
    m.method.reasons.emplace_back(task::kRefutedProof);
  m.coverage = Coverage::open;
}

}  // namespace

bool Proofs::try_proof(std::size_t at, const task::Rung& rung) {
  Slot& slot = slots_[at];
  if (slot.proof || rung.most || !targets_.list().project || rung.is_over()) return true;
  const auto left =
      rung.deadline ? *rung.deadline - task::Clock::now() : task::Clock::duration::max();
  if (left / 2 < slot.given) return true;
  // Contracts and concrete runs are left to the search and to beyond_bounds.hpp.
  const auto searched = targets_.of(at).code(rung.deadline);
  if (!searched || !searched.value()->clauses.empty() ||
      rung.how.mode.policy == semantics::PolicyName::concrete)
    return true;
  const ProofWork work = work_of_proof(rung);
  const prover::TargetProof found = prover::prove(targets_.list(), at, work.limits());
  if (found.proof.why_not == prover::kBudgetIsOver) {
    slot.given = left;
    return false;
  }
  slot.proof = described_proof(found);
  slot.limit = work.reached_by(found.proof);
  if (found.proof.why_not) return true;
  slot.grounds.grounds = found.target->java.value().grounds;
  slot.grounds.reached = found.target->java.value().reached;
  return true;
}

bool Proofs::apply(std::size_t at, CheckedMethod& searched) {
  const Slot& slot = slots_[at];
  searched.method.proof = slot.proof;
  name_limit(slot.limit, searched);
  if (!slot.proof || !slot.proof->why_not.empty()) return false;
  if (slot.proof->is_complete() && !searched.defects.empty()) refute_proof(searched);
  if (searched.coverage == Coverage::all) return true;
  // A proof covers what bounds and limits leave out, but not the inputs that lowering does.
  if (!searched.gaps_of_program.empty()) {
    searched.method.proof = {.why_not = searched.gaps_of_program.front()};
    return false;
  }
  if (searched.method.vacuous || searched.method.options.mode.empty() ||
      !searched.unconfirmed.empty() || !are_all_confirmed(*slot.proof, searched.defects))
    return false;
  cover_all_inputs(searched);
  targets_.add_grounds(at, slot.grounds);
  return true;
}

CheckedMethod Proofs::around(std::size_t at, const task::Rung& rung, bool may_prove,
                             const Search& search) {
  if (!may_prove) return search(rung);
  const bool is_in_time = try_proof(at, rung);
  const auto decides = [&](CheckedMethod& m) {
    const bool was_stopped = m.coverage != Coverage::all && (m.is_late || rung.is_over());
    const bool is_decided = apply(at, m);
    // The paths, invariants and proof of a report must not depend on the clock, so a longer turn repeats such an attempt.
    m.is_late |= !is_in_time || (is_decided && was_stopped);
    return is_decided;
  };
  if (const auto& proof = slots_[at].proof; proof && proof->is_complete() && !rung.most) {
    task::Rung brief{rung.how, rung.deadline, kWorkAfterProof};
    brief.how.budget.bookmark = nullptr;
    brief.how.budget.work_share =
        std::min(kWorkAfterProof, rung.how.budget.work().value_or(kWorkAfterProof));
    CheckedMethod m = search(brief);
    if (decides(m)) return m;
  }
  CheckedMethod m = search(rung);
  decides(m);
  return m;
}

}  // namespace heapsum::check
