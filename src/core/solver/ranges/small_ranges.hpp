// SPDX-License-Identifier: Apache-2.0
// Integers that the formulas confine to small ranges, such as a letter and a shift below 26. Evaluating each combination is
// much faster than bit-blasting a division. Sums of such integers have too many combinations, but intervals refute most at once.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include <heapsum/guard/model.hpp>

#include "parts/boxes.hpp"
#include "parts/small_sets.hpp"
#include "question.hpp"

namespace heapsum::solver {

class SmallRanges {
 public:
  /// A model, or formulas that contradict each other, or neither if the ranges are too large.
  struct Result {
    guard::ModelPtr model;
    std::vector<guard::Formula> core;
  };

  SmallRanges(const guard::Terms& terms, guard::Evaluator& evaluator)
      : boxes_(terms), evaluator_(&evaluator) {}

  /// Decides `q.sent` if its unknowns have at most `most_points` combinations of values.
  Result solve(const Question& q, const SmallSets::UnknownsOf& unknowns_of,
               std::uint64_t most_points);

  /// The state of a search in ranges that are too large for `solve`.
  struct Bisection {
    std::vector<std::vector<Boxes::Side>> boxes{};  // those that are left, the next one last
    std::vector<guard::Formula> core{};             // it excludes all other values
    std::vector<guard::Formula> tests{};            // the formulas on several unknowns
  };
  /// Returns nothing if an unknown is not an integer, or the formulas leave it more than 16 bits.
  std::optional<Bisection> bisection(const Question& q, const SmallSets::UnknownsOf& unknowns_of);
  /// Halves boxes, and drops those that intervals refute, for up to so many steps. A later call goes on from there.
  Result go_on(const Question& q, Bisection& search, std::uint64_t most_steps);

  std::uint64_t evaluations = 0;  // of formulas, on a box or at a point

 private:
  /// Returns the ranges that the formulas on single unknowns leave, as the only box. Returns nothing as soon as `admits` refuses one.
  std::optional<Bisection> confined(const Question& q, const SmallSets::UnknownsOf& unknowns_of,
                                    const std::function<bool(std::uint64_t span)>& admits);
  void narrow(Boxes::Side& side, guard::Formula f);
  Result try_each(const Question& q, std::span<const Boxes::Side> box,
                  std::vector<guard::Formula> core);

  Boxes boxes_;
  guard::Evaluator* evaluator_;
};

}  // namespace heapsum::solver
