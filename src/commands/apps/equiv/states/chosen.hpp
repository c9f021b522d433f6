// SPDX-License-Identifier: Apache-2.0
// With --fail-on bug, compares the built states of the edited classes whose rows only forged differences or bounds keep open.
//
// A pair that closes stands in for those rows under --accept calls, unless a walk without its facts tells the versions apart.
// Otherwise it is only a note. The rows of other classes stay as they are.
#pragma once

#include "edits/outward.hpp"
#include "java/pooled.hpp"

namespace heapsum::equiv {

void add_chosen_pairs(Versions& versions, const Pooled& pooled, const Settings& settings,
                      Rows& all);

}  // namespace heapsum::equiv
