// SPDX-License-Identifier: Apache-2.0
// The facts about JML that the verdict on one entry method depends on (docs/reference/jml.md).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::programs {

/// An assumption that a contract or a default of JML makes.
struct TrustedByContract {
  std::string name;  // of its row in docs/reference/java.md
  std::string sentence;
  std::string proved_by{};  // "C.m": a run that finds this method safe does not trust it
};

/// The methods of src/java/jml/Jml.java that have a proof rule of their own, where the program has them.
struct ContractPrimitives {
  std::optional<syntax::MethodId> each{}, test_at{}, total{}, value_at{}, loop_head{};
  std::vector<syntax::MethodId> snapshots{};
};

struct ContractFacts {
  /// The location of a precondition or invariant that was not assumed; empty if there is none.
  /// The contract may forbid a counterexample then.
  std::string dropped_assumption{};
  std::vector<TrustedByContract> trusted{};
  ContractPrimitives primitives{};
};

}  // namespace heapsum::programs
