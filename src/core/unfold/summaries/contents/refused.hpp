// SPDX-License-Identifier: Apache-2.0
// The arguments that an insertion must refuse, since a node cannot hold them.
#pragma once

#include "summaries/contents/statements.hpp"

namespace heapsum::unfold::trees {

/// Adds the throw for such arguments to each statement, if there are any.
Statements with_refused_arguments(const FollowedCall& call, Statements all);

}  // namespace heapsum::unfold::trees
