// SPDX-License-Identifier: Apache-2.0
// The steps by which the values of a driver's run get simpler, for a caller that judges the runs itself.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include <heapsum/drivers/drivers.hpp>

namespace heapsum::drivers {

/// Another value for one parameter.
using Redraw = std::pair<std::size_t, jvm::Draw>;

/// Returns the changes that make the Java of the run shorter, the greatest gain first, and then those that repeat a call less often.
std::vector<Redraw> simpler_draws(const Driver& driver, const jvm::Draws& draws);

}  // namespace heapsum::drivers
