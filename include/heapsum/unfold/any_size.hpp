// SPDX-License-Identifier: Apache-2.0
// The proof for trees of every size. Each recursion and loop of the method runs once on folded subtrees, and a learner finds
// its summary. Only the assumed invariant is needed.
//
// Promise: with a proof, the method ends on every valid input, fails only at the listed throws, and keeps the invariant if the
// program asserts it. Nothing is said of invalid inputs, or of whether a valid one exists.
// Read next: src/core/unfold/summaries/README.md.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/semantics/outcome.hpp>
#include <heapsum/unfold/unfolder.hpp>

namespace heapsum::unfold {

/// Sizes wrap, so most proofs need a bound on the number of nodes.
inline constexpr unsigned kBitsOfNodes = 28;

/// A throw, or a dereference of a null argument, that the proof may leave open.
enum class Refusal : std::uint8_t { on_any_input, on_empty_input, on_null_argument };
using Refusals = std::map<syntax::ExprId, Refusal>;

struct TreeProof {
  struct Summary {
    syntax::MethodId method{};
    std::optional<syntax::ExprId> loop{};  // its start
    std::vector<std::string> before{};     // of a loop: at each iteration
    std::vector<std::string> after{};
  };

  std::vector<Summary> summaries{};
  bool needs_bound = false;  // it assumes that no tree ever has more than 2^kBitsOfNodes nodes
  /// Of the method's own recursions. They are `shallow` in a balanced tree, and `deep` if they may grow with each node.
  enum class Depth : std::uint8_t { none, shallow, deep };
  Depth depth = Depth::none;
  /// Where the invariant may end in an error, which it does only on an invalid input.
  std::set<std::pair<semantics::OutcomeKind, syntax::ExprId>> errors_of_invariant{};
};

/// Why there is no proof.
struct Unproved {
  enum class Kind : std::uint8_t { misfit, open, limit };
  Kind kind = Kind::misfit;
  std::string reason{};  // a sentence
  std::optional<syntax::ExprId> where{};
};

struct TreeTask {
  const syntax::Program& program;  // has assumptions
  Plan plan;
  Refusals refusals{};
  Names names{};
  std::set<std::size_t> null_arguments{};  // the slots of those that such a dereference may meet
};

/// Returns true if the measures of the invariant show that it admits no shared node.
bool admits_only_trees(const syntax::Program& program, const Plan& plan, const Names& names);

Result<TreeProof, Unproved> prove_for_any_size(TreeTask task, const Limits& limits, Costs& costs);

}  // namespace heapsum::unfold
