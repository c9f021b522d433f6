// SPDX-License-Identifier: Apache-2.0
// Tells the user's own arrays, which an accepted bound on lengths covers, from the capacities inside a library.
#pragma once

#include <heapsum/java/view.hpp>
#include <heapsum/semantics/config.hpp>

namespace heapsum::java {

/// Returns whether the bound on lengths has cut the path at JavaView::is_capacity, unless that is the result of the user's own call
/// of Arrays.copyOf or copyOfRange. The JDK's collections grow by the same methods, so only the path can tell.
bool is_cut_at_capacity(const JavaView& view, const semantics::Config& ended);

}  // namespace heapsum::java
