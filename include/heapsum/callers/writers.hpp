// SPDX-License-Identifier: Apache-2.0
// A structure may be frozen or closed. Its writers then throw an IllegalStateException, and an iterator that documents that
// exception may throw it too, even in a plain loop (docs/reference/java-commands.md).
#pragma once

#include <string>
#include <vector>

#include <heapsum/callers/api.hpp>
#include <heapsum/callers/calls.hpp>

namespace heapsum::callers {

/// Returns the writers of the structure that may throw what this method of its iterator has thrown, if that is an
/// IllegalStateException. For `remove` they are those that change what it changes.
std::vector<classfile::MethodPlace> refusing_writers(Api& api, const std::string& structure,
                                                     const classfile::MethodPlace& of_iterator,
                                                     const std::string& thrown);
/// The same for the `remove` of an iterator of this class, if the calls end on it and have such a removal.
std::vector<classfile::MethodPlace> refusing_writers(Api& api, const Calls& calls,
                                                     const std::string& iterator,
                                                     const std::string& thrown);
/// Returns the indices of the calls of `remove` on the receiver of the last call, the latest first.
std::vector<std::size_t> removals_in(const Calls& calls);

/// Records that the writer throws in the state in which the iterator does. The call is not printed.
void add_refusal_of_writer(const classfile::MethodPlace& writer, Calls& calls);
/// The calls have such a record.
bool has_refusal_of_writer(const Calls& calls);
/// Returns the index of the call that yields the structure of the iterator which the last call is on.
std::optional<std::size_t> iterated_structure(const Calls& calls);

}  // namespace heapsum::callers
