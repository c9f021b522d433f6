// SPDX-License-Identifier: Apache-2.0
// Refutes queries in linear integer arithmetic. Sums and comparisons of mixed widths, such as (long) n - (i + 1) < (long) n - i,
// are hard as bit vectors and easy as integers that wrap explicitly. Of other operations only bounds are known.
//
// Promise: `unsat` is right for the bit-vector query. `sat` says only that no refutation exists here, and has no model.
#pragma once

#include <memory>

#include <heapsum/solver/chain.hpp>

namespace heapsum::solver {

class IntegerCore;

class IntegerRefuter {
 public:
  /// `terms` must outlive it. Of the limits it takes the effort.
  IntegerRefuter(const guard::Terms& terms, const Limits& limits);
  ~IntegerRefuter();
  IntegerRefuter(const IntegerRefuter&) = delete;
  IntegerRefuter& operator=(const IntegerRefuter&) = delete;

  guard::Answer ask(const guard::Path& path, guard::Formula goal);

 private:
  std::unique_ptr<IntegerCore> core_;
};

}  // namespace heapsum::solver
