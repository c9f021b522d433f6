// SPDX-License-Identifier: Apache-2.0
// The recursions and loops of the invariant, each with a guess of what it does on a whole tree, and the evaluation of one
// level under these guesses.
//
// The guess for a tree t that is not null: a call is *good* exactly if t `passes` and meets the `guard`, and its results are
// then those that `results` says. Any other call ends in an error or, unless the pass is quiet, has a bad verdict.
#pragma once

#include "invariant/evaluator.hpp"
#include "summaries/invariant/measures.hpp"

namespace heapsum::unfold::trees {

struct Pass {
  /// An argument, or a field of a node that is an argument.
  struct Input {
    Expr variable;
    syntax::Type type;
    std::size_t parameter;
    const Field* field = nullptr;
  };

  Exprs arguments{};  // formals; the root is that of the level
  std::vector<Input> inputs{};
  bool is_quiet = true;
  std::size_t verdict = 0;     // the result that is good or bad: the first, or the flag of a loop
  std::optional<Expr> good{};  // the good verdict, or the least one of a number
  std::optional<Expr> bad{};   // if set, the only number that is not good
  std::size_t passes = 0;      // its key
  Exprs guard{};               // about `own` and the inputs
  Exprs results{};             // the same
};

/// One level of a pass, or the invariant itself.
struct PassLevel {
  struct Call {
    RecursionId pass;
    std::optional<std::size_t> link;  // unset: on the root, by the invariant itself
    Expr guard;
    Exprs arguments, inputs;
    Expr is_good;
  };

  Exprs results{};
  std::vector<Call> calls{};
  std::vector<std::pair<Site, Expr>> errors{};
  Exprs choices{};  // facts about the results that are not determined
};

class Passes {
 public:
  explicit Passes(Measures& of);

  enum class Calls : std::uint8_t {
    opaque,  // a call returns anything, and is good if its result is
    good,    // it returns what a good call does
    exact    // it does what the guess says
  };
  /// Without a pass, this is the invariant itself on the tree `own`, which may be null.
  PassLevel level(std::optional<RecursionId> pass, Calls calls);
  PassLevel on_null(RecursionId pass);
  /// Returns the calls of a level, also those on children that are null.
  std::vector<PassLevel::Call> all_calls(RecursionId pass);

  [[nodiscard]] Expr is_good(RecursionId pass, const Expr& verdict) const;
  [[nodiscard]] Expr has_no_error(const PassLevel& level) const;
  /// States that the level has no error, and that its result is good.
  [[nodiscard]] Expr returns_good(std::optional<RecursionId> pass, const PassLevel& level) const;
  /// States also that each call that it makes is good.
  [[nodiscard]] Expr is_all_good(std::optional<RecursionId> pass, const PassLevel& level) const;
  /// Returns the variables of the inputs, and `top`.
  [[nodiscard]] Exprs inputs_of(RecursionId pass) const;
  /// States what holds of one level in a finite tree: its types, and that no child is the node or the root.
  [[nodiscard]] Expr is_level() const;

  Measures& measures;
  std::deque<Pass> all{};
  const Expr top;  // the root of the whole tree, as a level reads it from the holder

 private:
  class Evaluation;
};

/// Fills the passes, and adds the keys and definitions that they need. Nothing here is trusted.
void guess_passes(Passes& passes);

}  // namespace heapsum::unfold::trees
