// SPDX-License-Identifier: Apache-2.0
// The step of --keeps that proves what the methods of containers do to their entries (docs/decisions/0037-contents.md).
//
// It follows all other proofs and searches, so it costs them nothing. Only with --contents does it change a verdict.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include <heapsum/apps/check/check.hpp>

#include "attempt/checked_method.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

struct ContentsFindings {
  std::vector<std::string> gaps{};  // as in report::CheckFindings
  std::set<report::TrustedFact> trusted{};
};

/// Adds a claim to each checked method of a container.
ContentsFindings add_contents(const Supply& supply, const Settings& settings, task::Deadline end,
                              std::span<CheckedMethod> checked);

}  // namespace heapsum::check
