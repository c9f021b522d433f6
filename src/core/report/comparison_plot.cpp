// SPDX-License-Identifier: Apache-2.0
// The curves of a comparison, as figure 2 of [ehs] has them: a script for gnuplot that draws a picture
// with two panels for each program, processor seconds and paths against k, one line a mode. Where a row was stopped, the line
// goes on, dashed, to an open end at what was found till then.
#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/comparison.hpp>
#include <heapsum/report/escape.hpp>

#include <heapsum/report/text/text_layout.hpp>
#include "comparison/row_words.hpp"

namespace heapsum::report {

namespace {

using Curve = std::vector<std::pair<std::uint32_t, double>>;

/// What one mode has in one panel.
struct Line {
  Curve finished, open;  // open: from the last finished point to where it was stopped
  Curve estimated;       // from the last finished point through the estimates
  int layer = 0;         // the later lines that lie on top of each other on this one
};

struct Panel {
  const char* title;
  double (*figure)(const Figures&);
};

double seconds(const Figures& f) { return f.cpu_seconds; }
double paths(const Figures& f) { return static_cast<double>(f.stats.complete); }

constexpr Panel kPanels[] = {{"processor seconds", seconds}, {"complete paths", paths}};
/// Told apart by people who do not see all colours, too [Okabe and Ito 2008].
struct Pen {
  const char* colour;
  int point;  // gnuplot's number of a shape
};
constexpr Pen kPens[] = {{"#0072b2", 7},  {"#d55e00", 5},  {"#009e73", 9}, {"#cc79a7", 13},
                         {"#e69f00", 11}, {"#56b4e9", 15}, {"#000000", 3}};

constexpr const char* kEstimateStyle = "with linespoints linewidth 2 dashtype 3 pointtype 2";

constexpr const char* kFrame =
    R"(background '#ffffff'
set encoding utf8
set multiplot
set logscale y
set format y '10^{%T}'
set grid ytics linecolor '#dddddd'
set border 3
set tics nomirror
set xlabel 'k'
)";

/// The picture has a band for each program, and the notes below them. Lengths are in pixels of the SVG.
struct PlotPage {
  static constexpr double kBand = 400, kNoteLine = 18;
  std::size_t bands = 0, notes = 0, longest_name = 0;

  /// A long name in the legend makes the picture wider.
  [[nodiscard]] double width() const {
    constexpr double kLeast = 1000, kBeforeNames = 900, kCharacter = 8;
    return std::max(kLeast, kBeforeNames + kCharacter * static_cast<double>(longest_name));
  }
  /// Returns the screen coordinate of a distance from the left edge.
  [[nodiscard]] double x(double pixels) const { return pixels / width(); }
  [[nodiscard]] double height() const {
    return kBand * static_cast<double>(bands) + kNoteLine * static_cast<double>(notes);
  }
  /// Returns the screen coordinate of a share of the band's height.
  [[nodiscard]] double y(std::size_t band, double share) const {
    return 1 - (static_cast<double>(band) + 1 - share) * kBand / height();
  }
};

std::vector<std::string> modes_of(const Comparison& c) {
  std::vector<std::string> modes;
  for (const ComparisonRow& row : c.rows)
    if (std::find(modes.begin(), modes.end(), row.name()) == modes.end())
      modes.push_back(row.name());
  return modes;
}

Curve estimates_of(const Comparison& c, const std::string& mode) {
  constexpr double kLastDecade = 300;  // gnuplot computes with doubles
  Curve curve;
  for (const ComparisonRow& row : c.rows)
    if (const PathEstimate* e = row.name() == mode ? estimate_of(c, row) : nullptr;
        e != nullptr && !e->is_lower_bound && e->log10_paths >= 0 && e->log10_paths < kLastDecade)
      curve.emplace_back(row.k, static_cast<double>(e->paths()));
  return curve;
}

/// Zero is nowhere on a logarithmic axis; such points are left out.
Line line_of(const Comparison& c, const std::string& mode, const Panel& panel) {
  Line line;
  for (const ComparisonRow& row : c.rows) {
    if (row.name() != mode || !row.figures) continue;
    const double y = panel.figure(*row.figures);
    if (y <= 0) continue;
    if (row.status == ComparisonRow::Status::finished) {
      line.finished.emplace_back(row.k, y);
    } else {
      if (!line.finished.empty()) line.open.push_back(line.finished.back());
      line.open.emplace_back(row.k, y);
    }
  }
  if (panel.figure == paths) line.estimated = estimates_of(c, mode);
  if (!line.estimated.empty() && !line.finished.empty())
    line.estimated.insert(line.estimated.begin(), line.finished.back());
  return line;
}

void write_curve(const std::string& name, const Curve& curve, std::ostream& out) {
  out << fmt::format("${} << END\n", name);
  for (const auto& [k, y] : curve) out << fmt::format("{} {}\n", k, y);
  out << "END\n";
}

/// Whole decades around what is shown.
std::pair<double, double> decades(const std::vector<Line>& lines) {
  std::vector<double> shown;
  for (const Line& line : lines)
    for (const Curve* curve : {&line.finished, &line.open, &line.estimated})
      for (const auto& [k, y] : *curve) shown.push_back(std::log10(y));
  if (shown.empty()) return {0, 1};
  const auto [least, most] = std::minmax_element(shown.begin(), shown.end());
  const double from = std::floor(*least);
  return {from, std::max(std::ceil(*most), from + 1)};
}

/// True if `upper` is within `near` decades of `lower` on a segment, or on its only point.
bool hides_curve(const Curve& upper, const Curve& lower, double near) {
  const auto is_hidden = [&](const Curve::value_type& point) {
    const auto at = std::ranges::find(upper, point.first, &Curve::value_type::first);
    return at != upper.end() && std::abs(std::log10(at->second / point.second)) < near;
  };
  if (lower.size() == 1) return is_hidden(lower[0]);
  return std::ranges::adjacent_find(lower, std::logical_and{}, is_hidden) != lower.end();
}

/// A line gets a higher layer than each later one that hides it. It is drawn wider, and so shows on both sides.
void assign_layers(std::vector<Line>& lines, double decades_shown) {
  constexpr double kLinesInPanel = 150;  // so many widths of a line fill its height
  for (auto lower = lines.rbegin(); lower != lines.rend(); ++lower)
    for (auto upper = lines.rbegin(); upper != lower; ++upper)
      if (hides_curve(upper->finished, lower->finished,
                      (1 + 0.75 * upper->layer) * decades_shown / kLinesInPanel))
        lower->layer = std::max(lower->layer, upper->layer + 1);
}

/// What gnuplot's `plot` is to draw for a line, whose points are written as data before it.
std::vector<std::string> drawn(const Line& line, const std::string& name, const std::string& mode,
                               const Pen& pen, std::ostream& out) {
  const int width = 2 + 3 * line.layer;
  write_curve(name, line.finished, out);
  std::vector<std::string> parts{fmt::format(
      "{} with linespoints linewidth {} pointtype {} pointsize {:.1f} linecolor '{}' title {} "
      "noenhanced",
      line.finished.empty() ? "NaN" : "$" + name, width, pen.point, 0.8 + 0.4 * line.layer,
      pen.colour, gnuplot_string(mode))};
  if (!line.estimated.empty()) {
    write_curve(name + "estimated", line.estimated, out);
    parts.push_back(
        fmt::format("${}estimated {} linecolor '{}' notitle", name, kEstimateStyle, pen.colour));
  }
  if (line.open.empty()) return parts;
  write_curve(name + "open", line.open, out);
  parts.push_back(fmt::format("${}open with lines linewidth 2 dashtype 2 linecolor '{}' notitle",
                              name, pen.colour));
  parts.push_back(fmt::format(
      "${}open every ::{} with points pointtype 6 pointsize {:.1f} linewidth 2 linecolor "
      "'{}' notitle",
      name, line.open.size() - 1, 1.1 + 0.6 * line.layer, pen.colour));
  return parts;
}

void write_panel(const Comparison& c, const Panel& panel, std::ostream& out) {
  const std::vector<std::string> modes = modes_of(c);
  std::vector<Line> lines;
  for (const std::string& mode : modes) lines.push_back(line_of(c, mode, panel));
  const auto [from, to] = decades(lines);
  assign_layers(lines, to - from);
  std::vector<std::string> all;
  for (std::size_t i = 0; i < modes.size(); ++i)
    for (std::string& part :
         drawn(lines[i], fmt::format("mode{}", i), modes[i], kPens[i % std::size(kPens)], out))
      all.push_back(std::move(part));
  if (std::any_of(lines.begin(), lines.end(), [](const Line& l) { return !l.open.empty(); }))
    all.emplace_back(
        "NaN with linespoints linewidth 2 dashtype 2 pointtype 6 pointsize 1.1 linecolor "
        "'#555555' title 'stopped early'");
  if (std::ranges::any_of(modes, [&](const std::string& m) { return !estimates_of(c, m).empty(); }))
    all.push_back(fmt::format("NaN {} linecolor '#555555' title 'estimated'", kEstimateStyle));
  out << fmt::format("set ylabel '{}'\nset yrange [1e{:.0f}:1e{:.0f}]\nplot {}\n", panel.title,
                     from, to, fmt::join(all, ", \\\n  "));
}

std::string terminal_of(PlotFormat format, const PlotPage& page) {
  const double width = page.width(), height = page.height();
  switch (format) {
    case PlotFormat::png:
      return fmt::format("set terminal pngcairo size {},{} enhanced font 'Helvetica,10' ", width,
                         height);
    case PlotFormat::pdf:
      return fmt::format("set terminal pdfcairo size {}in,{}in enhanced font 'Helvetica,13' ",
                         width / 100, height / 100);
    case PlotFormat::svg: break;
  }
  return fmt::format("set terminal svg size {},{} dynamic enhanced font 'Helvetica,13' ", width,
                     height);
}

void write_band(Comparison c, const PlotPage& page, std::size_t band, std::ostream& out) {
  constexpr double kPanelWidth = 327.5, kPanelGap = 100;
  std::erase_if(c.rows, [](const ComparisonRow& row) { return row.k == ComparisonRow::kNoBound; });
  const auto [least, most] = std::minmax_element(
      c.rows.begin(), c.rows.end(), [](const auto& a, const auto& b) { return a.k < b.k; });
  out << fmt::format("set xrange [{}-0.3:{}+0.3]\nset xtics {}\n", least->k, most->k,
                     std::max(1U, (most->k - least->k) / 10))
      << fmt::format("set label {} at screen {},{} center font ',15' noenhanced\n",
                     gnuplot_string(fmt::format("{} in {}", c.entry, c.file)), page.x(452.5),
                     page.y(band, 0.955))
      << fmt::format("set key at screen {},{} left center vertical Left reverse samplen 3\n",
                     page.x(845), page.y(band, 0.52))
      << fmt::format("set bmargin at screen {}\nset tmargin at screen {}\n", page.y(band, 0.14),
                     page.y(band, 0.89));
  double left = 75;
  for (const Panel& panel : kPanels) {
    out << fmt::format("set lmargin at screen {}\nset rmargin at screen {}\n", page.x(left),
                       page.x(left + kPanelWidth));
    write_panel(c, panel, out);
    out << "unset label\nunset key\n";
    left += kPanelWidth + kPanelGap;
  }
}

}  // namespace

void write_plot(Comparisons all, PlotFormat format, std::ostream& out) {
  std::vector<std::string> notes;
  for (const std::string& note : configuration_notes(all.front()))
    std::ranges::move(filled(note, kLineWidth), std::back_inserter(notes));
  PlotPage page{all.size(), notes.size()};
  for (const Comparison& c : all)
    for (const std::string& mode : modes_of(c))
      page.longest_name = std::max(page.longest_name, columns(mode));
  out << terminal_of(format, page) << kFrame;
  for (std::size_t i = 0; i < notes.size(); ++i)
    out << fmt::format("set label {} at screen {},{} noenhanced\n", gnuplot_string(notes[i]),
                       page.x(75),
                       static_cast<double>(notes.size() - i) * PlotPage::kNoteLine / page.height());
  for (std::size_t band = 0; band < all.size(); ++band) write_band(all[band], page, band, out);
}

}  // namespace heapsum::report
