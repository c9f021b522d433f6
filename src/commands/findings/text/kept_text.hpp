// SPDX-License-Identifier: Apache-2.0
// The sentences of `check` on invariants: which valid inputs a verdict covers, and how a method has broken one.
#pragma once

#include <string>

#include <heapsum/findings/check.hpp>

namespace heapsum::report {

/// Empty unless the method passes within bounds, under an invariant that is unfolded or kept.
std::string covered_inputs(const MethodCheck& m);

/// "c.key <= above is true on n2"
std::string failure_sentence(const Breakage& b);

/// Says that the method has not written the node on which the invariant fails.
std::string without_write(const Breakage& b);

/// Returns what the proof for trees of every size shows of the method.
std::string proved_for_any_size(const MethodCheck& m, const Induction& proof);

}  // namespace heapsum::report
