// SPDX-License-Identifier: Apache-2.0
// Proofs for inputs of any size. The prover evaluates a program into one formula: it joins branches, inlines calls, and
// replaces a loop by one arbitrary iteration under the invariants that Houdini finds [houdini]. A recursion becomes one
// arbitrary activation.
//
// Promise: unless the prover gives up, each run of the program returns, never ends, is excluded by an assumption, or reaches
// one of the open obligations. An open obligation need not be reachable.
// Read next: src/prover/README.md.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/semantics/outcome.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::lower {
struct JavaNames;
}

namespace heapsum::prover {

/// The counted limits give the same result on every machine.
struct Limits {
  std::uint64_t steps = 1'000'000;        // evaluated expressions, reads of the heap and new terms
  std::uint64_t solver_work = 3'000'000;  // in Z3's resource units
  Budget budget{};
};

/// A failure, or with the kind `unsupported` code that the prover does not understand.
struct Obligation {
  semantics::OutcomeKind kind{};
  /// Of Java, the innermost expression outside the JDK that leads there. A rethrown exception stays where it was first thrown.
  syntax::ExprId where{};
  std::string what{};  // the class of an exception, or what is not understood
  auto operator<=>(const Obligation&) const = default;
};

/// Returns Obligation::what of a run-time error or a failed assertion, such as "NullPointerException".
std::string name_of_error(semantics::OutcomeKind kind);

/// The one reason to give up that may depend on the clock.
inline constexpr const char* kBudgetIsOver = "a limit of the run was reached";

struct Proof {
  std::optional<std::string> why_not{};  // the prover gave up, and nothing is proved
  std::vector<Obligation> open{};        // if it gave up, at most the one at which it did
  std::uint32_t loops = 0;               // that were replaced by an arbitrary iteration

  [[nodiscard]] bool is_complete() const { return !why_not && open.empty(); }
};

/// Takes the bodies of the methods at which the evaluation ended. Returns true if the caller has a program with more code.
using HasMoreCode = std::function<bool(const std::set<syntax::ExprId>&)>;

/// `java` is null for Javalite. A Java program must have abstract models (lower::Demand). The prover knows nothing of the
/// inputs that lowering has left out; targets.hpp does.
Proof prove(const syntax::Program& program, const lower::JavaNames* java, const Limits& limits,
            const HasMoreCode& has_more_code = {});

}  // namespace heapsum::prover
