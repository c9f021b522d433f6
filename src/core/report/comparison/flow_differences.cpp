// SPDX-License-Identifier: Apache-2.0
// Explains why policies found different numbers of flows. Lazy and summary must agree at every bound on the heap (design S11).
#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/comparison.hpp>
#include <heapsum/semantics/policy_name.hpp>

#include <heapsum/report/text/text_layout.hpp>
#include "comparison/row_words.hpp"

namespace heapsum::report {

namespace {

using RowsAtBound = std::vector<const ComparisonRow*>;

bool agree_on_flows(const RowsAtBound& rows) {
  return std::ranges::all_of(rows, [&](const ComparisonRow* row) {
    return row->figures->flows == rows[0]->figures->flows;
  });
}

bool discovers_late(const ComparisonRow* row) {
  const auto policy = semantics::policy_named(row->mode);
  return policy == semantics::PolicyName::lazier || policy == semantics::PolicyName::lazier_sharp;
}

const char* why_flows_differ(const RowsAtBound& rows) {
  const auto any = [&](auto test) {
    return std::ranges::any_of(
        rows, test, [](const ComparisonRow* row) -> const Figures& { return *row->figures; });
  };
  if (any(&Figures::is_unsure))
    return "The solver left queries undecided, so some flows may be infeasible.";
  RowsAtBound exact = rows;
  std::erase_if(exact, discovers_late);
  if (agree_on_flows(exact) && any(&Figures::meets_heap_bound))
    return "Lazier and lazier# discover objects later, so the bound on the input heap admits other "
           "heaps for them (D15 in docs/reference/semantics.md).";
  if (any([](const Figures& f) { return f.stats.cut > 0; }))
    return "A bound cut paths, and may count differently in each policy; heapsum diff compares "
           "them step by step.";
  return "No bound explains this. In Java, a model may take a shorter way where a policy knows a "
         "value; heapsum diff compares the policies without these ways.";
}

}  // namespace

std::map<std::uint32_t, RowsAtBound> comparable_rows(const Comparison& comparison) {
  std::map<std::uint32_t, RowsAtBound> by_k;
  for (const ComparisonRow& row : comparison.rows) {
    const ComparisonColumn* column = column_of(comparison, row);
    if (column != nullptr && !column->keeps_flows) continue;
    if (row.status == ComparisonRow::Status::finished && row.figures) by_k[row.k].push_back(&row);
  }
  return by_k;
}

/// Equal counts of flows do not rule this out, and a row that was stopped has no count to compare.
std::string note_on_coverage(Comparisons all) {
  std::set<std::uint32_t> bounds;
  std::set<std::string> late;
  for (const Comparison& c : all) {
    std::map<std::uint32_t, RowsAtBound> by_k;
    for (const ComparisonRow& row : c.rows)
      if (row.figures) by_k[row.k].push_back(&row);
    for (const auto& [k, rows] : by_k) {
      const auto is_bounded = [](const ComparisonRow* row) {
        return row->figures->meets_heap_bound;
      };
      if (std::ranges::none_of(rows, is_bounded) || std::ranges::none_of(rows, discovers_late) ||
          std::ranges::all_of(rows, discovers_late))
        continue;
      bounds.insert(k);
      for (const ComparisonRow* row : rows)
        if (discovers_late(row)) late.insert(row->name());
    }
  }
  if (bounds.empty()) return {};
  return fmt::format(
      "a bound on the input heap applied at k {}: {} may cover fewer flows there, so the paths "
      "and times may be those of a smaller problem (D15 in docs/reference/semantics.md)",
      fmt::join(std::views::transform(bounds, k_text), ", "), fmt::join(late, " and "));
}

std::vector<std::string> flow_differences(const Comparison& comparison) {
  std::vector<std::string> lines;
  std::string_view last_reason;
  for (const auto& [k, rows] : comparable_rows(comparison)) {
    if (agree_on_flows(rows)) continue;
    std::vector<std::string> counts;
    for (const ComparisonRow* row : rows)
      counts.push_back(fmt::format("{} by {}", grouped(row->figures->flows), row->name()));
    const std::string_view reason = why_flows_differ(rows);
    lines.push_back(
        fmt::format("k {}: {}. {}", k_text(k), fmt::join(counts, ", "),
                    reason == last_reason ? "The reason is the same at this bound." : reason));
    last_reason = reason;
  }
  return lines;
}

}  // namespace heapsum::report
