// SPDX-License-Identifier: Apache-2.0
// Replaces a loop by its N-th iteration, in a state that a closed form gives (docs/decisions/0036-positions.md).
//
// Promise: each iteration of each run is that one for some N. No fact says that it leaves the loop; that is only the path
// condition of its exits.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "sifts.hpp"

namespace heapsum::prover {

struct LoopToProve {
  enum class Role : std::uint8_t { of_assumed_invariant, of_method, of_asserted_invariant };

  LoopUnderProof loop;
  Role role;
  std::span<const std::string> names;  // of the variables, by slot; a generated one is empty
  std::function<std::string(ColumnId)> name_of_field;
  /// Evaluates an iteration whose exits and obligations count, until `undo` drops them.
  std::function<State(State)> iterate;
  std::function<void()> undo;
  bool may_be_endless = false;
};

struct ProvedLoop {
  std::string obstacle{};  // it continues "the loop"; if there is one, the loop stays open
  std::vector<std::string> sentences{};
  State endless{};  // if it may be
};

class LoopProver {
 public:
  explicit LoopProver(Positions& p) : p_(p) {}

  ProvedLoop prove(const LoopToProve& task);

  /// Returns the condition under which a loop of an assumed invariant has gone on from the node.
  Term was_checked(Term node);
  [[nodiscard]] bool has_read_elements() const { return !clauses_.empty(); }

 private:
  class Attempt;

  /// A cursor of an assumed invariant.
  struct Visited {
    Term reached, iterations, variable, node;
  };

  Positions& p_;
  std::vector<Clause> clauses_;
  std::vector<Visited> visited_;
};

}  // namespace heapsum::prover
