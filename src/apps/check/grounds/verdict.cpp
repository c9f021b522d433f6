// SPDX-License-Identifier: Apache-2.0
#include "verdict.hpp"

#include <algorithm>
#include <utility>

namespace heapsum::check {

report::Verdict verdict_of(const CheckedMethod& obligation) {
  using enum report::Verdict;
  if (!obligation.defects.empty()) return violation;
  if (!obligation.unconfirmed.empty() || obligation.coverage == Coverage::open) return inconclusive;
  if (std::ranges::count(obligation.properties, report::Standing::open,
                         &report::Property::standing) > 0)
    return inconclusive;
  return obligation.coverage == Coverage::all ? safe : within_bounds;
}

report::Verdict verdict_of(const std::vector<CheckedMethod>& obligations) {
  using enum report::Verdict;
  for (const report::Verdict v : {violation, inconclusive, within_bounds})
    if (std::ranges::any_of(obligations,
                            [v](const CheckedMethod& m) { return verdict_of(m) == v; }))
      return v;
  return safe;
}

std::vector<report::MethodCheck> methods_of(const std::vector<CheckedMethod>& obligations) {
  std::vector<report::MethodCheck> all;
  all.reserve(obligations.size());
  for (const CheckedMethod& m : obligations) all.emplace_back(m.method).verdict = verdict_of(m);
  return all;
}

CheckedMethod open_obligation(std::string entry, std::string why) {
  CheckedMethod nothing;
  nothing.method.entry = std::move(entry);
  nothing.method.reasons = {std::move(why)};
  return nothing;
}

void rest_on(report::Verdict premise, std::string reason, CheckedMethod& obligation) {
  if (premise == report::Verdict::safe || !obligation.defects.empty()) return;
  const Coverage most =
      premise == report::Verdict::within_bounds ? Coverage::within_accepted_bounds : Coverage::open;
  obligation.coverage = std::max(obligation.coverage, most);
  obligation.method.reasons.push_back(std::move(reason));
}

}  // namespace heapsum::check
