// SPDX-License-Identifier: Apache-2.0
// The solver for deferred sets. It is a chain for formulas, and also a guard::TraceOracle (src/core/solver/aliases).
#pragma once

#include <memory>

#include <heapsum/solver/chain.hpp>

namespace heapsum::solver {

/// A summary machine that gets this solver defers its sets. It serves one program and one set of bounds.
std::unique_ptr<Solver> make_trace_solver(guard::Terms& terms, const ChainOptions& options);

}  // namespace heapsum::solver
