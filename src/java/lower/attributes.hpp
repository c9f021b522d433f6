// SPDX-License-Identifier: Apache-2.0
// Attributes that a lowered program has as a whole: Java's limits, its temporary variables, and the
// methods that are outside the entry's source file.
#pragma once

#include <heapsum/syntax/ast.hpp>

namespace heapsum::lower {

inline constexpr std::uint32_t kIndependentIterations = 10'000;

/// Returns the program with these attributes. Requires that check_types has resolved its entry.
syntax::Program with_attributes(syntax::Program program);

}  // namespace heapsum::lower
