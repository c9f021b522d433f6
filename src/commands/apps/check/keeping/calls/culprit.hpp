// SPDX-License-Identifier: Apache-2.0
// Gives the evidence of calls to the method that is to blame for them.
#pragma once

#include <span>

#include <heapsum/apps/check/check.hpp>
#include <heapsum/callers/api.hpp>

#include "attempt/checked_method.hpp"
#include "sequence.hpp"

namespace heapsum::check {

class Culprits {
 public:
  /// `entries` has each checked method as its callers name it.
  Culprits(callers::Api& api, const Settings& settings, std::vector<programs::Entry> entries);

  /// Returns the checked method that the call runs.
  [[nodiscard]] std::optional<std::size_t> index_of(const callers::Call& call) const;

  /// Returns the checked method whose last call has broken one of its own operands, while no other object took part.
  [[nodiscard]] std::optional<std::size_t> plain_culprit(const BreakingCalls& found) const;

  /// Returns the defect as it is known before any search.
  [[nodiscard]] report::Defect defect_of(const BreakingCalls& found, std::size_t culprit) const;

  /// Adds nothing if the calls leave what the report assumes, or if the culprit is not checked.
  void add(const BreakingCalls& found, std::span<CheckedMethod> checked) const;

  /// A selection trusts that its methods break no further object. If the last call does, its method is inconclusive, since any other
  /// may have shared the part. Requires: all calls are added.
  void refute_separation(const BreakingCalls& found, std::span<CheckedMethod> checked) const;

 private:
  [[nodiscard]] std::optional<std::size_t> culprit_of(const BreakingCalls& found,
                                                      std::span<CheckedMethod> checked) const;
  [[nodiscard]] static bool is_plain(const BreakingCalls& found);

  callers::Api& api_;
  const Settings& settings_;
  std::vector<programs::Entry> entries_;
  std::vector<const classfile::Method*> methods_;  // of the entries
};

}  // namespace heapsum::check
