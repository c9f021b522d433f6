// SPDX-License-Identifier: Apache-2.0
// `--invariant unfold`: a solver for deferred sets that also knows the assumed invariants, as far as the path has unfolded them.
//
// The machine runs the method alone. A recursive call of the invariant waits, with a symbolic result, until the method enters
// its subtree. So a path is one flow of the method, and costs nothing for the subtrees that it leaves alone.
//
// Promise: no side of a decision is refused if a valid input within the levels takes it. A side that is admitted may still have
// no such input, so each path needs `confirm` at its end. All answers but `unknown` depend on the trace alone.
// Read next: src/core/unfold/README.md.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/input_heap.hpp>
#include <heapsum/unfold/limits.hpp>
#include <heapsum/unfold/plan.hpp>

namespace heapsum::unfold {

/// The names that the source has.
struct Names {
  std::function<std::string(syntax::MethodId)> method;
  std::function<std::string(syntax::ClassId, syntax::FieldSlot)> field;
  std::function<std::string(const std::string&)> variable;
};

/// A call that still waits at the end of a path.
struct FoldedCall {
  std::string method;
  std::vector<std::string> arguments;
  std::string guard;   // empty: the invariant makes it whenever its root is not null
  std::string result;  // empty unless the path fixes it
  std::optional<std::uint32_t> levels;  // that its subtree may have; unset: any number
};

struct Folded {
  std::vector<FoldedCall> calls{};
  std::vector<FoldedCall>
      rechecks{};              // of an invariant on the changed heap, where they split the path
  bool may_be_larger = false;  // an input with more levels may take the path
};

class Unfolder : public solver::Solver {
 public:
  /// Does a valid input within the levels take the path?
  virtual guard::Answer confirm(const semantics::Config& ended) = 0;
  /// Returns such an input, which depends on the path alone. The limits replace those of the exploration. The search gives up
  /// once it has unfolded more than so many further subtrees.
  virtual std::optional<semantics::InputHeap> input_of(const semantics::Config& ended,
                                                       const solver::Limits& limits,
                                                       std::optional<std::size_t> most) = 0;
  virtual Folded folded(const semantics::Config& ended, const Names& names) = 0;
  /// Is the input valid within the levels, does it take the path, and does the path then return this value, if it returns?
  virtual guard::Answer takes(const semantics::Config& ended, const semantics::InputHeap& input,
                              const semantics::Value& returned) = 0;

  [[nodiscard]] virtual const Costs& costs() const = 0;
};

/// `program` has the assumptions, and the machine runs it without them and without k. `of_traces` is its solver for deferred sets.
/// The program, the plan and the terms must outlive the result.
struct Subjects {
  const syntax::Program& program;
  const Plan& plan;
  const guard::Terms& terms;
};
std::unique_ptr<Unfolder> make_unfolder(Subjects subjects,
                                        std::unique_ptr<solver::Solver> of_traces, Limits limits);

}  // namespace heapsum::unfold
