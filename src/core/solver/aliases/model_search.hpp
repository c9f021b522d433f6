// SPDX-License-Identifier: Apache-2.0
// The search for a model of a closure: depth first over its case splits, with conflict-directed backjumping. Splits of which all
// branches failed come first from then on.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "aliases/branches.hpp"
#include "aliases/number_check.hpp"
#include "limits.hpp"

namespace heapsum::solver::aliases {

/// What a query asks beyond its trace.
struct Goal {
  enum class Beyond : std::uint8_t { nothing, k, scope };
  std::span<const Fact> facts{};
  const guard::Trace* with_test = nullptr;  // the trace with one more test on numbers
  Beyond beyond = Beyond::nothing;          // the bound that `term` must exceed
  TermId term = kNullTerm;
  std::uint32_t k = 0;
  guard::Signature::Scope scope{};
  bool needs_model = true;  // else the outcome only says whether there is one
};

struct Outcome {
  enum class Form : std::uint8_t { model, doubtful_model, nothing, out_of_work };
  Form form = Form::out_of_work;
  ClosurePtr model{};

  [[nodiscard]] bool is_decided() const { return form != Form::out_of_work; }
};

/// What one search learns for the next one with the same goal.
struct Advice {
  const Closure* like = nullptr;  // a model of the path
  std::vector<Split> hard{};      // the hardest last
  std::uint64_t splits_left =
      ~std::uint64_t{0};  // unlike work, they do not depend on earlier queries
};

/// Each function leaves the closure and the view as they were.
class ModelSearch {
 public:
  ModelSearch(Workspace& ws, NumberCheck& numbers, const Limits& limits)
      : ws_(ws), numbers_(&numbers), overflow_(ws), budget_(limits.budget) {}

  /// True after the deadline, an interrupt or the limit on memory. It looks at those only now and then.
  bool is_stopped();
  [[nodiscard]] NumberCheck& numbers() const { return *numbers_; }
  Branches branches(Closure& c, const Closure* like = nullptr) {
    return {ws_, c, overflow_, splits[static_cast<std::size_t>(Split::Kind::alias)], like};
  }
  bool may_exceed_k(const Closure& c, TermId t) {
    return overflow_.may_exceed_k(c, t, ws_.view.signature.k);
  }
  void count(const Split& split) { ++splits[static_cast<std::size_t>(split.kind)]; }

  /// True if the goal fails without a split.
  bool refutes(Closure& c, const Goal& goal);
  /// True if the goal needs a longer chain of fresh terms than k admits (fresh_chain.hpp).
  bool is_too_deep(Closure& c, const Goal& goal);
  /// True if the branch that was just taken has fixed an index, and the tests fail with that value.
  bool refutes_index(Closure& c, const Split& taken);
  Outcome run(Closure& c, const Goal& goal, std::uint64_t work, Advice* advice = nullptr);

  static_assert(kSplitNames.size() == Split::kKinds);
  std::array<std::uint64_t, Split::kKinds> splits{};  // how many were made, by kind

 private:
  struct Level {
    Split split;
    Workspace::Checkpoint before;
    std::size_t first_branch;     // in branches_
    std::optional<Branch> ahead;  // is tried before the others are listed
    Why why = 0;                  // the branches so far have failed
  };

  bool assume(Closure& c, const Goal& goal);
  Outcome descend(Closure& c, const Goal& goal, Advice& advice);
  Split next_split(Closure& c, const Goal& goal, const Advice& advice);
  Split split_of_references(Closure& c, const Goal& goal, const Advice& advice);
  void push_level(const Branches& of_closure, const Split& split);
  bool take_next_branch(Branches& of_closure, Advice& advice);
  void jump_back();
  void pop_level();
  [[nodiscard]] Why level() const {
    return Why{1} << std::min<std::size_t>(levels_.size() - 1, 63);
  }

  Workspace& ws_;
  NumberCheck* numbers_;
  Overflow overflow_;
  Budget budget_;
  std::uint64_t next_look_ = 0, end_ = 0;  // of the workspace's work
  std::vector<Level> levels_;
  std::vector<Branch> branches_;  // those that the levels have left
};

}  // namespace heapsum::solver::aliases
