// SPDX-License-Identifier: Apache-2.0
// Chooses the classes for random walks, and turns a walk into a sequence.
#pragma once

#include <heapsum/calls/pool.hpp>

namespace heapsum::calls {

/// Returns the classes whose walks run the code of a top-level class: itself, classes inside it, or subclasses. A class without
/// state has none, since drivers cover its single calls.
std::vector<std::string> walked_classes(callers::Api& api, const std::string& top_level);

/// Returns a wish with the members of the class that callers use.
jvm::WalkWish walks_of(callers::Api& api, const std::string& of_class, jvm::WalkWish::Aim aim,
                       task::Work work);

/// Makes the wish that of a caller of --inputs built. `is_excluded` gets the class and the method with its descriptor.
void make_careful(jvm::WalkWish& wish, callers::Api& api,
                  const std::function<bool(std::string_view, std::string_view)>& is_excluded);

/// Returns the method that the member "p/C.m(I)V" resolves to; nothing for a field.
std::optional<classfile::MethodPlace> method_behind(callers::Api& api, const std::string& member);

programs::Entry entry_of(const jvm::Walk::Call& call);
std::vector<drivers::JavaStatement> statements_of(const std::vector<jvm::Walk::Call>& calls);
/// Its entry is the call in the walk's focus.
Sequence sequence_of(const jvm::Walk& walk);

}  // namespace heapsum::calls
