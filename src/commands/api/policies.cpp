// SPDX-License-Identifier: Apache-2.0
// The questions about two or more policies.
#include <set>
#include <sstream>

#include <heapsum/apps/compare/compare.hpp>
#include <heapsum/apps/diff/diff.hpp>
#include <heapsum/report/writers.hpp>

#include "request.hpp"

namespace heapsum::api {
namespace {

Result<task::Settings, Error> settings_of_mode(const std::string& mode) {
  return settings({.mode = mode});
}

std::string json_of(const auto& findings) {
  std::ostringstream json;
  report::write_json(findings, json);
  return std::move(json).str();
}

}  // namespace

std::variant<Agreement, Error> diff(const Request& request, const std::string& left) {
  const auto of_left = settings_of_mode(left);
  if (!of_left) return of_left.error();
  return with_task<Agreement>(
      request, [&](const task::Task& task) -> std::variant<Agreement, Error> {
        const heapsum::diff::Settings how{.how = task.settings,
                                          .left = of_left.value().mode.policy,
                                          .right = task.settings.mode.policy};
        if (const std::string why = complaint(how); !why.empty())
          return Error{Error::Kind::request, "heapsum: error: " + why};
        const report::DiffFindings found = compared(task.target, how);
        const bool has_input = found.disagreement && found.disagreement->heap;
        return Agreement{found.verdict, found.reasons, found.pairs,
                         has_input ? report::to_json(*found.disagreement->heap) : "",
                         json_of(found)};
      });
}

std::variant<Comparison, Error> compare(const Request& request,
                                        const std::vector<std::string>& modes,
                                        const std::vector<std::uint32_t>& ks) {
  if (modes.empty() || (ks.empty() && !request.with_any_depth))
    return Error{Error::Kind::request, "heapsum: error: compare needs a mode and a value of k\n"};
  std::set<std::uint32_t> in_order(ks.begin(), ks.end());
  if (request.with_any_depth) in_order.insert(semantics::kUnbounded);
  heapsum::compare::Settings how{.ks = {in_order.begin(), in_order.end()}};
  for (const std::string& mode : modes) {
    const auto of_mode = settings_of_mode(mode);
    if (!of_mode) return of_mode.error();
    how.modes.push_back(of_mode.value().mode);
  }
  return with_task<Comparison>(request, [&](const task::Task& task) {
    how.how = task.settings;
    const report::Comparison found = measured(task.target, how);
    Comparison all{.json = json_of(found)};
    for (const report::ComparisonRow& row : found.rows) {
      const report::Figures f = row.figures.value_or(report::Figures{});
      all.rows.push_back({row.mode, row.k, word(row.status), f.stats.complete, f.stats.cut, f.flows,
                          f.stats.states, f.stats.seconds, row.k == semantics::kUnbounded});
    }
    return all;
  });
}

}  // namespace heapsum::api
