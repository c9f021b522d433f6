// SPDX-License-Identifier: Apache-2.0
// Tells the new objects among the targets of an input reference from its aliases.
#pragma once

#include <heapsum/semantics/config.hpp>

namespace heapsum::report {

/// A field that is initialized in several rounds keeps its new objects, but each round has its own arrays and strings.
bool is_fresh_target(const syntax::Program& program, const semantics::Config& c,
                     const semantics::InputReference& r, semantics::Location l);

}  // namespace heapsum::report
