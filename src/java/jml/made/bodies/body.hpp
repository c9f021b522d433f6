// SPDX-License-Identifier: Apache-2.0
// Weaves the JML of a method body: assertions, ghost code and loop specifications. With all clauses true, the body runs
// as it did. A loop asserts its invariants before each test of its condition:
//
//   while (c) S   →   while (true) { invariants; Jml.loopHead(); if (!(c)) break; variant; S }
#pragma once

#include <vector>

#include "made/clause_writer.hpp"

namespace heapsum::jml {

std::vector<Insertion> woven_body(const Owner& owner, const Types& types, ClauseWriter& writer,
                                  Ledger& ledger);

/// The offset at which generated statements may begin the body.
std::uint32_t start_of_body(const MethodOutline& m, const Tokens& all);

}  // namespace heapsum::jml
