// SPDX-License-Identifier: Apache-2.0
// `--keeps`: the entry asserts each invariant wherever its caller gets an object back.
//
// Those objects are the receiver or its outer object and the arguments, at every exit, and the result. Each assertion stands at
// the method under test, so each method has a property of its own. semantics/invariants.hpp says how it runs.
#pragma once

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

inline constexpr const char* kResultOfEntry = "result-of-entry";

inline bool keeps_invariants(const Program& program) { return !program.keeping.assertions.empty(); }

inline bool is_kept(const Program& program, ExprId at) {
  return std::ranges::count(program.keeping.assertions, at) > 0;
}

/// Returns the call of the invariant in one of the entry's assumptions or kept assertions.
const Invoke& invariant_call(const Program& program, ExprId check);

/// Returns the methods that Keeping::invariants names.
std::vector<MethodId> invariant_methods(const Program& program);

/// Returns the call of the method under test by the wrapper that has the assertions. Requires: keeps_invariants.
ExprId kept_call(const Program& program);

/// Returns the program in which the assertions hold without a test. It has the same numbers.
Program without_keeping(Program program);

}  // namespace heapsum::syntax
