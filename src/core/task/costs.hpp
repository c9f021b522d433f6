// SPDX-License-Identifier: Apache-2.0
// The costs of an exploration in the form of a report: rules, queries and the solver's time.
#pragma once

#include <heapsum/report/findings.hpp>
#include <heapsum/semantics/machine.hpp>
#include <heapsum/solver/chain.hpp>

namespace heapsum::task {

report::Stats costs_of(const syntax::Program& program, const solver::Stats& asked,
                       const semantics::RuleCounts& fired);
/// Adds what costs_of fills in. A slow query that both have is listed once.
void add_costs(report::Stats& sum, const report::Stats& part);

}  // namespace heapsum::task
