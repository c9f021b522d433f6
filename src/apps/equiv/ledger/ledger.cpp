// SPDX-License-Identifier: Apache-2.0
#include "ledger.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::equiv {

report::EquivVerdict settle(const Versions& versions, std::vector<Row>& rows) {
  using report::EquivVerdict;
  std::set<ChangedBlock> compared;
  std::set<std::string> reached = versions.decided;  // methods
  std::set<std::string> judged = versions.decided;   // no accepted bound is behind their verdicts
  for (const Row& row : rows) {
    compared.insert(row.compared.begin(), row.compared.end());
    reached.insert(row.method.entry);
    for (const ChangedBlock& block : row.reachable) reached.insert(block.method);
    if (row.method.verdict != EquivVerdict::within_bounds) judged.insert(row.method.entry);
  }
  for (Row& row : rows) {
    if (row.method.verdict != EquivVerdict::within_bounds) continue;
    for (const ChangedBlock& block : row.reachable)
      if (!compared.contains(block) && !judged.contains(block.method))
        row.add_reason(fmt::format(
            "no path within the bounds runs through the changed code of {}{}", block.method,
            block.line == 0 ? "" : fmt::format(" at line {}", block.line)));
  }
  for (const auto& [method, where] : versions.changed)
    if (!reached.contains(method))
      rows.emplace_back(Row{{.entry = method, .where = where}})
          .add_reason("it changed, and no compared method calls it");
  EquivVerdict verdict = EquivVerdict::equivalent;
  for (const Row& row : rows) verdict = std::max(verdict, row.method.verdict);
  return verdict;
}

}  // namespace heapsum::equiv
