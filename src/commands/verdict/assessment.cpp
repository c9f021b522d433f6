// SPDX-License-Identifier: Apache-2.0
#include "assessment.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/verdict/findings.hpp>

namespace heapsum::verdict {

namespace {

using report::Standing;
using Shows = report::Induction::Shows;

bool is_by_path(const Confirmed& failure) { return failure.by == Confirmed::By::path; }

/// Searches and proofs speak only of the runs that end, so an endless loop says nothing against them.
bool is_missed_by_search(const Confirmed& failure) {
  return !is_by_path(failure) && !failure.defect.is_endless_loop() && !is_of_contents(failure);
}

/// The prover refuses each call of a stub's method in a program with abstract models, so it shows that none runs.
bool discharges(Proved::By by, const Gap& gap) {
  return gap.is_of_search() || (by == Proved::By::models && gap.kind == Gap::Kind::stub);
}

const std::optional<Obligation>& named_for(Proved::By by, const Confirmed& failure) {
  return by == Proved::By::models ? failure.instruction : failure.expression;
}

bool is_complete(const Proved& proof) { return proof.open.empty() && !proof.has_more_open; }

class Assessor {
 public:
  Assessor(const Table& table, const Searched& search)
      : table_(table), search_(search), found_{.gaps = search.gaps} {}

  Assessment assess() && {
    apply_proofs_of_searched();
    for (const Proved& proof : table_.proofs())
      if (proof.by == Proved::By::any_size && !found_.is_proved)
        found_.induction->why_not_any_size = proof.induction.why_not_any_size;
    found_.coverage = coverage();
    judge_properties();
    for (const Proved& proof : table_.proofs())
      if (proof.by == Proved::By::models) apply_models(proof);
    apply_runs();
    if (table_.built()) apply_states(*table_.built());
    return std::move(found_);
  }

 private:
  /// A proof by effects says nothing of failures, and cannot list those inside the library.
  [[nodiscard]] bool leaves_open(const Proved& proof, const Obligation& o) const {
    const auto is_its_invariant = [&](const Searched::Property& p) {
      return p.kind == report::OutcomeKind::invariant && p.obligation == o;
    };
    return proof.open.contains(o) || (proof.by == Proved::By::effects &&
                                      std::ranges::none_of(search_.properties, is_its_invariant));
  }

  /// Returns a failing path that the proof rules out. Such a proof covers nothing.
  [[nodiscard]] const Confirmed* contradiction(const Proved& proof) const {
    const auto at = std::ranges::find_if(table_.confirmed(), [&](const Confirmed& failure) {
      const auto& name = named_for(proof.by, failure);
      return is_by_path(failure) && (name ? !leaves_open(proof, *name) : is_complete(proof));
    });
    return at == table_.confirmed().end() ? nullptr : &*at;
  }

  /// Each obligation that the proof leaves open has a counterexample.
  [[nodiscard]] bool is_closed(const Proved& proof) const {
    std::set<Obligation> open = proof.open;
    for (const Confirmed& failure : table_.confirmed())
      if (const auto& name = named_for(proof.by, failure)) open.erase(*name);
    return open.empty() && !proof.has_more_open;
  }

  /// Proofs of one program leave open only what each of them does.
  void join(Proved proof) {
    if (!joint_) {
      joint_ = std::move(proof);
      return;
    }
    if (joint_->by == Proved::By::effects) std::swap(*joint_, proof);
    std::erase_if(joint_->open, [&](const Obligation& o) { return !leaves_open(proof, o); });
    joint_->has_more_open &= proof.has_more_open;
    joint_->induction.trusted.insert_range(proof.induction.trusted);
  }

  void apply_proofs_of_searched() {
    for (const Proved& proof : table_.proofs()) {
      if (proof.by == Proved::By::models) continue;
      if (!found_.induction || found_.induction->why_not.empty())
        found_.induction = report::Induction{.why_not = proof.induction.why_not};
      if (!proof.has_given_up) join(proof);
    }
    if (!joint_) return;
    if (const Confirmed* failure = contradiction(*joint_)) {
      // The tests look for these words.
      found_.induction = report::Induction{
          .why_not = fmt::format("it contradicts the defect at {}: please report this",
                                 report::shown(failure->defect.where))};
      return joint_.reset();
    }
    found_.is_proved = is_closed(*joint_);
    found_.induction.emplace(joint_->induction).shows = found_.is_proved ? Shows::all : Shows::part;
    if (found_.is_proved)
      std::erase_if(found_.gaps,
                    [](const Gap& gap) { return discharges(Proved::By::induction, gap); });
  }

  [[nodiscard]] Coverage coverage() const {
    if (!table_.unconfirmed().empty()) return Coverage::open;
    if (found_.gaps.empty()) return Coverage::all;
    return std::ranges::all_of(found_.gaps, &Gap::is_accepted) ? Coverage::within_accepted_bounds
                                                               : Coverage::open;
  }

  void judge_properties() {
    const auto is_shown = [&](const Obligation& o) { return joint_ && !leaves_open(*joint_, o); };
    const bool is_settled = found_.coverage != Coverage::open;
    const bool is_hidden = search_.has_lost_origin ||
                           (!is_settled && !std::ranges::all_of(search_.rethrows, is_shown));
    const bool has_all_inputs = std::ranges::all_of(search_.gaps, &Gap::is_of_search);
    const auto standing = [&](const Searched::Property& p) {
      if (is_hidden) return Standing::open;
      if (!p.is_called) return Standing::not_reached;
      if (has_all_inputs && is_shown(p.obligation)) return Standing::pass;
      if (!is_settled) return Standing::open;
      return p.is_reached ? Standing::pass : Standing::not_reached;
    };
    for (const Searched::Property& p : search_.properties) found_.standings.push_back(standing(p));
    if (joint_ && has_all_inputs && !is_hidden) split_proof(*joint_);
  }

  void split_proof(Proved rest) {
    found_.proves_invariants = true;
    for (const Searched::Property& p : search_.properties)
      if (p.kind == report::OutcomeKind::invariant)
        found_.proves_invariants &= rest.open.erase(p.obligation) == 0;
    found_.proves_failures = is_closed(rest);
  }

  /// The properties of the searched program are not those of this proof, so it covers all of them or none.
  void apply_models(const Proved& proof) {
    found_.proof = proof.proof;
    if (proof.has_given_up) return;
    const bool is_void = contradiction(proof) != nullptr;
    // An open obligation may be the same failure under another name, since the models replace the JDK's code.
    if (is_void && is_complete(proof)) return refute();
    if (found_.coverage == Coverage::all) return;
    const auto lasting = std::ranges::find_if_not(
        found_.gaps, [&](const Gap& gap) { return discharges(proof.by, gap); });
    if (lasting != found_.gaps.end()) {
      if (lasting->kind == Gap::Kind::missing_input)
        found_.proof = report::Proof{.why_not = lasting->sentence};
      return;
    }
    if (is_void || !table_.unconfirmed().empty() || !is_closed(proof)) return;
    found_.gaps.clear();
    found_.coverage = Coverage::all;
    found_.induction = report::Induction{.shows = Shows::all};
    found_.is_proved = found_.rests_on_models = true;
    std::ranges::replace(found_.standings, Standing::open, Standing::pass);
  }

  /// All properties that the failure may be were taken to hold.
  [[nodiscard]] bool is_at_settled_property(const report::Defect& d) const {
    const FindingKey key = key_of(d.kind, d.where);
    std::vector<Standing> there;
    for (std::size_t n = 0; n < search_.properties.size(); ++n)
      if (key_of(search_.properties[n].kind, search_.properties[n].where) == key)
        there.push_back(found_.standings[n]);
    return !d.thrown_at && !there.empty() && std::ranges::count(there, Standing::open) == 0;
  }

  /// A failure that a JVM found, and no path, shows that the search has missed inputs.
  void apply_runs() {
    if (std::ranges::none_of(table_.confirmed(), is_missed_by_search)) return;
    const bool is_safe = std::ranges::none_of(table_.confirmed(), is_by_path) &&
                         found_.coverage != Coverage::open &&
                         std::ranges::count(found_.standings, Standing::open) == 0;
    const bool is_bounded = found_.coverage == Coverage::within_accepted_bounds;
    const auto refutes = [&](const Confirmed& failure) {
      if (!is_missed_by_search(failure) || (is_bounded && failure.by == Confirmed::By::calls))
        return false;
      return is_safe || is_at_settled_property(failure.defect);
    };
    const bool is_conditional = std::ranges::any_of(table_.premises(), [](const Premise& p) {
      return p.verdict != report::Verdict::safe && !p.is_of_depth;
    });
    if (!is_conditional && std::ranges::any_of(table_.confirmed(), refutes)) refute();
    found_.coverage = Coverage::open;
  }

  /// Closed states have run the method to its end, so a limit of the other search leaves nothing out within their bound.
  void apply_states(const Built& built) {
    found_.has_closed_states = built.is_accepted && !built.search.unmet && !found_.is_refuted;
    const auto is_covered = [](const Gap& gap) {
      using enum Gap::Kind;
      return gap.is_accepted || gap.kind == limit || gap.kind == undecided ||
             gap.kind == unsupported || gap.kind == stub;
    };
    found_.rests_on_states = found_.has_closed_states && built.are_arguments_excused &&
                             !table_.confirmed().empty() && table_.unconfirmed().empty() &&
                             std::ranges::all_of(table_.confirmed(), is_by_path) &&
                             std::ranges::all_of(found_.gaps, is_covered);
  }

  void refute() {
    found_.is_refuted = true;
    found_.is_proved = found_.rests_on_models = false;
    found_.proves_invariants = found_.proves_failures = false;
    found_.gaps = search_.gaps;
    found_.coverage = Coverage::open;
    found_.induction.reset();
    std::ranges::fill(found_.standings, Standing::open);
  }

  const Table& table_;
  const Searched& search_;
  Assessment found_;
  std::optional<Proved> joint_{};  // of the proofs of the searched program
};

}  // namespace

Assessment assess(const Table& table) {
  if (!table.search()) return {.gaps = {Gap{}}};
  return Assessor(table, *table.search()).assess();
}

}  // namespace heapsum::verdict
