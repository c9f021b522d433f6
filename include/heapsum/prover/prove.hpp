// SPDX-License-Identifier: Apache-2.0
// Proofs for inputs of any size. The prover evaluates a program into one formula: it joins branches, inlines calls, and
// replaces a loop by one arbitrary iteration under the invariants that Houdini finds [houdini]. A recursion becomes one
// arbitrary activation.
//
// Promise: unless the prover gives up, each run of the program returns, never ends, is excluded by an assumption, or reaches
// one of the open obligations. An open obligation need not be reachable.
// Read next: src/commands/prover/README.md.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/programs/contract_facts.hpp>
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
  /// With abstract models, the innermost expression outside the JDK that leads there; a rethrown exception stays where it was
  /// first thrown. Otherwise the expression that the machine reports.
  syntax::ExprId where{};
  std::string what{};  // the class of an exception, or what is not understood
  auto operator<=>(const Obligation&) const = default;
};

/// Returns Obligation::what of a run-time error or a failed assertion, such as "NullPointerException".
std::string name_of_error(semantics::OutcomeKind kind);

/// A proof for every size may trust that no list or array has more than 2 to this power of elements.
inline constexpr int kBitsOfElements = 28;
/// The one reason to give up that may depend on the clock.
inline constexpr const char* kBudgetIsOver = "a limit of the run was reached";

/// Obligation::what of a recursion without a measure, under Rules::has_stack.
inline constexpr const char* kMayOverflow = "a recursion may overflow the stack";

/// The loops that were replaced by an arbitrary iteration, and the recursions that were replaced by an arbitrary activation.
struct Explanation {
  struct Loop {
    std::uint32_t rounds = 0;               // the iterations that the step assumes
    std::vector<std::string> invariants{};  // those about the source's variables: "0 <= i"
    bool is_specified = false;              // it has written invariants
  };
  struct Recursion {
    std::string method{};
    std::vector<std::string> invariants{};  // of arguments and results
    std::string measure{};  // why calls do not nest deeply: "n halves"; empty if they may
  };

  std::map<syntax::ExprId, Loop> loops{};  // by their first expressions
  std::map<syntax::MethodId, Recursion> recursions{};
};

/// A counted limit that a proof has used up.
enum class Exhausted : std::uint8_t { nothing, steps, solver_work };

struct Proof {
  std::optional<std::string> why_not{};  // the prover gave up, and nothing is proved
  std::vector<Obligation> open{};        // if it gave up, at most the one at which it did
  Explanation by{};
  Exhausted exhausted = Exhausted::nothing;  // with more of it, less may stay open

  [[nodiscard]] bool is_complete() const { return !why_not && open.empty(); }
};

/// Takes the bodies of the methods at which the evaluation ended. Returns true if the caller has a program with more code.
using HasMoreCode = std::function<bool(const std::set<syntax::ExprId>&)>;

/// `java` is null for Javalite. A Java program must have abstract models (lower::Demand). The prover knows nothing of the
/// inputs that lowering has left out; targets.hpp does.
Proof prove(const syntax::Program& program, const lower::JavaNames* java, const Limits& limits,
            const HasMoreCode& has_more_code = {});

struct Rules {
  std::uint32_t rounds = 0;  // the most iterations that an inductive step assumes
  bool has_stack = false;    // a recursion needs a measure that fits Program::stack
  /// The caller promises that the code of these methods means what src/java/jml/Jml.java says.
  programs::ContractPrimitives primitives{};
  /// Those of --keeps. Unless they are asserted, the caller has shown that they hold afterwards.
  enum class Invariants : std::uint8_t { asserted, only_assumed, ignored };
  Invariants invariants = Invariants::asserted;
};

/// Proves single properties of a program that the machine runs: Javalite, or Java without abstract models. Unless it gives up,
/// each failure of the machine is open, with its kind and location. So it gives up if unsupported code may be reached.
Proof prove_properties(const syntax::Program& program, const Rules& rules, const Limits& limits);

}  // namespace heapsum::prover
