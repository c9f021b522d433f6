// SPDX-License-Identifier: Apache-2.0
// How the invariants of a checked program descend through a linked structure, as the flow of references shows it.
//
// This is a reading of the code, and no proof. It chooses what the implied invariants say (implied.hpp), which reports then name.
#pragma once

#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/syntax/roles.hpp>

namespace heapsum::syntax {

struct Descent {
  std::set<FieldOf> links{};  // a variable gets such a field of its own earlier value
  std::set<FieldOf> roots{};  // other fields, from which such a variable starts
  bool starts_at_receiver = false;
  /// A field that holds a sentinel: such a variable is compared with it, and only constructors and initializers write it.
  std::optional<FieldOf> end{};
  std::set<FieldOf> reads{};    // all that the invariants read
  std::set<FieldOf> ordered{};  // their values are operands of one of `Roles::orderings`
};

/// The code of `Roles::foreign` is not read.
Descent descent_of(const Program& program, const std::set<MethodId>& invariants,
                   const Roles& roles);

}  // namespace heapsum::syntax
