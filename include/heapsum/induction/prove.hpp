// SPDX-License-Identifier: Apache-2.0
// Proofs without bounds, by k-induction on loops and calls. A state is coarser than the machine's: what a loop writes is any
// value after it, and an object of the input is a number. So a failure that is found here may be none, and what is not
// found cannot be.
//
//   at the head of a loop, rounds r and a set I of invariants given:
//     base   r rounds from what is known, each way out followed; each arrival at the head satisfies I
//     step   what the loop writes is anything that satisfies I; r rounds that end at the head again; then one round,
//            each way out followed; its arrival at the head satisfies I, and is not followed
//
// A run that leaves the loop in its round n leaves it on the base where n <= r, else in the last round of the step. An
// invariant that some arrival does not satisfy is dropped, and all begins again [donaldson] [houdini].
//
// A loop with written invariants asserts them at its head and then calls Primitives::loop_head. Each arrival at the head is
// followed up to that call. The step assumes that the code up to the call does not fail, and follows one iteration.
//
//   at a call of a method that calls itself, below r activations of it, sets C and R of invariants given:
//     the arguments satisfy C; the body is evaluated once, on any arguments that satisfy C and any value of what it writes
//     each call of the method in there satisfies C and is not followed; each result satisfies R
//     a call changes all that the body writes, and gives any result that satisfies R or throws what the body throws
//
// Promise: a run of the program ends by itself, without an end, or at one of `open`. What a run does not end with is no
// failure: an exception that is caught.
// Read next: src/induction/README.md.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/semantics/outcome.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::induction {

/// Static methods that have a proof rule of their own. The caller promises that their code means this.
struct Primitives {
  std::optional<syntax::MethodId> each{};       // (first, last, p, b): test_at(p, i) = b for all i
  std::optional<syntax::MethodId> test_at{};    // (p, i)
  std::optional<syntax::MethodId> total{};      // (first, last, f): the sum of value_at(f, i)
  std::optional<syntax::MethodId> value_at{};   // (f, i): a long
  std::optional<syntax::MethodId> loop_head{};  // (): does nothing; it follows a loop's invariants
  std::vector<syntax::MethodId> snapshots{};    // (a): a copy of an array, which is never written
};

struct Limits {
  std::uint32_t rounds = 2;      // at most, that a step assumes
  std::uint64_t steps = 30'000;  // expressions that are evaluated, in all
  std::uint64_t hard = 250;      // questions with arithmetic that are asked, in all
  bool has_stack = false;        // a call of a recursion without a measure may end in an exception
  Budget budget{};
};

/// A place at which a run may end, and how.
struct Failure {
  semantics::OutcomeKind kind{};
  syntax::ExprId where{};
  auto operator<=>(const Failure&) const = default;
};

/// What was used of a loop.
struct LoopProof {
  syntax::ExprId head{};  // its first expression
  std::uint32_t rounds = 0;
  std::vector<std::string> invariants{};  // of the source's variables, in its words: "0 <= i"
};

/// What was used of a method that calls itself.
struct RecursionProof {
  std::string method{};
  std::vector<std::string> invariants{};  // of arguments and results
  std::string measure{};  // why calls do not nest deeply: "n halves"; empty: they may
};

struct Proof {
  std::optional<std::string> why_not{};  // nothing is shown: why
  std::vector<Failure> open{};           // else: all that may still fail
  std::vector<LoopProof> loops{};
  std::vector<RecursionProof> recursions{};
};

Proof prove(const syntax::Program& program, const Limits& limits,
            const Primitives& primitives = {});

}  // namespace heapsum::induction
