// SPDX-License-Identifier: Apache-2.0
// The objects that the caller of `scan` passes: new ones, containers, and the results of the receiver itself. The handle of
// another instance goes only to a method that reads its owner, as a move between two lists does.
//
// The drivers and the walks choose their arguments by this rule, and Rule::handles (judge.hpp) judges their calls by it.
#pragma once

#include <cstddef>
#include <optional>
#include <set>
#include <string>

#include <heapsum/callers/api.hpp>
#include <heapsum/callers/calls.hpp>
#include <heapsum/callers/members.hpp>

namespace heapsum::callers {

/// One class is the other, or a subtype of it, and both are the program's.
bool are_related(Api& api, const std::string& a, const std::string& b);
/// Objects of the type belong to one instance of the structure: callers cannot build one, or it is a node that the structure
/// allocates. A view or an iterator is not a handle, since any instance may read it. Nor is an immutable snapshot.
bool is_handle(Api& api, const std::string& structure, const std::string& type);
/// The method "m(I)V" of the structure may read a field of the handle that refers to such a structure.
bool reads_owner(Api& api, const std::string& structure, const std::string& method,
                 const std::string& handle);

/// Returns the index of the first call that gives an instance the handle of another, and does not read its owner.
std::optional<std::size_t> foreign_handle_in(Api& api, const Calls& calls);

/// Leaves only the open constructors and factories, without those of handles and those that take arrays or nodes.
void keep_new_objects(Api& api, const std::string& structure, Members& members);
/// Returns those members of the structure that may get the handle of another instance.
std::set<std::string> moving_members(Api& api, const std::string& structure,
                                     const Members& members);

}  // namespace heapsum::callers
