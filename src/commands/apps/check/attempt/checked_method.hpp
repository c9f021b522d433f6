// SPDX-License-Identifier: Apache-2.0
// The result of one attempt at a method.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/apps/check/sites.hpp>
#include <heapsum/task/task.hpp>
#include <heapsum/verdict/table.hpp>

namespace heapsum::check {

using task::Work;

/// The limit that has ended a proof.
enum class ProofLimit : std::uint8_t { none, own, max_work, timeout, interrupt };

/// What a proof for every size shows beside its obligations.
struct SizeFacts {
  bool writes_only_tree = false;
  std::set<std::size_t> owned_parameters{};        // as in prover::SizeProof
  std::optional<verdict::Proved> of_invariants{};  // only some other failure has stayed open
};

/// The proofs of the searched program, which do not depend on its bounds.
struct BeyondBounds {
  std::set<Site> open{};  // where a run may still fail; empty if nothing is proved
  report::Induction report{};
  bool may_overflow = false;  // the stack of Java
  ProofLimit limit = ProofLimit::none;
  std::optional<verdict::Proved> any_size{};  // keeping/any_size.hpp; none: it was not tried
  SizeFacts by_size{};

  [[nodiscard]] bool is_of_any_size() const { return any_size && any_size->induction.is_any_size; }
};

/// The evidence of an attempt, and what the schedule needs to know of its search.
struct CheckedMethod {
  verdict::Table table{};
  bool has_unexplored = false;                  // states at the end of the search
  bool is_at_top = false;                       // an attempt at higher bounds was stopped
  bool is_late = false;                         // it was the time that stopped it
  bool is_paused = false;                       // for a turn of merging
  bool is_out_of_work = false;                  // it was the limit on work
  bool needs_code = false;                      // a path ended at a method that is not lowered yet
  bool lacks_valid_input = false;               // no path has shown one
  Work work = 0;                                // of its explorations
  std::optional<BeyondBounds> shown{};          // by induction; none: it was not tried
  std::set<Site> overflows{};                   // of the stack, which may be full at any call
  std::set<syntax::ExprId> unsupported{};       // where paths ended at unsupported code
  std::uint64_t ended = 0, returned_false = 0;  // paths, as the ledger counts them

  [[nodiscard]] bool has_defect() const { return !table.confirmed().empty(); }
  /// The search was stopped, and no proof covers the rest.
  [[nodiscard]] bool is_cut_short() const { return has_unexplored && !table.open().is_proved; }
  /// A program with more code follows.
  [[nodiscard]] bool is_replaced() const { return needs_code && !is_late && !is_out_of_work; }
  [[nodiscard]] bool is_stopped() const { return is_at_top || is_cut_short(); }
  [[nodiscard]] task::BoundKinds left_out_by() const {
    using enum report::Gap::Kind;
    const std::set gaps = table.open().gaps;
    return {gaps.contains(heaps), gaps.contains(rounds), gaps.contains(arrays)};
  }
};

/// Returns the defects of confirmed or unconfirmed failures.
template <typename Evidence>
std::vector<report::Defect> defects_in(std::vector<Evidence> failures) {
  std::vector<report::Defect> all;
  all.reserve(failures.size());
  for (Evidence& failure : failures) all.push_back(std::move(failure.defect));
  return all;
}

}  // namespace heapsum::check
