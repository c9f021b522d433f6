// SPDX-License-Identifier: Apache-2.0
// A state of a lazier policy has exponentially many completions, but only one of them can represent a given lazy state.
#pragma once

#include <optional>

#include "relocation.hpp"

namespace heapsum::bisim {

/// Decides the symbolic references of `lazier` as `lazy` has decided them. Returns nothing if `lazier` knows otherwise.
std::optional<Decided> decided_like(const syntax::Program& program, const semantics::Config& lazier,
                                    const semantics::Config& lazy);

}  // namespace heapsum::bisim
