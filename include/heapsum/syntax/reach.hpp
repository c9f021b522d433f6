// SPDX-License-Identifier: Apache-2.0
// The code that an expression of a checked program may run, and the fields that this code reads and writes.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

/// Returns the expression and all inside it. Each comes after the one that contains it.
std::vector<ExprId> subexpressions(const Program& program, ExprId whole);

/// Returns the methods that the call may run.
std::set<MethodId> targets_of(const Program& program, const Invoke& call);

/// Returns the methods that the expression may call, directly or not.
std::set<MethodId> reached_methods(const Program& program, ExprId from);

/// Returns the subexpressions of the expression, and those of each method that it may call.
std::vector<ExprId> reached_code(const Program& program, ExprId from);

/// Fields by their names. All elements of all arrays have one name.
struct FieldUse {
  std::set<std::string> reads{}, writes{};
};
FieldUse field_use(const Program& program, const std::vector<ExprId>& code);

/// The class has a field that may hold another of its objects.
bool is_linked_class(const Program& program, ClassId of);

}  // namespace heapsum::syntax
