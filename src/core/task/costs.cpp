// SPDX-License-Identifier: Apache-2.0
#include "costs.hpp"

#include <algorithm>
#include <functional>

#include <heapsum/report/describe.hpp>

namespace heapsum::task {

report::Stats costs_of(const syntax::Program& program, const solver::Stats& asked,
                       const semantics::RuleCounts& fired) {
  report::Stats stats;
  stats.queries = {
      {"total", asked.queries}, {"syntactic", asked.syntactic}, {"model", asked.model},
      {"sat", asked.sat},       {"orders", asked.orders},       {"parts", asked.parts},
      {"z3", asked.z3},         {"unknown", asked.unknown},     {"closure", asked.closure},
      {"cases", asked.cases},   {"search", asked.search},       {"relaxation", asked.relaxation}};
  for (std::size_t rule = 0; rule < semantics::kRules.size(); ++rule)
    if (fired[rule] > 0) stats.rules[std::string(semantics::kRules[rule].id)] = fired[rule];
  for (std::size_t kind = 0; kind < asked.splits.size(); ++kind)
    if (asked.splits[kind] > 0) stats.splits[solver::kSplitNames[kind]] = asked.splits[kind];
  stats.solver_seconds = asked.sat_seconds + asked.of_parts.seconds + asked.z3_seconds;
  stats.seconds_by = {{"sat and orders", asked.sat_seconds},
                      {"parts of numbers", asked.of_parts.seconds},
                      {"z3, whole queries", asked.z3_seconds}};
  stats.parts = {
      {"guessed", asked.of_parts.guessed},       {"enumerated", asked.of_parts.enumerated},
      {"congruence", asked.of_parts.congruence}, {"integers", asked.of_parts.integers},
      {"ranges", asked.of_parts.ranges},         {"z3", asked.of_parts.z3},
      {"unknown", asked.of_parts.unknown}};
  for (const solver::SlowQuestion& slow : asked.slowest)
    stats.slowest.push_back(
        {slow.seconds, slow.answerer, slow.conjuncts,
         shown(report::located(program, syntax::ExprId(std::size_t{slow.place}), {}))});
  return stats;
}

void add_costs(report::Stats& sum, const report::Stats& part) {
  const auto add = [](auto& to, const auto& from) {
    for (const auto& [name, amount] : from) to[name] += amount;
  };
  add(sum.queries, part.queries);
  add(sum.rules, part.rules);
  add(sum.seconds_by, part.seconds_by);
  add(sum.parts, part.parts);
  add(sum.splits, part.splits);
  sum.solver_seconds += part.solver_seconds;
  for (const report::SlowQuestion& slow : part.slowest)
    if (std::ranges::count(sum.slowest, slow.seconds, &report::SlowQuestion::seconds) == 0)
      sum.slowest.push_back(slow);
  std::ranges::stable_sort(sum.slowest, std::greater<>{}, &report::SlowQuestion::seconds);
  if (sum.slowest.size() > solver::kSlowest) sum.slowest.resize(solver::kSlowest);
}

}  // namespace heapsum::task
