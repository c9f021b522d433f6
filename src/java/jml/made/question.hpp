// SPDX-License-Identifier: Apache-2.0
// Writes a question (syntax/question.hpp) as methods beside the one that it is about.
#pragma once

#include "members.hpp"

namespace heapsum::jml {

/// The expression is at `where` in the ledger's source. The ledger gets what is wrong with it.
Members question_members(const Types& types, const Asked& asked, Span where, Ledger& ledger);

}  // namespace heapsum::jml
