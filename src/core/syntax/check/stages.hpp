// SPDX-License-Identifier: Apache-2.0
// The first stages of check_types, for the passes that run before it.
#pragma once

#include <optional>
#include <string>

#include <heapsum/syntax/ast.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::syntax {

/// Resolves the class hierarchy and the types of fields and methods. Returns nothing if they are
/// wrong. Classes, methods and expressions keep their numbers.
std::optional<Program> with_resolved_declarations(Program program);

/// Makes "C.m" or "m" the entry point. An empty name leaves the program's own.
std::optional<Refusal> set_entry(Program& program, const std::string& entry);

/// check_types would accept the program, whatever its entry point is.
bool has_typed_classes(Program program);

}  // namespace heapsum::syntax
