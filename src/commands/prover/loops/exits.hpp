// SPDX-License-Identifier: Apache-2.0
// The summary of the recursive calls that throw. An *exit* is a failure whose exception may leave an activation.
#pragma once

#include <map>

#include "loops/summary.hpp"

namespace heapsum::prover {

/// Exits make the formula larger, so a proof takes them only after it has failed without.
enum class ExitRule : std::uint8_t { refuse, summarise };

/// Obligation::what under ExitRule::refuse.
inline constexpr const char* kRefusedExit =
    "an exception that leaves a recursive call inside a try";

struct Exits {
  /// A handler throws several classes again at one expression, and some of them may never come.
  struct Key {
    Obligation obligation;
    syntax::ExprId at;  // the innermost expression
    syntax::ClassId thrown;
    auto operator<=>(const Key&) const = default;
  };
  struct One {
    Kinds thrown{};
    Term is_never_taken = kNoTerm;  // a guess
  };

  Summary summary;  // of all exits together; its result is the exception
  std::map<Key, One> all{};
};

}  // namespace heapsum::prover
