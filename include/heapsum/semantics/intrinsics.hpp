// SPDX-License-Identifier: Apache-2.0
// Models of the JDK ask what is known of a value, and take a shorter way to the same result if they can. A lazy state knows more
// than a summary, so policies may then have different flows.
#pragma once

#include <heapsum/syntax/ast.hpp>

namespace heapsum::semantics {

/// Makes the machine run the bodies of these questions, by which nothing is known.
void answer_nothing_known(syntax::Program& program);

}  // namespace heapsum::semantics
