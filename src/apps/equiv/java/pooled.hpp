// SPDX-License-Identifier: Apache-2.0
// Runs a pool of call sequences on both versions. It needs no shared heap and no model, so it is an independent second opinion.
#pragma once

#include "../rows.hpp"

namespace heapsum::equiv {

/// Returns a row for each class in which a JVM shows another result or exception. It takes a small part of the limits.
std::vector<Row> pooled_differences(const Versions& versions, const Sources& sources,
                                    const Settings& settings);

/// Applies Settings::needs_calls, and adds the rows of the pool unless the others have a difference already.
void add_pooled(const std::vector<Row>& pooled, const Sources& sources, const Settings& settings,
                std::vector<Row>& rows);

}  // namespace heapsum::equiv
