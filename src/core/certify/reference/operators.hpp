// SPDX-License-Identifier: Apache-2.0
// The operators on numbers and the intrinsics, as terms.
#pragma once

#include "vocabulary.hpp"

namespace heapsum::certify {

Term computed(TermTable& terms, syntax::ArithmeticOp op, Term a, Term b);
Term computed(TermTable& terms, syntax::CompareOp op, Term a, Term b);
Term computed(TermTable& terms, syntax::UnaryOp op, Term a);
/// The method must be one that `keep_known_intrinsics` has kept.
Term computed(Vocabulary& words, const syntax::Method& intrinsic, std::span<const Term> x);

}  // namespace heapsum::certify
