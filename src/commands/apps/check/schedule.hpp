// SPDX-License-Identifier: Apache-2.0
// What `heapsum check` spends its time on: each method briefly, then in its share, then those that ran out of it, then higher bounds.
#pragma once

#include <set>
#include <vector>

#include <heapsum/apps/check/check.hpp>

#include "attempt/request.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

struct Means {
  jvm::Machine* java = nullptr;  // for replays; null: there are none on a JVM
  cluster::Job* job = nullptr;
  std::set<std::size_t> broken{};  // the methods after which calls have shown a broken invariant
};

/// By target.
std::vector<CheckedMethod> check_all(Supply& targets, const Settings& settings, Means means);

}  // namespace heapsum::check
