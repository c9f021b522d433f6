// SPDX-License-Identifier: Apache-2.0
// Writes the JML that belongs to a type: invariants, constraints, non-null fields, and ghost and model members.
#pragma once

#include <vector>

#include "clause_writer.hpp"

namespace heapsum::jml {

/// The type's own clauses, without the inherited ones.
struct TypeClauses {
  std::vector<ClauseMethod> invariants{}, constraints{}, initially{};
  bool has_written_invariant = false;
};

TypeClauses type_clauses(const TypeOutline& type, const Types& types, ClauseWriter& writer,
                         Ledger& ledger, Made& into);

/// Statements that assert the clauses, for code that declares no exceptions.
Made asserted_in_place(const std::vector<ClauseMethod>& clauses);

}  // namespace heapsum::jml
