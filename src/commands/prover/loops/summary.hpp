// SPDX-License-Identifier: Apache-2.0
// The summary of a recursive method: what a call may change, and guesses about the heap and the result when it returns.
//
// One arbitrary activation assumes the summary of its nested calls, and checks it of itself. So the summary holds of each call
// that returns, by induction on the order in which they return.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "loops/frame.hpp"

namespace heapsum::prover {

/// Returns whether the type has a size: an integer is its own, and that of an array is its length.
bool has_size(const syntax::Program& program, syntax::Type type);

/// The variables of each state here are the receiver and the arguments.
class Summary {
 public:
  /// `outermost` is the time of the outermost call.
  Summary(const syntax::Method& method, syntax::Type result, Time outermost, Memory& m);

  [[nodiscard]] const std::vector<syntax::Type>& types() const { return types_; }

  /// Begins an evaluation of the arbitrary activation, with new guesses.
  void begin();
  /// Takes the state to the end of a call, and returns the result. The path must imply a new symbol that says that it returns.
  Value apply(State& s, std::span<const Value> values);
  /// Adds what the activation has changed and returned. Returns false if the summary had all that already.
  bool grow(const Iteration& activation, Value result);
  std::vector<Candidate> candidates(const Iteration& activation, Value result);
  /// Returns guesses of which each says that at most about `deepest` calls nest. `descent` leads from a call to a nested one.
  std::vector<Candidate> measures(const Iteration& descent, Wide deepest);

 private:
  struct Claim {
    Term holds;
    std::string text{};
  };

  std::vector<Term> sizes(std::span<const Value> values);
  /// Both the assumption and the check of the guesses about the result use this.
  std::vector<Claim> claims(std::span<const Value> values, Term result, Time call);
  Term guess_of_claim(std::size_t index);
  void note_effects(const State& s, Time call);

  Memory& m_;
  Terms& t_;
  std::vector<syntax::Type> types_;
  std::vector<std::string> size_names_;
  syntax::Type result_;
  Frame frame_;  // its older objects are older than the call, and its born ones are the call's
  Kinds results_;
  std::vector<Term> guesses_;  // by claim
};

}  // namespace heapsum::prover
