// SPDX-License-Identifier: Apache-2.0
// Finds where a clause ends. A quantifier without parentheses has semicolons of its own, and the last semicolon is optional.
#pragma once

#include <optional>

#include "token.hpp"

namespace heapsum::jml {

/// Returns the index of the semicolon of the clause that begins at `begin`; without one, the index of the next clause.
std::size_t clause_end(const Tokens& all, std::size_t begin);

/// Returns the first bracket without a partner.
std::optional<Diagnostic> unbalanced(const Tokens& words);

}  // namespace heapsum::jml
