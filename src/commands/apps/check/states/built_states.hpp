// SPDX-License-Identifier: Apache-2.0
// The analysis that asks src/commands/closure whether calls can build the objects of the defects that no calls have reached yet.
#pragma once

#include <heapsum/apps/check/check.hpp>
#include <heapsum/apps/check/states.hpp>

#include "attempt/request.hpp"
#include "targets/supply.hpp"

namespace heapsum::check {

/// Returns the part of --timeout for the analyses before this one. They end earlier only with --accept calls.
double seconds_before_states(const Settings& settings);

/// A searcher with the sources and the libraries of a check.
class CheckSearcher {
 public:
  CheckSearcher(const programs::TargetList& list, const Settings& settings, task::Deadline end,
                jvm::Machine* java);

  StateSearcher* operator->() { return &searcher_; }

 private:
  blame::Labeller labeller_;
  StateSearcher searcher_;
};

/// Searches once for each class with such a defect, and adds the evidence to its methods. The defects have their labels.
void add_built_states(const Supply& supply, const Settings& settings, task::Deadline end,
                      jvm::Machine* java, std::vector<CheckedMethod>& checked);

}  // namespace heapsum::check
