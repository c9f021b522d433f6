// SPDX-License-Identifier: Apache-2.0
// Integers that the formulas confine to small ranges, such as a letter and a shift below 26. Evaluating each combination is
// much faster than bit-blasting a division.
#pragma once

#include <cstdint>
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

  std::uint64_t evaluations = 0;  // of formulas, on a box or at a point

 private:
  void narrow(Boxes::Side& side, guard::Formula f);
  Result try_each(const Question& q, std::span<const Boxes::Side> box,
                  std::vector<guard::Formula> core);

  Boxes boxes_;
  guard::Evaluator* evaluator_;
};

}  // namespace heapsum::solver
