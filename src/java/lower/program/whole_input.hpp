// SPDX-License-Identifier: Apache-2.0
// A fact about a field is assumed where the program reads that field. This is enough to find paths, but a count of inputs would
// include the invalid values of each field that a path does not read. So a counted program first reads all fields with facts.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::lower {

/// By Javalite class and instance field: the static method of that class which assumes the field's facts (Kept::read).
using FactReaders = std::map<std::pair<std::string, std::string>, std::string>;

/// Makes the entry assume the facts of all objects that its receiver and arguments lead to. The program is not yet checked.
/// Returns the assumption, or nothing if no such object has facts.
std::optional<syntax::ExprId> assume_facts_of_whole_input(syntax::Program& program,
                                                          const FactReaders& readers);

}  // namespace heapsum::lower
