// SPDX-License-Identifier: Apache-2.0
// A method that calls itself only as its last step is a loop. That matters if it follows parents, since only a loop has a cursor.
#pragma once

#include "summaries/subject.hpp"

namespace heapsum::unfold::trees {

/// After each call of the method within its own code, nothing happens but that it returns some value.
bool has_only_tail_calls(const syntax::Program& program, syntax::MethodId m, const Code& code);

}  // namespace heapsum::unfold::trees
