// SPDX-License-Identifier: Apache-2.0
// The calls of an invariant on the objects of an entry, and the wrappers that make them. The program is not checked yet.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::syntax {

/// Returns the conditions which say that `invariant`, "C.m", holds of the receiver and the arguments of the entry.
Result<std::vector<ExprId>, Refusal> conditions_on_operands(
    Program& program, const std::string& invariant,
    const std::map<std::string, std::string>& outer_fields);

/// Returns a call of the entry on the receiver and the parameters of a wrapper.
ExprId call_of_entry(Program& program);

/// Adds a wrapper of the entry with this body, and makes it the entry.
void wrap_entry(Program& program, const std::string& purpose, ExprId body);

/// Wraps the entry in the assertions of these invariants (keeping.hpp). Returns whether each is asserted of some object.
std::vector<bool> keep_all(Program& program, const std::vector<std::string>& invariants,
                           const Keeps& keeps);

}  // namespace heapsum::syntax
