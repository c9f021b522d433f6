// SPDX-License-Identifier: Apache-2.0
#include "analyses.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/task/bookmark.hpp>

#include "bounds/any_length.hpp"
#include "keeping/any_size.hpp"
#include "keeping/on_trees.hpp"
#include "keeping/ownership/ownership.hpp"
#include "keeping/read_only.hpp"
#include "keeping/refusals.hpp"
#include "obligations.hpp"
#include "passes.hpp"

namespace heapsum::check {

namespace {

constexpr Work kWorkOfBriefSearch = 300'000;
// Free lengths get this work, and so many times that of the search within bounds.
constexpr Work kForAnyLength = 200'000, kTimesForAnyLength = 2;

task::Rung with_half_the_time(task::Rung rung) {
  if (rung.deadline) *rung.deadline -= (*rung.deadline - task::Clock::now()) / 2;
  return rung;
}

/// With more work, the search would have come to the same result.
bool had_enough_work(const CheckedMethod& brief) {
  return brief.work < kWorkOfBriefSearch && !brief.is_out_of_work && !brief.needs_code &&
         brief.table.unconfirmed().empty() &&
         !brief.table.open().gaps.contains(report::Gap::Kind::undecided);
}

bool may_not_end(const BeyondBounds& shown) {
  return shown.any_size && shown.any_size->induction.why_not_any_size.contains("may not end");
}

/// The method writes nothing that the invariant reads. Induction takes that as a proof, unless a loop may not end.
BeyondBounds shown_with_size(const task::Task& task, const verdict::Table& searched,
                             std::uint32_t rounds) {
  BeyondBounds first;
  prove_for_every_size(task, searched, KeptBy::effects, first);
  BeyondBounds all = beyond_bounds(task, {rounds, !may_not_end(first)}, Effort::full);
  all.any_size = std::move(first.any_size);
  all.by_size = std::move(first.by_size);
  return all;
}

BeyondBounds shown_for_any_length(const task::Task& task, Effort effort, CheckedMethod& searched) {
  const report::MethodCheck& row = searched.table.search()->row;
  task::Task rest = row.assumes_separation ? lazily(task) : task;
  rest.settings.budget.spend(searched.work - task::kWorkOfSetup);
  const Work more = kForAnyLength / (effort == Effort::brief ? kPartForBriefInduction : 1);
  AnyLength found = for_any_length(std::move(rest), kTimesForAnyLength * searched.work + more);
  searched.work += found.work;
  // The search has then seen each path, and has dropped only those on objects that share a part.
  if (row.assumes_separation && found.complete == row.complete)
    std::erase_if(found.shown.open, [&](const Site& site) {
      return !std::ranges::contains(searched.table.confirmed(), obligation_at(site),
                                    &verdict::Confirmed::expression);
    });
  return std::move(found.shown);
}

}  // namespace

void add_proofs_of_searched(const task::Task& task, const Beyond& beyond, Effort effort,
                            task::Reporter& reporter, CheckedMethod& searched) {
  using enum verdict::Proved::By;
  using enum report::Gap::Kind;
  verdict::Table& table = searched.table;
  const verdict::Open open = table.open();
  if (searched.is_replaced()) return;
  if (!beyond.rounds || !open.has_gap_of_search() || open.gaps.contains(unexplored) ||
      !table.unconfirmed().empty())
    return;
  reporter.doing("induction on " + table.search().value().row.entry);
  searched.shown = beyond.shown;
  // These proofs leave a throw open as a whole, so they do not show that it refuses only empty structures.
  const auto add_coarse = [&](verdict::Proved proof) {
    proof.has_more_open |= std::ranges::any_of(table.confirmed(), [](const verdict::Confirmed& c) {
      return c.defect.kept.is_emptiness_open;
    });
    table.add(std::move(proof));
  };
  const bool is_read_only = leaves_invariants_alone(task.target);
  // A proof for every size also shows that a loop or a recursion ends, so it comes before that by effects.
  const bool waits_for_size = is_read_only && pass::kInduction.runs() && effort == Effort::full &&
                              !open.gaps.contains(missing_input) && repeats(task.target);
  if (is_read_only && !waits_for_size) table.add(proof_by_effects(task.program()));
  // No proof makes up for missing inputs, so it could only shorten the list of reasons.
  if (open.gaps.contains(missing_input)) effort = Effort::brief;
  if (!searched.has_unexplored && open.gaps.contains(arrays) &&
      open.gaps.size() == 1 + open.gaps.count(limit) && pass::kFreeLengths.runs()) {
    add_coarse(evidence_of(shown_for_any_length(task, effort, searched), lengths));
    if (table.open().is_proved) return;
  }
  if (!pass::kInduction.runs()) return;
  // Induction does not depend on the bounds, so it is tried once.
  if (!searched.shown)
    searched.shown = waits_for_size ? shown_with_size(task, table, *beyond.rounds)
                                    : beyond_bounds(task, {*beyond.rounds, is_read_only}, effort);
  BeyondBounds& shown = *searched.shown;
  if (waits_for_size && !may_not_end(shown)) table.add(proof_by_effects(task.program()));
  add_coarse(evidence_of(shown, induction, searched.overflows));
  // Only a proof for every size tells the calls with a null argument from the others.
  const bool excuses_null = std::ranges::any_of(table.confirmed(), [](const verdict::Confirmed& c) {
    return c.defect.kept.refusal == kNullArgument;
  });
  if (open.gaps.contains(missing_input)) return;
  if (!shown.any_size && effort == Effort::full && (!table.open().is_proved || excuses_null))
    prove_for_every_size(task, table, is_read_only ? KeptBy::effects : KeptBy::proof, shown);
  // What the clock has left of this proof may close the table, but the report must not depend on the clock.
  searched.is_late |= shown.any_size && !shown.is_of_any_size() &&
                      task.settings.budget.until(task.deadline).is_expired();
  if (shown.by_size.of_invariants) table.add(*shown.by_size.of_invariants);
  if (!shown.any_size || (table.open().is_proved && !shown.is_of_any_size())) return;
  table.add(*shown.any_size);
  if (shown.any_size->induction.is_depth_open && table.open().is_proved)
    table.add(premise_of_depth(beyond.accepted));
}

CheckedMethod Analyses::attempt(std::size_t at, const task::Rung& rung, Beyond beyond) {
  if (!beyond.rounds) return searches_.searched(at, rung.how, rung.deadline, beyond);
  if (beyond.is_first) return first_attempt(at, rung, std::move(beyond));
  const Proofs::Found& proof = proofs_.of(at, with_half_the_time(rung), Effort::full);
  CheckedMethod m = searches_.searched(at, rung.how, rung.deadline, beyond);
  add_proof(at, proof, m);
  return m;
}

/// The work of a brief search is not charged if a longer one replaces it, so that the longer one gets as far as it would alone.
CheckedMethod Analyses::first_attempt(std::size_t at, const task::Rung& rung, Beyond beyond) {
  const bool is_java = targets_.list().project != nullptr;
  if (is_java && !rung.is_over()) static_cast<void>(targets_.of(at).code(rung.deadline));
  // Once the method is proved, induction can only add its invariants to the report, which is worth little work.
  const Proofs::Found& early = proofs_.of(at, with_half_the_time(rung), Effort::brief);
  const bool was_proof_late = early.is_late;
  const Effort induction = early.is_complete() ? Effort::brief : Effort::full;
  const Work given = rung.how.budget.work().value_or(~Work{0});
  task::Bookmark pause, *bookmark = rung.how.budget.bookmark;
  const bool is_resumed = bookmark != nullptr && !bookmark->nodes.empty();
  task::Rung brief = is_java ? with_half_the_time(rung) : rung;
  brief.how.budget.work_share = std::min(kWorkOfBriefSearch, given);
  if (bookmark != nullptr) brief.how.budget.bookmark = &pause;
  // A proof on trees that is cut short would have to begin again.
  CheckedMethod m =
      searches_.searched(at, brief.how, brief.deadline, beyond, induction, rung.deadline);
  const bool was_late = m.is_late || (brief.is_over() && m.table.open().has_gap_of_search());
  const bool is_whole = !was_late && !(is_resumed && m.has_unexplored) &&
                        (given <= kWorkOfBriefSearch || had_enough_work(m));
  if (bookmark != nullptr && !is_resumed && (is_whole || was_late)) *bookmark = std::move(pause);
  m.is_late = was_late || was_proof_late;

  // Once every property fails, a proof can change only the exit code beside excused defects.
  const bool is_lost =
      m.has_defect() && m.table.search().value().properties.empty() && !settings_.failing;
  // The abstract models would spend seconds on a recursive invariant that is already proved.
  const bool is_won = m.shown && m.shown->is_of_any_size() && is_done(m) &&
                      m.table.search().value().row.options.keeps_invariants;
  const Proofs::Found& proof = proofs_.of(at, is_whole ? rung : with_half_the_time(rung),
                                          is_lost || is_won ? Effort::brief : Effort::full);
  add_proof(at, proof, m);
  if (is_whole || is_done(m) || (rung.is_over() && !m.is_out_of_work)) return m;
  // A longer search would not begin, and would hide what this one has seen.
  if (searches_.has_ended()) {
    m.is_late = true;
    return m;
  }

  if (!was_late && !m.needs_code && induction == Effort::full) beyond.shown = m.shown;
  CheckedMethod longer = searches_.searched(at, rung.how, rung.deadline, beyond);
  longer.table.inherit(std::move(m.table), verdict::Table::Inherited::new_defects);
  add_proof(at, proof, longer);
  longer.is_late |= was_late;
  return longer;
}

/// The paths and the proof of a report must not depend on the clock, so a longer turn repeats an attempt whose proof was late.
void Analyses::add_proof(std::size_t at, const Proofs::Found& proof, CheckedMethod& searched) {
  searched.is_late |= proof.is_late;
  if (!proof.evidence) return;
  searched.table.add(*proof.evidence);
  if (searched.table.open().rests_on_models) targets_.add_grounds(at, proof.grounds);
}

/// A proof speaks of failures, and not of their causes. A longer search may come to a known failure without a null argument, or
/// through other calls, and that is a new defect or gives a new label. The proof on trees also shows the cause of each refusal.
bool Analyses::is_done(const CheckedMethod& searched) const {
  const verdict::Table& table = searched.table;
  const bool knows_refusals = searched.shown && searched.shown->is_of_any_size();
  const verdict::Open open = table.open();
  const auto is_final = [&](const verdict::Confirmed& failure) {
    const report::Defect& d = failure.defect;
    if (knows_refusals && !d.kept.refusal.empty() && !settings_.failing) return true;
    return !d.cause || (!settings_.failing && d.cause->null_arguments.empty() &&
                        (open.rests_on_models || !d.thrown_at));
  };
  return open.is_proved && std::ranges::all_of(table.confirmed(), is_final);
}

}  // namespace heapsum::check
