// SPDX-License-Identifier: Apache-2.0
// From a solver's model to an input heap.
#pragma once

#include "vocabulary.hpp"

namespace heapsum::certify {

/// Gives the value of a term: 0 or 1, a number, the bits of a float, or any number that identifies a reference.
using ModelValues = std::function<std::int64_t(Term)>;

/// The terms are those of the query. A cell that they do not mention gets its default value.
semantics::InputHeap input_of_model(Vocabulary& words, std::span<const Term> terms,
                                    const ModelValues& value);

}  // namespace heapsum::certify
