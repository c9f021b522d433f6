// SPDX-License-Identifier: Apache-2.0
// Resolves the options that say which differences count, so that random walks can obey them.
#pragma once

#include <heapsum/callers/api.hpp>
#include <heapsum/jvm/fuzzer.hpp>

#include "../versions.hpp"

namespace heapsum::equiv {

struct BothApis {
  callers::Api &before, &after;
};

jvm::WalkRestrictions walk_restrictions(const Versions& versions, const programs::Wanted& wanted,
                                        const Settings& settings, BothApis apis);

}  // namespace heapsum::equiv
