// SPDX-License-Identifier: Apache-2.0
// Recognizes the results that are values, such as snapshots and statistics. Any instance of their maker may be given one.
#pragma once

#include <string>

#include <heapsum/callers/api.hpp>

namespace heapsum::callers {

/// Objects of the type are immutable, their maker does not keep them, they refer to no mutable part of it, and none of their fields
/// indexes it. What the analysis cannot follow is no snapshot.
bool is_snapshot(Api& api, const std::string& type);

}  // namespace heapsum::callers
