// SPDX-License-Identifier: Apache-2.0
// The search for an input beyond a bound that takes a whole path. Some term is fresh on such an input, and exceeds the bound.
// So each candidate term gets one search, as in overflow.hpp, but with k and the scopes lifted for all other terms.
//
// It starts from the path's root closure, which alone holds without the bounds, and gives up after a number of splits in proportion
// to the path. So its answer does not depend on earlier queries, even if it is `unknown`.
#pragma once

#include <optional>
#include <span>

#include "aliases/model_search.hpp"

namespace heapsum::solver::aliases {

/// Appends the forced tests on numbers as ordinary tests. The view leaves them out, but only a bound may have forced them.
/// The view must be at the trace.
void restate_forced_tests(guard::TraceView& view, guard::Trace& trace);

struct Excess {
  std::span<const TermId> candidates;
  std::optional<guard::Signature::Scope> scope;  // unset: k
};
Outcome larger_input(Workspace& ws, ModelSearch& search, Closure& root, const Excess& wanted);

}  // namespace heapsum::solver::aliases
