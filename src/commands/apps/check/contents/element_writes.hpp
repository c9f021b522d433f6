// SPDX-License-Identifier: Apache-2.0
// A statement compares elements by their identity, and says nothing of what is inside them. So its method must not write there.
#pragma once

#include <heapsum/contents/question.hpp>
#include <heapsum/programs/target.hpp>

namespace heapsum::check {

/// False if the flow of references shows that the entry writes no element, and nothing that one refers to. Its arguments count as
/// elements.
bool may_write_element(const programs::Target& target, const contents::Entries& entries);

}  // namespace heapsum::check
