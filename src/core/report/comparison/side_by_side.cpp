// SPDX-License-Identifier: Apache-2.0
#include "side_by_side.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/report/text/text_layout.hpp>
#include "estimate_words.hpp"
#include "row_words.hpp"

namespace heapsum::report {

namespace {

/// The file's name without folder and extension, if that tells the programs apart.
std::string program_label(const Comparison& c, Comparisons all) {
  const auto brief = [](const std::filesystem::path& file) {
    return (file.extension() == ".javalite" ? file.stem() : file.filename()).string();
  };
  const bool is_ambiguous = std::ranges::any_of(all, [&](const Comparison& other) {
    return other.file != c.file && brief(other.file) == brief(c.file);
  });
  return is_ambiguous ? c.file : brief(c.file);
}

/// Seconds, states, paths and estimated paths.
std::array<std::string, 4> measures_of(const Comparison& c, const ComparisonRow& row) {
  const std::string estimate = estimate_of(c, row) != nullptr ? estimate_text(c, row) : "-";
  if (!row.figures) return {"-", "-", "-", estimate};
  const Figures& f = *row.figures;
  const std::string mark = row.status == ComparisonRow::Status::finished ? "" : "≥";
  const std::string time = row.time
                               ? spread_text(*row.time)
                               : fmt::format("{:.4f}", c.repeat ? f.cpu_seconds : f.stats.seconds);
  return {mark + time, mark + grouped(f.stats.states), mark + grouped(f.stats.complete), estimate};
}

void add_side_by_side(const Comparison& c, const SideBySide::Cells& names, SideBySide& table) {
  const std::size_t modes = table.modes.size();
  for (std::size_t first = 0; first < c.rows.size(); first += modes) {
    SideBySide::Cells& line = table.lines.emplace_back(names);
    line.push_back(k_text(c.rows[first].k));
    for (std::size_t measure = 0; measure < table.measures.size(); ++measure)
      for (const ComparisonRow& row : std::span(c.rows).subspan(first, modes))
        line.push_back(measures_of(c, row)[measure]);
  }
  for (const ComparisonRow& row : c.rows)
    if (row.status != ComparisonRow::Status::finished &&
        row.status != ComparisonRow::Status::skipped)
      table.notes.push_back(fmt::format("{}, k {}, {}: {}.", fmt::join(names, ", "), k_text(row.k),
                                        row.name(), remark(row)));
  for (const std::string& difference : flow_differences(c))
    table.notes.push_back(
        fmt::format("Flows differ in {}, {}", fmt::join(names, ", "), difference));
}

bool has_unfinished_row(const Comparison& c) {
  return std::ranges::any_of(c.rows, [](const ComparisonRow& row) {
    return row.status != ComparisonRow::Status::finished;
  });
}

}  // namespace

SideBySide side_by_side(Comparisons all) {
  const Comparison& first = all.front();
  const bool has_scope = !first.options.scope.empty();
  SideBySide table;
  table.keys = {"program", "k"};
  if (has_scope) table.keys.insert(table.keys.begin() + 1, "scope");
  table.measures = {"seconds", "states", "paths"};
  for (const ComparisonRow& row : first.rows)
    if (row.k == first.rows[0].k) table.modes.push_back(row.name());
  const auto with_arrays = std::ranges::max_element(
      all, {}, [](const Comparison& c) { return c.options.max_array_length; });
  table.notes = {
      fmt::format("Settings: {}.", limits_of_rows(*with_arrays)),
      fmt::format("Paths are complete ones. Seconds are {}.",
                  first.repeat ? "processor time: median (min-max)" : "wall-clock time")};
  for (std::string& note : configuration_notes(first)) table.notes.push_back(std::move(note));
  if (std::ranges::any_of(all, has_unfinished_row))
    table.notes.emplace_back(
        "A run that was stopped has ≥, and one that failed or was skipped has -.");
  if (first.estimates) {
    table.measures.emplace_back("estimate");
    table.notes.emplace_back(kEstimateNote);
  }
  std::vector<std::string> bounded;
  for (const Comparison& c : all) {
    SideBySide::Cells names{program_label(c, all)};
    if (has_scope) names.push_back(scope_text(c));
    add_side_by_side(c, names, table);
    if (!note_on_coverage({&c, 1}).empty())
      bounded.push_back(fmt::format("{}", fmt::join(names, ", ")));
  }
  if (!bounded.empty())
    table.notes.push_back(
        fmt::format("In {}, {}.", fmt::join(bounded, "; "), note_on_coverage(all)));
  return table;
}

}  // namespace heapsum::report
