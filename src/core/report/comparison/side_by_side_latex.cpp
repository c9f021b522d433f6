// SPDX-License-Identifier: Apache-2.0
// The table with the modes side by side, as LaTeX that needs no package. A table that is too large for a page of the class
// `article` becomes several tabulars, each with the key columns.
#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/report/escape.hpp>

#include "side_by_side.hpp"

namespace heapsum::report {

namespace {

// The page of `article` at 10 pt. Widths are in points, and the rows leave space for a caption.
constexpr double kArticleWidth = 345;
constexpr double kTabularPadding = 12;
constexpr std::size_t kArticleRows = 36;

/// A half-open range of the table's columns.
struct TabularColumns {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// Returns an upper bound on the width of the text in Computer Modern.
double typeset_width(std::string_view text) {
  const auto width_of = [](char c) {
    const auto is_in = [&](std::string_view all) { return all.contains(c); };
    if (is_in(".,il")) return 2.8;
    if (is_in(" -()fjrst")) return 4.0;
    if (is_in("0123456789acegoz")) return 5.0;
    if (c == 'm' || c == 'w') return 8.4;
    return c >= 'a' && c <= 'z' ? 5.6 : 10.3;
  };
  double width = 0;
  for (const char c : text)
    if ((static_cast<unsigned char>(c) & 0xc0U) != 0x80U) width += width_of(c);
  return width;
}

class LatexTable {
 public:
  explicit LatexTable(const SideBySide& table)
      : table_(table), keys_(table.keys.size()), modes_(table.modes.size()), headings_(table.keys) {
    for (std::size_t i = 0; i < table.measures.size(); ++i)
      headings_.insert(headings_.end(), table.modes.begin(), table.modes.end());
  }

  /// The modes of a measure stay together, unless they alone are too wide.
  [[nodiscard]] std::vector<TabularColumns> split() const {
    std::vector<TabularColumns> all;
    for (std::size_t first = keys_; first < headings_.size(); first += modes_) {
      const std::size_t step = fits({first, first + modes_}) ? modes_ : 1;
      for (std::size_t at = first; at < first + modes_; at += step) {
        if (all.empty() || !fits({all.back().begin, at + step})) all.push_back({at, at});
        all.back().end = at + step;
      }
    }
    return all;
  }

  [[nodiscard]] std::string tabular(TabularColumns columns,
                                    std::span<const SideBySide::Cells> lines) const {
    std::string text =
        fmt::format("\\noindent\\begin{{tabular}}{{{}{}}}\n\\hline\n{}{}",
                    std::string(keys_ - 1, 'l'), std::string(1 + columns.end - columns.begin, 'r'),
                    measures(columns), line(headings_, columns));
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (i == 0 || lines[i][0] != lines[i - 1][0]) text += "\\hline\n";
      text += line(lines[i], columns);
    }
    return text + "\\hline\n\\end{tabular}\n";
  }

 private:
  [[nodiscard]] double width(TabularColumns columns) const {
    double sum = 0;
    for (std::size_t at = columns.begin; at < columns.end; ++at) {
      double widest = typeset_width(headings_[at]);
      for (const SideBySide::Cells& cells : table_.lines)
        widest = std::max(widest, typeset_width(cells[at]));
      sum += widest + kTabularPadding;
    }
    return sum;
  }

  [[nodiscard]] bool fits(TabularColumns columns) const {
    return width({0, keys_}) + width(columns) <= kArticleWidth;
  }

  [[nodiscard]] std::string measures(TabularColumns columns) const {
    SideBySide::Cells cells(keys_);
    for (std::size_t at = columns.begin; at < columns.end;) {
      const std::size_t measure = (at - keys_) / modes_;
      const std::size_t end = std::min(columns.end, keys_ + (measure + 1) * modes_);
      cells.push_back(
          fmt::format("\\multicolumn{{{}}}{{c}}{{{}}}", end - at, table_.measures[measure]));
      at = end;
    }
    return fmt::format("{} \\\\\n", fmt::join(cells, " & "));
  }

  [[nodiscard]] std::string line(const SideBySide::Cells& all, TabularColumns columns) const {
    SideBySide::Cells cells;
    for (std::size_t at = 0; at < columns.end; ++at)
      if (at < keys_ || at >= columns.begin) cells.push_back(latex_escaped(all[at]));
    return fmt::format("{} \\\\\n", fmt::join(cells, " & "));
  }

  const SideBySide& table_;
  std::size_t keys_;
  std::size_t modes_;
  SideBySide::Cells headings_;
};

}  // namespace

void write_latex(Comparisons all, std::ostream& out) {
  const SideBySide table = side_by_side(all);
  const LatexTable latex(table);
  const std::span lines(table.lines);
  std::vector<std::string> tabulars;
  for (const TabularColumns columns : latex.split())
    for (std::size_t first = 0; first < lines.size(); first += kArticleRows)
      tabulars.push_back(latex.tabular(
          columns, lines.subspan(first, std::min(kArticleRows, lines.size() - first))));
  fmt::print(out, "{}", fmt::join(tabulars, "\\par\\medskip\n"));
  for (const std::string& note : table.notes) fmt::print(out, "% {}\n", latex_escaped(note));
}

}  // namespace heapsum::report
