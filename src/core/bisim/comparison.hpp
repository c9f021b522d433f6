// SPDX-License-Identifier: Apache-2.0
// Two states under h: every value of the left one is compared with the one in its place, and what
// must hold for them to correspond is collected and asked.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/bisim/relation.hpp>

#include "evidence.hpp"
#include "homomorphism.hpp"
#include "traversal.hpp"
#include "wording.hpp"

namespace heapsum::bisim {

class Comparison final : Traversal {
 public:
  /// `before`: of the predecessors, if their unchanged values are still related; else null.
  Comparison(const Wording& words, const semantics::Config& left, const semantics::Config& right,
             guard::Terms& terms, guard::Oracle& oracle, const Unknowns& unknowns, Homomorphism& h,
             const Evidence* before)
      : Traversal(words, left, right, before),
        terms_(terms),
        oracle_(oracle),
        unknowns_(unknowns),
        h_(h) {}

  Relation run();
  /// After `run` has found the states related. `h` is the one that it used.
  [[nodiscard]] EvidencePtr evidence(std::shared_ptr<Homomorphism> h) const;

 private:
  /// A formula that must hold, or must not, for the values at a place to correspond.
  struct Demand {
    guard::Formula formula;
    Spot spot;
    semantics::Value left{}, right{};
  };

  // Values, in their places.
  void compare_heap();
  void compare_object(semantics::Location l);
  void compare(const semantics::Value& a, const semantics::Value& b, const Spot& spot) override;
  void compare_reference(const semantics::Reference& a, const semantics::Reference& b,
                         const Spot& spot);
  void compare_unread(const semantics::Value& b, const Spot& spot);
  void part(const Spot& spot, const semantics::Value& a, const semantics::Value& b);

  // Conditions.
  /// Returns the path under h. `before` has its beginning, or is null.
  guard::Formula condition_of(const guard::Path& path, Rewriting& under_h, const Snapshot* before);
  void ask_conditions();
  void ask_demands();
  /// S(f); an `unknown` leaves the relation open.
  bool may_hold(guard::Formula f);
  [[nodiscard]] Parting parting_at(const Demand& d) const;

  guard::Terms& terms_;
  guard::Oracle& oracle_;
  const Unknowns& unknowns_;
  Homomorphism& h_;

  std::vector<Demand> picked_;      // HC: the guards of the pairs that h picks
  std::vector<Demand> excluded_;    // the guards of the other pairs
  std::vector<Demand> equalities_;  // of bools and ints
  guard::Formula together_{};       // φ_s ∧ HC, as far as it is not known already
  guard::Formula left_condition_{}, right_condition_{};
  bool open_ = false;
};

}  // namespace heapsum::bisim
