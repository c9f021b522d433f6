// SPDX-License-Identifier: Apache-2.0
// From the tables of all methods to the findings of a run.
#pragma once

#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

#include <heapsum/verdict/table.hpp>

namespace heapsum::verdict {

/// Properties and defects with one key are one finding of a report, and the keys give their order.
using FindingKey = std::tuple<std::string, std::uint32_t, std::uint32_t, std::string, std::string>;
FindingKey key_of(report::OutcomeKind kind, const report::PlaceInSource& where);

/// Returns a row for each table, the properties and defects of all, and the verdict of the run.
report::CheckFindings conclusion(std::vector<Table> tables);

/// Callers can reach the property through a method that was not checked.
void reopen(report::Property& property);

/// Gives class invariants the verdict of the check that each method keeps them.
void judge_invariants(const report::CheckFindings& kept, report::FoundInvariants& invariants);
/// The invariants are not proved, for this reason.
void doubt_invariants(std::string reason, report::FoundInvariants& invariants);

}  // namespace heapsum::verdict
