// SPDX-License-Identifier: Apache-2.0
// Runs the passes (passes.hpp): calls first, then the solver from the edited methods outward to their callers.
#pragma once

#include <vector>

#include "interim.hpp"

namespace heapsum::equiv {

struct Rows {
  std::vector<Row> rows{};
  std::vector<Counterexample> counterexamples{};
  std::vector<TestByCalls> tests_by_calls{};
  report::Grounds grounds{};  // of --inputs built
  /// Sentences on what the calls on a JVM have run of the edit, and on what has kept them from it.
  std::string coverage{}, obstacle{};
};

Rows rows_of(Versions& versions, const Sources& sources, const Settings& settings,
             cluster::Job* job, Interim& interim);

}  // namespace heapsum::equiv
