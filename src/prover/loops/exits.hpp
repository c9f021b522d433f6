// SPDX-License-Identifier: Apache-2.0
// The summary of the recursive calls that throw. An *exit* is a failure whose exception may leave an activation.
#pragma once

#include <map>
#include <utility>

#include "loops/summary.hpp"

namespace heapsum::prover {

/// Exits make the formula larger, so a proof takes them only after it has failed without.
enum class ExitRule : std::uint8_t { refuse, summarise };

/// Obligation::what under ExitRule::refuse.
inline constexpr const char* kRefusedExit =
    "an exception that leaves a recursive call inside a try";

struct Exits {
  struct One {
    Kinds thrown{};
    Term is_never_taken = kNoTerm;  // a guess
  };

  Summary summary;  // of all exits together; its result is the exception
  std::map<std::pair<Obligation, syntax::ExprId>, One> all{};  // with the innermost expression
};

}  // namespace heapsum::prover
