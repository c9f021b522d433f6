// SPDX-License-Identifier: Apache-2.0
// The rule of ownership: an object owns what its invariant reads, so a method cannot break an object of which nothing is asserted.
// docs/reference/invariants.md states the rule, and decision 35 has the argument.
//
// A proof by the flow of references decides most methods for every input. The others are decided on their paths, within bounds.
#pragma once

#include <memory>
#include <optional>
#include <set>

#include <heapsum/task/task.hpp>
#include <heapsum/verdict/evidence.hpp>

#include "attempt/checked_method.hpp"
#include "footprint.hpp"

namespace heapsum::check {

struct OwnershipVerdict {
  std::optional<verdict::Premise> premise{};  // unset: the rule holds of every input
  std::string why{};                          // the premise without its advice
  bool breaks_separation = false;
  std::set<syntax::ExprId>
      deferred{};  // the bodies that a path needs, and that are not lowered yet
  bool is_late = false;
  task::Work work = 0;
};

class Ownership {
 public:
  /// Requires: the program has invariants of --keeps. The task must outlive it.
  /// A selection leaves out the methods that might hand a stale part to a further object, so no write to one passes there.
  /// `held` has the fields in which methods overwrite the entries of a container, which it then owns too.
  explicit Ownership(const task::Task& task, const OthersKeepRule& others_keep_rule = {},
                     const std::set<syntax::FieldOf>& held = {});

  /// The rule says more with `held` than without.
  [[nodiscard]] bool is_widened() const;

  /// Some input may let two objects share a part, or let callers have an open one.
  [[nodiscard]] bool has_parts() const;
  [[nodiscard]] bool is_separate(const semantics::InputHeap& input) const;

  struct Doubt {
    syntax::ExprId at;
    bool is_only_of_stale = false;  // the rule is proved, so only a finding counts
  };
  /// Returns where the proof for every input fails. The proof on trees shows by itself that only nodes of the tree are written.
  [[nodiscard]] std::optional<Doubt> doubt(const SizeFacts& proved) const;
  /// Searches within the limits that the user has given, or else as far as a fixed amount of work allows.
  [[nodiscard]] OwnershipVerdict on_paths(Doubt doubt, const task::Limits& given,
                                          const task::BoundKinds& accepted) const;

 private:
  class Search;

  const task::Task& task_;
  const bool is_selection_;
  const std::shared_ptr<const report::FrontEnd> source_ = task_.target.front_end();
  const syntax::Roles roles_;
  const std::vector<Footprint> footprints_;
};

/// Returns the same task under the lazy policy, in which each path has one shape of the input.
task::Task lazily(const task::Task& task);
/// The same for a variant of its target, which must outlive the result.
task::Task lazily(const task::Task& task, const programs::Target& target);

}  // namespace heapsum::check
