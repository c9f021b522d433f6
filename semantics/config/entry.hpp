// SPDX-License-Identifier: Apache-2.0
// What all states at the entry have in common.
#pragma once

#include <heapsum/semantics/config.hpp>

namespace heapsum::semantics {

/// Control at the body of the entry method, its environment still empty.
Config at_entry(const syntax::Program& program);

struct Step;

/// The step of an unbound state (unbound.hpp). The first binds `this`, the static fields and the constants.
void bind_next_root(const Step& s, Config& c);

}  // namespace heapsum::semantics
