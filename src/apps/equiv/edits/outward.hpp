// SPDX-License-Identifier: Apache-2.0
// The order of a comparison: the edited methods, then the callers that their proofs do not cover, then call sequences where the
// versions cannot share an input.
#pragma once

#include <vector>

#include "java/pooled.hpp"
#include "rows.hpp"

namespace heapsum::equiv {

struct Rows {
  std::vector<Row> rows{};
  std::vector<Counterexample> counterexamples{};
  std::vector<TestByCalls> tests_by_calls{};
};

Rows rows_of(Versions& versions, const Pooled& pooled, const Settings& settings, cluster::Job* job,
             OnRow on_row);

}  // namespace heapsum::equiv
