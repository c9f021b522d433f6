// SPDX-License-Identifier: Apache-2.0
// What `heapsum check` spends its time on: each method briefly, then in its share, then those that ran out of it, then higher bounds.
#pragma once

#include <vector>

#include <heapsum/apps/check/check.hpp>

#include "method.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// By target. Defects are replayed on `java`, unless it is null.
std::vector<CheckedMethod> check_all(Supply& targets, const Settings& settings, jvm::Machine* java);

}  // namespace heapsum::check
