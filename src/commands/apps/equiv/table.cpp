// SPDX-License-Identifier: Apache-2.0
#include "table.hpp"

namespace heapsum::equiv {

void Table::add_reason(const std::string& reason, Gap kind) {
  add_gap(kind);
  if (std::ranges::count(reasons, reason) == 0) reasons.push_back(reason);
}

void Table::add_gaps_of(const Table& other) {
  add_gap(other.is_compared ? other.gap : Gap::open);
  for (const std::string& reason : other.reasons) add_reason(reason, Gap::none);
}

report::EquivVerdict Table::verdict() const {
  using enum report::EquivVerdict;
  if (!differences.empty())
    return !counts_only_calls || std::ranges::any_of(differences, has_plain_input) ? different
                                                                                   : inconclusive;
  if (!is_compared || gap > Gap::accepted) return inconclusive;
  return gap == Gap::accepted ? within_bounds : equivalent;
}

report::MethodEquivalence Table::reported() const {
  return {entry, where, verdict(), reasons, options, pairs, differences, proof, states};
}

bool has_plain_input(const report::VersionDifference& difference) {
  const auto is_stub = [](const java::Object& o) { return o.as<java::Stub>() != nullptr; };
  const java::Scenario& run = difference.scenario;
  return !difference.sets_fields() && std::ranges::none_of(run.input.objects, is_stub) &&
         std::ranges::count(run.call.arguments, java::Value(java::Null{}),
                            &java::Argument::value) == 0;
}

}  // namespace heapsum::equiv
