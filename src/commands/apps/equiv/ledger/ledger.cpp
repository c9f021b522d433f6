// SPDX-License-Identifier: Apache-2.0
#include "ledger.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::equiv {

bool needs_coverage(const Row& row) {
  if (row.method.verdict() != report::EquivVerdict::equivalent)
    return row.method.verdict() == report::EquivVerdict::within_bounds;
  return row.method.proof == report::EquivProof::paths &&
         (!row.grounds.proved.empty() ||
          row.grounds.trusted.contains(assumptions::Trust::jdk_models));
}

namespace {

void add_unreached(const Versions& versions, const std::set<std::string>& reached,
                   std::vector<Row>& rows) {
  using report::EquivVerdict;
  // A limit or an interrupt may have kept the code of a caller from being lowered. Calls can still show a difference in it.
  std::set<std::string> differing, undecided;
  for (const Row& row : rows) {
    if (row.method.verdict() == EquivVerdict::different) differing.insert(row.method.entry);
    if (row.method.verdict() == EquivVerdict::inconclusive) undecided.insert(row.method.entry);
  }
  for (const auto& [method, where] : versions.changed) {
    if (reached.contains(method)) continue;
    const std::set<std::string> callers = versions.callers_of(method);
    if (std::ranges::find_first_of(callers, differing) != callers.end()) continue;
    const auto open = std::ranges::find_first_of(callers, undecided);
    rows.emplace_back(Row{{.entry = method, .where = where}})
        .method.add_reason(
            open == callers.end()
                ? "it changed, and no compared method calls it"
                : fmt::format("it changed, and the comparison of {} did not reach it", *open));
  }
}

}  // namespace

void settle(const Versions& versions, std::vector<Row>& rows) {
  using report::EquivVerdict;
  std::set<ChangedBlock> compared;
  std::set<std::string> reached = versions.decided;  // methods
  std::set<std::string> judged = versions.decided;   // their verdicts need no coverage
  for (const Row& row : rows) {
    compared.insert(row.compared.begin(), row.compared.end());
    reached.insert(row.method.entry);
    for (const ChangedBlock& block : row.reachable) reached.insert(block.method);
    if (!needs_coverage(row)) judged.insert(row.method.entry);
  }
  for (Row& row : rows) {
    if (!needs_coverage(row)) continue;
    const char* limit = row.method.verdict() == EquivVerdict::within_bounds
                            ? "within the bounds"
                            : "under the models and inferred facts";
    // An assertion is meant never to fail, but only a search that left nothing out shows that.
    const bool is_exhaustive = row.method.verdict() == EquivVerdict::equivalent;
    for (const ChangedBlock& block : row.reachable)
      if (!compared.contains(block) && !judged.contains(block.method) &&
          !(is_exhaustive && block.fails_assertion))
        row.method.add_reason(
            fmt::format("no path {} runs through the changed code of {}{}", limit, block.method,
                        block.line == 0 ? "" : fmt::format(" at line {}", block.line)));
  }
  add_unreached(versions, reached, rows);
}

}  // namespace heapsum::equiv
