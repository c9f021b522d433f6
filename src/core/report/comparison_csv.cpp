// SPDX-License-Identifier: Apache-2.0
// A comparison as CSV [RFC 4180, with plain line feeds]: a heading, then one line a row. What a row
// does not have is empty.
#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/comparison.hpp>
#include <heapsum/report/escape.hpp>

#include "comparison/row_words.hpp"

namespace heapsum::report {

namespace {

void write_line(const std::vector<std::string>& cells, std::ostream& out) {
  std::vector<std::string> safe;
  for (const std::string& cell : cells) safe.push_back(csv_cell(cell));
  out << fmt::format("{}\n", fmt::join(safe, ","));
}

std::vector<std::string> heading(const std::vector<std::string>& answerers) {
  std::vector<std::string> names{"file",
                                 "entry",
                                 "mode",
                                 "k",
                                 "unwind",
                                 "status",
                                 "note",
                                 "complete",
                                 "returned",
                                 "null_dereference",
                                 "assertion_failure",
                                 "other_errors",
                                 "cut",
                                 "excluded",
                                 "flows",
                                 "states",
                                 "steps",
                                 "aliasing_forks",
                                 "questions"};
  for (const std::string& answerer : answerers) names.push_back("questions_" + answerer);
  names.insert(names.end(), {"seconds", "solver_seconds", "peak_memory_bytes", "paths_to_summary",
                             "seconds_to_summary"});
  return names;
}

std::string figure_text(const std::optional<double>& figure) {
  return figure ? fmt::format("{}", *figure) : "";
}

std::vector<std::string> cells_of(const Figures& f, const std::vector<std::string>& answerers) {
  const Stats& s = f.stats;
  std::vector<std::uint64_t> counts{s.complete,
                                    count_of(s.by_outcome, OutcomeKind::returned),
                                    count_of(s.by_outcome, OutcomeKind::null_dereference),
                                    count_of(s.by_outcome, OutcomeKind::assertion_failure),
                                    other_errors(s),
                                    s.cut,
                                    s.excluded,
                                    f.flows,
                                    s.states,
                                    s.steps,
                                    f.aliasing_forks,
                                    count_of(s.queries, "total")};
  for (const std::string& answerer : answerers) counts.push_back(count_of(s.queries, answerer));
  std::vector<std::string> cells;
  for (const std::uint64_t count : counts) cells.push_back(std::to_string(count));
  cells.push_back(fmt::format("{}", s.seconds));
  cells.push_back(fmt::format("{}", s.solver_seconds));
  cells.push_back(std::to_string(s.peak_memory_bytes));
  return cells;
}

std::vector<std::string> cells_of(const Comparison& c, const ComparisonRow& row,
                                  const std::vector<std::string>& answerers) {
  std::vector<std::string> cells{
      c.file,           c.entry, row.mode, k_text(row.k), std::to_string(row.unwind),
      word(row.status), row.note};
  if (!row.figures) return cells;
  for (std::string& cell : cells_of(*row.figures, answerers)) cells.push_back(std::move(cell));
  const Ratio ratio = to_summary(c, row).value_or(Ratio{});
  cells.push_back(figure_text(ratio.paths));
  cells.push_back(figure_text(ratio.seconds));
  if (const auto& t = row.time)
    cells.insert(cells.end(), {std::to_string(t->runs), figure_text(t->median),
                               figure_text(t->least), figure_text(t->most)});
  return cells;
}

std::vector<std::string> estimate_cells(const Comparison& c, const ComparisonRow& row) {
  const PathEstimate* e = estimate_of(c, row);
  if (e == nullptr) return std::vector<std::string>(4);
  const auto base = static_cast<long double>(paths_of_summary(c, row.k).value_or(0));
  return {fmt::format("{:.10g}", e->paths()), e->is_lower_bound ? "lower_bound" : "estimate",
          figure_text(e->relative_error), base > 0 ? fmt::format("{:.6g}", e->paths() / base) : ""};
}

}  // namespace

void write_csv(Comparisons all, std::ostream& out) {
  Comparison joined;
  for (const Comparison& c : all)
    joined.rows.insert(joined.rows.end(), c.rows.begin(), c.rows.end());
  const std::vector<std::string> names = answerers(joined);
  std::vector<std::string> title = heading(names);
  if (all.front().repeat)
    title.insert(title.end(), {"runs", "cpu_seconds_median", "cpu_seconds_min", "cpu_seconds_max"});
  const bool has_scope = all.size() > 1 && !all.front().options.scope.empty();
  if (has_scope) title.emplace_back("scope");
  const std::size_t filled = title.size();
  if (all.front().estimates)
    title.insert(title.end(), {"estimated_paths", "estimate_kind", "estimate_relative_error",
                               "estimate_to_summary"});
  title.insert(title.end(), {"column", "configuration"});
  write_line(title, out);
  for (const Comparison& c : all)
    for (const ComparisonRow& row : c.rows) {
      std::vector<std::string> cells = cells_of(c, row, names);
      cells.resize(filled);
      if (has_scope) cells.back() = scope_text(c);
      if (c.estimates) std::ranges::move(estimate_cells(c, row), std::back_inserter(cells));
      cells.insert(cells.end(), {row.name(), configuration_of(c, row)});
      write_line(cells, out);
    }
}

void write_csv(const Comparison& comparison, std::ostream& out) {
  write_csv(Comparisons(&comparison, 1), out);
}

}  // namespace heapsum::report
