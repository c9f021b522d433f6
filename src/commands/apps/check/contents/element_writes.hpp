// SPDX-License-Identifier: Apache-2.0
// A statement compares elements by their identity, and says nothing of what is inside them. So its method must not write there.
#pragma once

#include <heapsum/contents/question.hpp>
#include <heapsum/programs/target.hpp>

namespace heapsum::check {

/// False if the flow of references shows that the entry writes only static fields, new objects, the receiver, its nodes, and the array
/// in a field of `held`.
bool may_write_element(const programs::Target& target, const contents::Entries& entries,
                       const std::set<syntax::FieldOf>& held);

}  // namespace heapsum::check
