// SPDX-License-Identifier: Apache-2.0
// Lowering on demand. The code that an entry can call is often a hundred times the code that its paths run.
// code_supply.hpp lowers more of it as paths ask for it.
//
// A deferred method has the body (unsupported "…"), so a path that calls it ends there and proves nothing. Which methods are
// deferred does not depend on the clock.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include <heapsum/base/budget.hpp>
#include <heapsum/lower/lower.hpp>

namespace heapsum::lower {

inline constexpr std::size_t kFirstInstructions = 4000;

/// The deferred methods, "p/C.m(I)V", by their bodies.
using Deferred = std::map<syntax::ExprId, std::string>;

/// How much of a program is lowered.
struct Extent {
  /// So much bytecode is lowered nearest to the entry, and as much again nearest to the needed methods. None: no limit.
  std::optional<std::size_t> instructions = kFirstInstructions;
  std::set<std::string> needed{};

  static Extent all() { return {.instructions = std::nullopt}; }
  /// Adds the deferred methods at which paths ended, and raises the limit. Returns false if there are none.
  bool widen(const Deferred& deferred, const std::set<syntax::ExprId>& reached);
  bool operator==(const Extent&) const = default;
};

struct Demand {
  /// Once it has expired, lowering gives up and leaves unsupported bodies.
  Budget budget{};
  Extent extent = Extent::all();
  /// Strings and collections have the models of src/java/models/abstract. Only the prover can evaluate such a program.
  bool has_abstract_models = false;
};

struct OnDemand {
  Lowered lowered;
  Deferred deferred;
};

/// Uses the budget of `demand`, and not the deadline of `start`.
Result<OnDemand, std::string> lower_on_demand(classfile::ClassPath& classes, Start start,
                                              const Demand& demand);

/// Returns the facts that lowering derives if `start` has none.
std::shared_ptr<assumptions::Facts> facts_for(classfile::ClassPath& classes, const Start& start,
                                              const Budget& budget);

}  // namespace heapsum::lower
