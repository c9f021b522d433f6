// SPDX-License-Identifier: Apache-2.0
// What `heapsum compare` measured, as plain data: one row a mode and bound. Writers turn it into a
// table for people, CSV and JSON for papers, and a script for gnuplot.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <ostream>
#include <span>
#include <string>
#include <vector>

#include <heapsum/report/findings.hpp>

namespace heapsum::report {

/// What exploring once took and gave. `stats.rules` is not used.
struct Figures {
  Stats stats;
  std::uint64_t flows = 0;           // distinct sequences of decisions of complete paths
  std::uint64_t aliasing_forks = 0;  // forks in which the program decides nothing
  std::vector<std::string> reasons;  // why not every input is covered
  explore::Stop stop = explore::Stop::finished;
  double cpu_seconds = 0;
  bool meets_heap_bound = false;  // --k or --scope kept an input object out
  bool is_unsure = false;         // a path rests on an undecided query
};

/// The processor time of repeated runs, in seconds.
struct RepeatedTime {
  std::uint32_t runs = 0;
  double median = 0, least = 0, most = 0;
};

struct ComparisonRow {
  /// Figures of a row that was stopped are of what it had explored till then.
  enum class Status : std::uint8_t {
    finished,
    timeout,
    memory,
    interrupted,
    failed,
    skipped,
    max_work
  };

  static constexpr std::uint32_t kNoBound = 0xFFFFFFFFU;  // the k of --k none

  std::string mode;
  std::uint32_t k = 0, unwind = 0;
  Status status = Status::finished;
  std::string note{};                // failed, skipped: why
  std::optional<Figures> figures{};  // none: failed, skipped
  std::optional<RepeatedTime>
      time{};            // with --repeat, if all runs finished; the figures are of the middle run
  std::string column{};  // the name that --column gave; empty for a policy of --modes
  bool has_crashed = false;  // otherwise a row that failed has met a limit of the system

  [[nodiscard]] const std::string& name() const { return column.empty() ? mode : column; }
};

/// A configuration that --column added.
struct ComparisonColumn {
  std::string name, mode;
  std::string flags;  // its own options, as on a command line
  /// Its options keep the flows of its policy, so a difference from the other columns needs an explanation.
  bool keeps_flows = true;
};

/// How many times what `summary` needed at the same bound. Of a row that was stopped: at least.
struct Ratio {
  std::optional<double> paths, seconds;  // none: by zero
};

/// An estimate of the complete paths of a row that did not finish.
struct PathEstimate {
  std::uint32_t runs = 0;  // 0: a limit stopped the first one, so there is no estimate
  double log10_paths = 0;  // the count may exceed a double; minus infinity stands for no path
  std::optional<double> relative_error{};  // the standard error, as a share of the estimate
  /// The estimate was below the paths that are known to exist, and their number has replaced it.
  bool is_lower_bound = false;

  [[nodiscard]] long double paths() const;
};

struct Comparison {
  std::string tool_version, solver_version;
  std::string file, entry;
  Options options{};  // of all rows; their bounds are in the rows
  std::vector<ComparisonRow> rows{};
  std::optional<std::uint32_t> repeat{};  // runs of each row, if the user gave a number
  /// With --estimate, by the name of the row and k.
  std::optional<std::map<std::pair<std::string, std::uint32_t>, PathEstimate>> estimates{};
  std::vector<ComparisonColumn> columns{};
  std::string flags{};  // the given options that may change a figure in any row
  bool has_listed_sets = false;
};

/// One comparison for each program and scope, with the same modes. Never empty.
using Comparisons = std::span<const Comparison>;

/// "finished", "timeout", …
const char* word(ComparisonRow::Status status);
/// Returns null for a policy of --modes.
const ComparisonColumn* column_of(const Comparison& comparison, const ComparisonRow& row);
/// 0 where nothing was counted.
template <typename Key, typename Like>
std::uint64_t count_of(const std::map<Key, std::uint64_t>& counts, const Like& key) {
  const auto found = counts.find(key);
  return found == counts.end() ? 0 : found->second;
}
/// Paths that ended in an error other than a null dereference or a failed assertion.
std::uint64_t other_errors(const Stats& stats);
/// None where the row has no figures, or summary did not finish at its bound.
std::optional<Ratio> to_summary(const Comparison& comparison, const ComparisonRow& row);
/// Returns null if the row has none.
const PathEstimate* estimate_of(const Comparison& comparison, const ComparisonRow& row);
/// Returns the complete paths of the summary, if it finished at this k.
std::optional<std::uint64_t> paths_of_summary(const Comparison& comparison, std::uint32_t k);
/// Who answered questions, in any row: the keys of Stats::queries but "total", the cheapest first.
std::vector<std::string> answerers(const Comparison& comparison);

/// "3" or "none"
std::string k_text(std::uint32_t k);
/// "Node=2 Tree=1"
std::string scope_text(const Comparison& comparison);

/// Returns the finished rows that should have equally many flows, by k.
std::map<std::uint32_t, std::vector<const ComparisonRow*>> comparable_rows(
    const Comparison& comparison);
/// Returns a line for each k at which the modes found different numbers of flows, with the numbers and the reason.
std::vector<std::string> flow_differences(const Comparison& comparison);

void write_text(const Comparison& comparison, std::ostream& out);
/// A heading, then one line a row; described in docs/reference/formats.md.
void write_csv(const Comparison& comparison, std::ostream& out);
/// One object, schema: docs/comparison.schema.json.
void write_json(const Comparison& comparison, std::ostream& out);
/// For a single comparison, these three write the same as those above.
void write_text(Comparisons all, std::ostream& out);
void write_csv(Comparisons all, std::ostream& out);
void write_json(Comparisons all, std::ostream& out);
/// A line for each program and bound, with the modes side by side [ehs 2016, table 1]. So is the text of several comparisons.
void write_markdown(Comparisons all, std::ostream& out);
void write_latex(Comparisons all, std::ostream& out);
/// A text table for each comparison, with the queries that each stage of the solver answered.
void write_stages(Comparisons all, std::ostream& out);
enum class PlotFormat : std::uint8_t { svg, png, pdf };
/// Seconds and paths against k, logarithmic: gnuplot makes a picture of it on its standard output.
void write_plot(Comparisons all, PlotFormat format, std::ostream& out);

}  // namespace heapsum::report
