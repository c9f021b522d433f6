// SPDX-License-Identifier: Apache-2.0
// The classes of a lowered program that its input may have.
#pragma once

#include <vector>

#include <heapsum/lower/lower.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::programs {

/// Returns the declared types of the input and their concrete subtypes, in the order of the program.
std::vector<const syntax::Class*> input_types(const syntax::Program& program,
                                              const lower::JavaNames& names);

}  // namespace heapsum::programs
