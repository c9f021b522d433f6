// SPDX-License-Identifier: Apache-2.0
// Guesses from a program's text whether its queries are on aliases or on numbers.
#pragma once

#include <heapsum/syntax/ast.hpp>

namespace heapsum::task {

/// True if the program works on strings or arrays, and its own methods walk no linked structure. It has few aliases, and deferred
/// sets would repeat its hard queries on numbers for each case of them.
bool mostly_computes(const syntax::Program& program);

}  // namespace heapsum::task
