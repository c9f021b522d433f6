// SPDX-License-Identifier: Apache-2.0
// Makes the wrong results of a container the defects of its checked methods (docs/reference/invariants.md).
//
// A class gets at most one. It says nothing about the invariant or about failures, which keep their verdicts.
#pragma once

#include <span>
#include <vector>

#include <heapsum/apps/check/brief_scans.hpp>

#include "culprit.hpp"

namespace heapsum::check {

class BrokenLaws {
 public:
  /// `entries` has each checked method, as `culprits` does.
  BrokenLaws(const programs::Project& project, callers::Api& api, const Culprits& culprits,
             std::span<const programs::Entry> entries)
      : project_(project), api_(api), culprits_(culprits), entries_(entries) {}

  /// Adds the first result of each class that concerns a checked method.
  void add(const std::vector<WrongResult>& found, std::span<CheckedMethod> checked) const;

 private:
  bool add(const WrongResult& found, std::span<CheckedMethod> checked) const;
  [[nodiscard]] std::optional<std::size_t> method_for_class(const WrongResult& found) const;

  const programs::Project& project_;
  callers::Api& api_;
  const Culprits& culprits_;
  std::span<const programs::Entry> entries_;
};

}  // namespace heapsum::check
