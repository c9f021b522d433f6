// SPDX-License-Identifier: Apache-2.0
// Tells whether an input with a longer array than the bounds admit takes an ended path.
//
// A state has elements only up to the bound, so a test that selects one by a symbolic index says nothing of a longer array.
// The query therefore has only the *plain* tests, which compare sums of symbols. These hold on every input of the path, so
// `unsat` is exact. The answer is `sat` only if no other test shares a symbol with them.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

#include <heapsum/guard/walk.hpp>
#include <heapsum/semantics/machine.hpp>
#include <heapsum/solver/chain.hpp>

namespace heapsum::task {

class LongerArrays {
 public:
  explicit LongerArrays(const semantics::Machine& machine);  // which outlives it

  /// The state is one of a lazy policy, or has deferred sets.
  guard::Answer take(const semantics::Config& ended);

 private:
  struct InputArray {
    syntax::ClassId of;
    std::vector<guard::NumberTerm> lengths{};  // the reads of its length
  };
  struct Support {
    std::vector<std::uint32_t> symbols{};  // the nodes of its numeric symbols, in order
    bool is_plain = true;
  };

  [[nodiscard]] std::vector<InputArray> listed_arrays(const semantics::Config& c) const;
  [[nodiscard]] std::vector<InputArray> traced_arrays(guard::Trace trace) const;
  [[nodiscard]] std::vector<guard::Formula> tests_of(const semantics::Config& c) const;
  guard::Answer may_be_longer(const InputArray& array, std::vector<guard::Formula> tests);
  const Support& support_of(guard::Formula f);

  const semantics::Machine& machine_;
  guard::Terms& terms_;
  std::unique_ptr<solver::Solver> solver_;
  std::unordered_map<guard::NodeRef, Support, guard::NodeHash> supports_;
  std::vector<guard::NodeRef> stack_;
  std::map<std::vector<guard::Formula>, guard::Answer> answers_;  // the goal is the first
};

}  // namespace heapsum::task
