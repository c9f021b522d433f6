// SPDX-License-Identifier: Apache-2.0
// The differences of walks and seeded calls that count with --inputs built: those of a caller who keeps its trusted facts.
#pragma once

#include <heapsum/calls/pool.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

/// `last` is the name of the method whose end differs; empty if that is the sequence's own last call.
bool is_careful(const calls::Sequence& sequence, const std::string& last, const Versions& versions,
                const Settings& settings, callers::Api& api);

}  // namespace heapsum::equiv
