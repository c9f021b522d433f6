// SPDX-License-Identifier: Apache-2.0
// Inputs that drive a recursion further than the stack of Java has room for.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/semantics/input_heap.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::check {

/// Inputs like this one, whose numbers are at most `limit` in magnitude: what drives a recursion on and on is not that they are large.
std::vector<semantics::InputHeap> small_ones(const syntax::Program& program,
                                             const semantics::InputHeap& like, std::int64_t limit);

/// No argument is a number beyond `limit` in magnitude.
bool has_small_arguments(const semantics::InputHeap& input, std::int64_t limit);

}  // namespace heapsum::check
