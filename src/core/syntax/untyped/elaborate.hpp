// SPDX-License-Identifier: Apache-2.0
// The Redex model of Javalite checks no types, and its programs rely on that. Elaboration turns such
// a program into a typed one that does what the model does: docs/reference/javalite.md, "The thesis' notation".
//
// Promise: of a program that is well typed, only `unit` changes. Its value becomes null, and its
// type an interface that no class implements. Errors are left for check_types to report.
#pragma once

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

/// Requires a program that is parsed and not checked. Fills in its warnings.
void elaborate(Program& program);

}  // namespace heapsum::syntax
