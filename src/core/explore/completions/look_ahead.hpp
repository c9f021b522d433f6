// SPDX-License-Identifier: Apache-2.0
// Passes in turns: rejects a partial input that a later pass of the invariant would reject, before the current pass multiplies it.
//
// The invariant itself, the leader, runs unchanged and decides all references. The code behind each pass (passes.hpp) runs as a
// follower, on a copy of the input. A follower waits at a reference until the leader has decided it. At a bool that is still open, the
// copy splits into two cases. A case is gone when one of its followers returns false, and without a case no completion is valid.
//
// It is always sound to drop a follower. That happens at a comparison of input numbers, an error, a cut or a limit, and where
// it depends on a collection that an earlier pass may still change (exits.hpp).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "completions/passes.hpp"
#include "completions/shape.hpp"

namespace heapsum::explore {

class LookAhead {
 public:
  struct Case;
  /// The cases of a leader's state hold for its descendants too.
  struct Cases {
    std::vector<std::shared_ptr<const Case>> all{};
    std::shared_ptr<std::set<Pass::Id>> met{};  // the passes that they account for
  };

  /// The machine has a lazy policy, and its program assumes the invariant and ends.
  explicit LookAhead(semantics::Machine& machine);

  /// Returns the cases that remain of an ancestor's, which may be null. Returns nothing if no code can run ahead, or if that has not paid lately.
  std::optional<Cases> advanced(const Cases* earlier, const semantics::Config& leader);
  [[nodiscard]] std::uint64_t steps() const { return steps_; }

 private:
  class Turn;

  std::optional<Cases> cases_for(const Cases* earlier, const semantics::Config& leader);
  std::optional<semantics::Config> only_exit(const semantics::Config& c, const Pass& pass);

  semantics::Machine& machine_;
  bool applies_;
  Passes passes_;
  std::uint64_t steps_ = 0, rejections_ = 0;
  std::uint64_t earned_steps_ = 0;
};

}  // namespace heapsum::explore
