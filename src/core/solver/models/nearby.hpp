// SPDX-License-Identifier: Apache-2.0
// Models near a known one. A question mostly speaks of what is newest on its path: the choice that
// was made last is to be made otherwise, or the number that was read last. So the goal is asked which unknowns it wants
// changed, the changed model is evaluated on what speaks of them, and a conjunct that it breaks is asked in turn.
// A model that satisfies everything is an answer; that none is seen says nothing.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <tuple>
#include <vector>

#include <heapsum/guard/model_table.hpp>

#include "../question.hpp"

namespace heapsum::solver {

/// Whether to look at all: where nearly nothing is found, only some are looked for.
class Patience {
 public:
  /// Each time that this is true is an attempt.
  bool is_left() {
    if (left_ > 0) --left_;
    return left_ > 0 || ++skipped_ % kSkipped == 0;
  }
  void rewarded() { left_ = std::min(left_ + kPerModel, kMost); }

 private:
  static constexpr unsigned kPerModel = 12, kMost = 1200;  // attempts that a model found pays for
  static constexpr unsigned kSkipped = 64;
  unsigned left_ = 256, skipped_ = 0;
};

class Nearby {
 public:
  using Seat = guard::ModelTable::Seat;
  /// How far to look: in how many ways to make the goal true, how often to mend what breaks, and at
  /// how many conjuncts.
  struct Reach {
    unsigned ways = 1, mendings = 0;
    std::size_t conjuncts = 1;
  };

  Nearby(const guard::Terms& terms, guard::ModelTable& table) : terms_(&terms), table_(&table) {}

  /// Seats a model of the conjuncts and the goal, if one is seen. The known one satisfies the
  /// conjuncts, and keeps its seat.
  std::optional<Seat> find(Seat known, std::span<const guard::Formula> conjuncts,
                           guard::Formula goal, Reach reach);

 private:
  struct Change {
    Unknown unknown;
    std::int64_t value = 0;
    guard::IntRange room{};  // of a number: what the comparisons so far leave it
  };
  struct Part {  // of a disjunction; the easiest is the least
    unsigned cost = 0;
    std::uint32_t newest = 0;  // unknown that it speaks of
    std::uint32_t value = 0;   // that is to be picked; later ones are newer objects
    guard::Formula formula{};
    [[nodiscard]] bool operator<(const Part& o) const {
      return std::tuple(cost, o.newest, o.value) < std::tuple(o.cost, newest, value);
    }
  };
  /// A symbol with which a term rises one for one, or falls, as long as its cases stay.
  struct Lever {
    Unknown unknown;
    bool rises = true;
  };

  bool go(std::span<const guard::Formula> conjuncts, guard::Formula goal, Reach reach);
  bool find_affected(std::span<const guard::Formula> conjuncts, std::size_t most);
  bool aim(guard::Formula f);
  bool aim_at_atom(guard::Formula f);
  bool aim_at_comparison(guard::Formula f);
  std::optional<Lever> lever_of(guard::NumberTerm t, bool rises);
  bool pull(Lever lever, std::int64_t by, bool is_exact);
  std::optional<guard::Formula> part_of(guard::Formula disjunction);
  void find_parts(guard::Formula disjunction);
  Part part(guard::Formula f);
  void add_cost(guard::Formula operand, Part& of);
  [[nodiscard]] Change* change_of(Unknown u);
  void make_changes();
  std::optional<guard::Formula> broken(guard::Formula goal);
  bool holds(guard::Formula f) { return table_->holds(f, now_); }
  [[nodiscard]] bool is_disjunction(guard::Formula f) const;

  const guard::Terms* terms_;
  guard::ModelTable* table_;
  Seat known_ = 0, now_ = 0;     // the second: of the model at hand
  std::optional<Seat> trial_;    // of the changed model
  std::vector<Change> changes_;  // of the known model
  guard::ChangedUnknowns changed_;
  unsigned way_ =
      0;  // which part of the first disjunction to take, by cost, or which side of the first comparison
  bool has_more_ways_ = false;
  std::vector<guard::Formula> wanted_, open_, affected_;
  std::vector<Part> parts_;
};

}  // namespace heapsum::solver
