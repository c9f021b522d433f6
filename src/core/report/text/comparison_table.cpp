// SPDX-License-Identifier: Apache-2.0
// A comparison for people: what was explored, one table of paths and costs, one of the questions to
// the solver, and what they add up to.
#include <algorithm>
#include <functional>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/memory.hpp>
#include <heapsum/report/comparison.hpp>
#include <heapsum/report/statements.hpp>

#include <heapsum/report/text/text_layout.hpp>
#include "comparison/estimate_words.hpp"
#include "comparison/row_words.hpp"

namespace heapsum::report {

namespace {

using Status = ComparisonRow::Status;

/// A column: its heading on two lines, and a cell for each row; "" where there is none.
struct Column {
  std::string above, below;
  std::vector<std::string> cells{};

  [[nodiscard]] std::size_t width() const {
    std::size_t most = std::max(columns(above), columns(below));
    for (const std::string& cell : cells) most = std::max(most, columns(cell));
    return most;
  }
};

std::string right(const std::string& text, std::size_t width) {
  const std::size_t taken = columns(text);
  return std::string(taken < width ? width - taken : 0, ' ') + text;
}

/// "12", "12.5", "0.012": three digits that count, more where they are of the whole part.
std::string ratio_text(double ratio) {
  if (ratio >= 100) return grouped(static_cast<std::uint64_t>(ratio + 0.5));
  return ratio >= 10 ? fmt::format("{:.1f}", ratio) : fmt::format("{:.2f}", ratio);
}

bool was_stopped(const ComparisonRow& row) { return row.figures && row.status != Status::finished; }

class ComparisonTable {
 public:
  explicit ComparisonTable(const Comparison& comparison) : comparison_(comparison) {}

  using Figure = std::function<std::string(const ComparisonRow&)>;
  void add(std::string above, std::string below, const Figure& figure) {
    Column column{std::move(above), std::move(below)};
    for (const ComparisonRow& row : comparison_.rows) {
      std::string cell = row.figures ? figure(row) : "";
      if (!cell.empty() && was_stopped(row)) cell.insert(0, "≥");
      column.cells.push_back(std::move(cell));
    }
    columns_.push_back(std::move(column));
  }
  using Count = std::function<std::uint64_t(const Figures&)>;
  void add_count(std::string above, std::string below, const Count& count) {
    add(std::move(above), std::move(below),
        [&](const ComparisonRow& row) { return grouped(count(*row.figures)); });
  }
  /// Left out where it is 0 in every row.
  void add_count_if_any(std::string above, std::string below, const Count& count) {
    const auto& rows = comparison_.rows;
    const bool any = std::any_of(rows.begin(), rows.end(), [&](const ComparisonRow& row) {
      return row.figures && count(*row.figures) > 0;
    });
    if (any) add_count(std::move(above), std::move(below), count);
  }

  void write(std::ostream& out) const {
    const bool two_lines = std::any_of(columns_.begin(), columns_.end(),
                                       [](const Column& c) { return !c.above.empty(); });
    if (two_lines) write_line(out, head("", ""), [](const Column& c) { return c.above; });
    write_line(out, head("k", "mode"), [](const Column& c) { return c.below; });
    const auto& rows = comparison_.rows;
    const bool grouped_by_k = rows.size() > 1 && rows[0].k == rows[1].k;
    for (std::size_t i = 0; i < rows.size(); ++i) {
      if (i > 0 && rows[i].k != rows[i - 1].k && grouped_by_k) out << '\n';
      const std::string name = head(k_text(rows[i].k), rows[i].name());
      if (rows[i].figures) {
        write_line(
            out, name, [&](const Column& c) { return c.cells[i]; }, remark(rows[i]));
      } else {
        out << name << "  " << remark(rows[i]) << '\n';
      }
    }
  }

 private:
  [[nodiscard]] std::string head(const std::string& k, const std::string& mode) const {
    std::size_t k_width = 1, mode_width = 4;
    for (const ComparisonRow& row : comparison_.rows) {
      k_width = std::max(k_width, k_text(row.k).size());
      mode_width = std::max(mode_width, row.name().size());
    }
    return right(k, k_width) + "  " + padded(mode, mode_width);
  }
  void write_line(std::ostream& out, const std::string& name,
                  const std::function<std::string(const Column&)>& cell,
                  const std::string& end = {}) const {
    std::string line = name;
    for (const Column& column : columns_) line += "  " + right(cell(column), column.width());
    if (!end.empty()) line += "  " + end;
    out << line.substr(0, line.find_last_not_of(' ') + 1) << '\n';
  }

  const Comparison& comparison_;
  std::vector<Column> columns_;
};

std::string seconds_text(double seconds) { return fmt::format("{:.4f}", seconds); }

void add_ratios(ComparisonTable& table, const Comparison& c) {
  const bool any = std::any_of(c.rows.begin(), c.rows.end(), [&](const ComparisonRow& row) {
    return row.name() != "summary" && to_summary(c, row).has_value();
  });
  if (!any) return;
  table.add("paths ÷", "summary's", [&c](const ComparisonRow& row) {
    const std::optional<Ratio> ratio = to_summary(c, row);
    return ratio && ratio->paths ? ratio_text(*ratio->paths) : "";
  });
  const auto of_seconds = [&c](const ComparisonRow& row) {
    constexpr double kLeastSeconds = 0.05;  // shorter times are mostly noise
    const std::optional<Ratio> ratio = to_summary(c, row);
    if (!ratio || !ratio->seconds || !row.figures) return std::string();
    const double own = row.figures->stats.seconds;
    const bool is_noise = own < kLeastSeconds || own < kLeastSeconds * *ratio->seconds;
    return is_noise ? "" : ratio_text(*ratio->seconds);
  };
  if (std::ranges::any_of(c.rows,
                          [&](const ComparisonRow& row) { return !of_seconds(row).empty(); }))
    table.add("seconds ÷", "summary's", of_seconds);
}

void write_costs(const Comparison& c, std::ostream& out) {
  ComparisonTable table(c);
  table.add_count("", "paths", [](const Figures& f) { return f.stats.complete; });
  const auto outcome = [](OutcomeKind kind) {
    return [kind](const Figures& f) { return count_of(f.stats.by_outcome, kind); };
  };
  table.add_count_if_any("null", "errors", outcome(OutcomeKind::null_dereference));
  table.add_count_if_any("assert", "errors", outcome(OutcomeKind::assertion_failure));
  table.add_count_if_any("other", "errors", [](const Figures& f) { return other_errors(f.stats); });
  table.add_count_if_any("", "cut", [](const Figures& f) { return f.stats.cut; });
  table.add_count_if_any("", "excluded", [](const Figures& f) { return f.stats.excluded; });
  table.add_count("", "flows", [](const Figures& f) { return f.flows; });
  table.add_count("", "states", [](const Figures& f) { return f.stats.states; });
  table.add_count("aliasing", "forks", [](const Figures& f) { return f.aliasing_forks; });
  table.add_count("", "queries",
                  [](const Figures& f) { return count_of(f.stats.queries, "total"); });
  table.add("", "seconds",
            [](const ComparisonRow& row) { return seconds_text(row.figures->stats.seconds); });
  table.add("in", "solvers", [](const ComparisonRow& row) {
    return seconds_text(row.figures->stats.solver_seconds);
  });
  if (c.repeat)
    table.add("processor seconds:", "median (min-max)",
              [](const ComparisonRow& row) { return row.time ? spread_text(*row.time) : ""; });
  table.add("peak", "MB", [](const ComparisonRow& row) {
    return fmt::format("{:.1f}", static_cast<double>(row.figures->stats.peak_memory_bytes) / 1e6);
  });
  add_ratios(table, c);
  table.write(out);
}

void write_estimates(const Comparison& all, std::ostream& out) {
  if (!all.estimates || all.estimates->empty()) return;
  // This table has a row for each estimate, whose status is that of the estimate.
  Comparison c;
  for (const ComparisonRow& row : all.rows)
    if (estimate_of(all, row) != nullptr) {
      c.rows.push_back({.mode = row.name(), .k = row.k, .figures = Figures{}});
    } else if (all.estimates->contains({row.name(), row.k})) {
      c.rows.push_back(
          {row.name(), row.k, row.unwind, Status::skipped, "a limit stopped the estimate"});
    }
  ComparisonTable table(c);
  table.add("estimated", "paths", std::bind_front(estimate_text, std::cref(all)));
  table.add("standard", "error", std::bind_front(estimate_error_text, std::cref(all)));
  table.add("estimate ÷", "summary's", std::bind_front(estimated_ratio_text, std::cref(all)));
  out << "\nestimates for the rows that did not finish\n\n";
  table.write(out);
  out << '\n' << kEstimateNote << '\n';
}

void write_questions(const Comparison& all, std::ostream& out) {
  Comparison c = all;
  std::erase_if(c.rows, [](const ComparisonRow& row) { return !row.figures; });
  if (c.rows.empty()) return;
  ComparisonTable table(c);
  table.add_count("", "queries",
                  [](const Figures& f) { return count_of(f.stats.queries, "total"); });
  for (const std::string& name : answerers(c))
    table.add_count_if_any("", name,
                           [&](const Figures& f) { return count_of(f.stats.queries, name); });
  out << fmt::format("\nsolver queries, by stage, of {} in {}{}\n\n", c.entry, c.file,
                     c.options.scope.empty() ? "" : ", " + scope_text(c));
  table.write(out);
}

/// Each once, in the order of their first rows.
template <typename Part>
std::vector<std::string> distinct(const Comparison& c, Part part) {
  std::vector<std::string> all;
  for (const ComparisonRow& row : c.rows)
    if (const std::string text = part(row); std::find(all.begin(), all.end(), text) == all.end())
      all.push_back(text);
  return all;
}

/// "a", "a and b", "a, b and c".
std::string listed(std::vector<std::string> parts) {
  if (parts.size() < 2) return fmt::format("{}", fmt::join(parts, ""));
  const std::string last = std::move(parts.back());
  parts.pop_back();
  return fmt::format("{} and {}", fmt::join(parts, ", "), last);
}

/// "k 3", "k 1 to 6", "k 1, 2 and 4".
std::string ks_text(const Comparison& c) {
  const auto ks = distinct(c, [](const ComparisonRow& row) { return k_text(row.k); });
  const bool range = ks.size() > 2 && c.rows.back().k - c.rows.front().k + 1 == ks.size();
  return "k " + (range ? fmt::format("{} to {}", ks.front(), ks.back()) : listed(ks));
}

std::string bounds_text(const Comparison& c) {
  std::vector<std::string> parts{ks_text(c)};
  for (const auto& [name, count] : c.options.scope)
    parts.push_back(fmt::format("at most {} {}", count, name));
  parts.push_back(limits_of_rows(c));
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string modes_text(const Comparison& c) {
  return listed(distinct(c, [](const ComparisonRow& row) { return row.name(); }));
}

/// Do the modes that finished agree on the number of flows? Where not: "k 2: 6 by lazier, …".
void add_flows(const Comparison& c, Statements& all) {
  const bool compared =
      std::ranges::any_of(comparable_rows(c), [](const auto& at) { return at.second.size() > 1; });
  if (const std::vector<std::string> differences = flow_differences(c); !differences.empty()) {
    all.push_back({"not all modes found equally many flows:"});
    for (const std::string& line : differences) all.push_back(signed_item('-', line));
  } else if (compared) {
    all.push_back({"modes that finished at the same k found equally many flows"});
  }
  if (std::string note = note_on_coverage({&c, 1}); !note.empty())
    all.push_back({std::move(note), "", 2});
  for (const ComparisonColumn& column : c.columns)
    if (!column.keeps_flows)
      all.push_back({fmt::format(
          "the flows of {} are not compared, because its options may change them", column.name)});
}

}  // namespace

Statements conclusion_of(const Comparison& c) {
  const auto finished = static_cast<std::size_t>(
      std::ranges::count(c.rows, Status::finished, &ComparisonRow::status));
  Statements all;
  if (std::any_of(c.rows.begin(), c.rows.end(), was_stopped))
    all = {{}, {"≥: found before the row was stopped; all of it is at least that much"}};
  const std::string count =
      finished == c.rows.size()
          ? (finished == 1 ? "the row finished" : fmt::format("all {} rows finished", finished))
          : fmt::format("{} of {} finished", finished, counted(c.rows.size(), "row"));
  all.emplace_back();
  all.push_back({fmt::format("compared {} at {}: {}", modes_text(c), ks_text(c), count)});
  add_flows(c, all);
  return all;
}

void write_text(const Comparison& c, std::ostream& out) {
  out << fmt::format("{} in {}\n{}, {}\n", c.entry, c.file, modes_text(c), bounds_text(c));
  for (const std::string& note : configuration_notes(c)) out << note << '\n';
  out << '\n';
  write_costs(c, out);
  write_estimates(c, out);
  write_statements(conclusion_of(c), out);
}

void write_stages(Comparisons all, std::ostream& out) {
  for (const Comparison& c : all) write_questions(c, out);
}

}  // namespace heapsum::report
