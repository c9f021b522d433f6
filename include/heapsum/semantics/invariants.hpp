// SPDX-License-Identifier: Apache-2.0
// The rules for code that runs as part of an invariant of the entry.
//
// An *asserted* invariant (syntax/keeping.hpp) is kept only if it returns true. So `unwind` never cuts it, and an error or a false
// `assume` of the user inside it is a failure of the assertion. It has a limit of its own, which leaves the path undecided.
// An *assumed* invariant admits an input only if it returns true. Beside an asserted one, or with Bounds::counts_levels, its errors
// exclude the input.
#pragma once

#include <optional>

#include <heapsum/semantics/config.hpp>

namespace heapsum::semantics {

/// The (assume e) or (assert e) that waits for the invariant.
struct InvariantRun {
  syntax::ExprId check{};
  bool is_asserted = false;
};

/// Returns nothing while the method itself runs.
std::optional<InvariantRun> invariant_run(const syntax::Program& program, const Continuation& k);

/// Returns the exception that the method has thrown, while the invariant is asserted after it.
const Thrown* thrown_before_invariant(const syntax::Program& program, const Continuation& k);

}  // namespace heapsum::semantics
