// SPDX-License-Identifier: Apache-2.0
// Proves the rule of ownership for every input, by the flow of references. A doubt is no finding: the paths then decide.
//
// The proof holds of inputs whose asserted objects share no part, and whose open parts nothing else refers to. It shows that the
// method leaves all objects so, writes no part of a further object, and hands out no new object of the class but its result.
#pragma once

#include "footprint.hpp"

namespace heapsum::check {

struct OwnershipDoubts {
  std::optional<syntax::ExprId> of_rule{};
  std::optional<syntax::ExprId> of_sentinel{};  // a part that is written may be the static sentinel
  std::optional<syntax::ExprId> of_stale{};     // or an object that the invariant no longer reads
};

/// `owned` has the parameters that are parts of the receiver whenever the method writes the input. The first is 1.
OwnershipDoubts doubts_of_ownership(const programs::Target& target, const Footprint& footprint,
                                    const std::set<std::size_t>& owned);

}  // namespace heapsum::check
