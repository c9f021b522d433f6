// SPDX-License-Identifier: Apache-2.0
// Finds the fields that an invariant reads in other objects than its arguments. The static type does not tell them apart: a
// child may have the type of the class, and the receiver that of its base. The analysis ignores the order of statements.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::check {

/// How the invariant gets a reference. Each value includes the earlier ones.
enum class NodeOrigin : std::uint8_t { argument, links, anywhere };

/// Returns each read of a field whose object may be no argument, and whether only `links` lead from an argument to that object.
std::map<syntax::ExprId, NodeOrigin> reads_of_nodes(const syntax::Program& program,
                                                    syntax::MethodId invariant,
                                                    const std::set<std::string>& links);

}  // namespace heapsum::check
