// SPDX-License-Identifier: Apache-2.0
// Differences as pictures: the input and both final heaps, for Graphviz and on a page. A row in which the final heaps differ
// is marked.
#include <heapsum/findings/equivalence.hpp>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ostream.h>

#include <heapsum/base/lines.hpp>
#include <heapsum/base/unicode.hpp>
#include <heapsum/report/escape.hpp>

#include "equivalence_words.hpp"

namespace heapsum::report {

namespace {

constexpr std::size_t kMostBoxes = 40, kMostRows = 24, kLongestRow = 40;

struct HeapRow {
  std::string text;
  std::optional<std::size_t> target{};  // a box
  bool is_marked = false;
};

/// An object, or the roots and static fields.
struct HeapBox {
  std::string name, title;
  std::vector<HeapRow> rows{};
};

struct HeapPanel {
  std::string title;
  std::vector<HeapBox> boxes;
};

HeapRow row_of_field(const FieldPicture& field) {
  if (field.cases.empty()) return {field.name};
  const Case& only = field.cases.front();
  HeapRow row{abbreviated(fmt::format("{} = {}", field.name, only.value), kLongestRow)};
  if (only.object && *only.object < kMostBoxes) row.target = *only.object + 1;
  return row;
}

HeapPanel panel_of(std::string title, const HeapPicture& heap) {
  std::vector<HeapBox> boxes{{"", "roots"}};
  for (const auto* fields : {&heap.roots, &heap.statics})
    for (const FieldPicture& field : *fields) boxes[0].rows.push_back(row_of_field(field));
  for (std::size_t i = 0; i < std::min(heap.objects.size(), kMostBoxes); ++i) {
    const ObjectPicture& object = heap.objects[i];
    HeapBox box{
        object.name,
        abbreviated(object.input ? object.name + ": " + object.of : object.name, kLongestRow)};
    for (const FieldPicture& field : object.fields) box.rows.push_back(row_of_field(field));
    boxes.push_back(std::move(box));
  }
  for (HeapBox& box : boxes)
    if (box.rows.size() > kMostRows) {
      box.rows.erase(box.rows.begin() + kMostRows, box.rows.end());
      box.rows.push_back({"…"});
    }
  if (heap.objects.size() > kMostBoxes) title += fmt::format(" (the first {} objects)", kMostBoxes);
  return {std::move(title), std::move(boxes)};
}

void mark_changes(HeapPanel& panel, const HeapPanel& other) {
  for (HeapBox& box : panel.boxes) {
    const auto same = std::ranges::find(other.boxes, box.name, &HeapBox::name);
    if (same == other.boxes.end()) continue;
    for (HeapRow& row : box.rows)
      row.is_marked = std::ranges::count(same->rows, row.text, &HeapRow::text) == 0;
  }
}

std::array<HeapPanel, 3> panels_of(const VersionDifference& d) {
  std::array panels{panel_of("input", d.start),
                    panel_of("old version " + d.before.outcome, d.before.heap),
                    panel_of("new version " + d.after.outcome, d.after.heap)};
  mark_changes(panels[1], panels[2]);
  mark_changes(panels[2], panels[1]);
  return panels;
}

void write_cluster(const HeapPanel& panel, const std::string& id, std::ostream& out) {
  fmt::print(out, "    subgraph cluster_{} {{\n      label=\"{}\";\n", id,
             dot_escaped(panel.title));
  for (std::size_t b = 0; b < panel.boxes.size(); ++b) {
    const HeapBox& box = panel.boxes[b];
    fmt::print(
        out,
        R"(      n{}_{} [label=<<table border="0" cellborder="1" cellspacing="0"><tr><td bgcolor="#e8e8e8">{}</td></tr>)",
        id, b, xml_escaped(box.title));
    for (std::size_t r = 0; r < box.rows.size(); ++r)
      fmt::print(out, R"(<tr><td port="r{}" align="left" bgcolor="{}">{}</td></tr>)", r,
                 box.rows[r].is_marked ? "#ffd7a8" : "white", xml_escaped(box.rows[r].text));
    out << "</table>>];\n";
    for (std::size_t r = 0; r < box.rows.size(); ++r)
      if (box.rows[r].target)
        fmt::print(out, "      n{0}_{1}:r{2}:e -> n{0}_{3};\n", id, b, r, *box.rows[r].target);
  }
  out << "    }\n";
}

/// Puts each box into the column after that of the first box that refers to it.
class HeapSvg {
 public:
  explicit HeapSvg(const HeapPanel& panel) : boxes_(panel.boxes), at_(panel.boxes.size()) {
    std::vector<std::size_t> column(boxes_.size(), 1);
    std::vector<bool> is_placed(boxes_.size());
    std::map<std::size_t, std::size_t> widths, heights;
    column[0] = 0;
    for (std::size_t b = 0; b < boxes_.size(); ++b) {
      is_placed[b] = true;
      for (const HeapRow& row : boxes_[b].rows)
        if (row.target && !is_placed[*row.target]) {
          column[*row.target] = column[b] + 1;
          is_placed[*row.target] = true;
        }
      widths[column[b]] = std::max(widths[column[b]], width(boxes_[b]));
      at_[b].y = heights[column[b]] + kMargin;
      heights[column[b]] = at_[b].y + kRow * (boxes_[b].rows.size() + 1) + kMargin;
      size_.y = std::max(size_.y, heights[column[b]]);
    }
    for (std::size_t b = 0; b < boxes_.size(); ++b) {
      at_[b].x = kMargin;
      for (std::size_t c = 0; c < column[b]; ++c) at_[b].x += widths[c] + kGap;
      size_.x = std::max(size_.x, at_[b].x + width(boxes_[b]) + kGap);
    }
  }

  void write(std::ostream& out) const {
    fmt::print(out, "<svg width=\"{}\" height=\"{}\" role=\"img\">\n", size_.x, size_.y);
    for (std::size_t b = 0; b < boxes_.size(); ++b) {
      cell(b, 0, boxes_[b].title, "title", out);
      for (std::size_t r = 0; r < boxes_[b].rows.size(); ++r) {
        const HeapRow& row = boxes_[b].rows[r];
        cell(b, r + 1, row.text, row.is_marked ? "marked" : "row", out);
        if (row.target)
          arrow({at_[b].x + width(boxes_[b]), at_[b].y + kRow * (r + 1) + kRow / 2},
                at_[*row.target], out);
      }
    }
    out << "</svg>\n";
  }

 private:
  struct Point {
    std::size_t x = 0, y = 0;
  };
  static constexpr std::size_t kRow = 20, kCharacter = 8, kMargin = 8, kGap = 48;

  static std::size_t width(const HeapBox& box) {
    std::size_t most = columns(box.title);
    for (const HeapRow& row : box.rows) most = std::max(most, columns(row.text));
    return kCharacter * most + kMargin;
  }

  void cell(std::size_t b, std::size_t line, const std::string& text, const char* kind,
            std::ostream& out) const {
    const Point at{at_[b].x, at_[b].y + kRow * line};
    fmt::print(out,
               "<rect class=\"{}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"{}\"/><text x=\"{}\" "
               "y=\"{}\">{}</text>\n",
               kind, at.x, at.y, width(boxes_[b]), kRow, at.x + kMargin / 2, at.y + kRow * 3 / 4,
               xml_escaped(text));
  }

  static void arrow(Point from, Point box, std::ostream& out) {
    const Point to{box.x, box.y + kRow / 2};
    fmt::print(out, "<path d=\"M{} {} C{} {} {} {} {} {} m-6 -4 l6 4 l-6 4\"/>\n", from.x, from.y,
               from.x + kGap / 2, from.y, to.x - std::min(to.x, kGap / 2), to.y, to.x, to.y);
  }

  const std::vector<HeapBox>& boxes_;
  std::vector<Point> at_;
  Point size_{};
};

constexpr std::string_view kEquivPageHead = R"(<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>
body { font: 15px/1.4 system-ui, sans-serif; margin: 2em; color: #1a1a1a; background: white }
td { padding: .2em 1.5em .2em 0; vertical-align: top }
pre, figure { overflow-x: auto; margin: .5em 0; padding: .5em; border: 1px solid #ccc }
.different { color: #b00020 } .inconclusive { color: #8a5a00 } .equivalent { color: #0a6b2d }
rect { fill: white; stroke: #666 } rect.title { fill: #e8e8e8 } rect.marked { fill: #ffd7a8 }
text { font: 13px monospace } path { fill: none; stroke: #2456a6 }
</style>
)";

void write_section(const MethodEquivalence& m, const VersionDifference& d, std::ostream& out) {
  std::ostringstream text;
  write_text(d, {.verbose = true}, text);
  fmt::print(out, "<h2>{}{}: {}</h2>\n<pre>{}</pre>\n", xml_escaped(m.entry),
             d.is_likely_fix ? " (likely fix)" : "", xml_escaped(headline(d)),
             xml_escaped(text.str()));
  if (!d.scenario.statements.empty()) return;  // calls have no heaps to draw
  for (const HeapPanel& panel : panels_of(d)) {
    fmt::print(out, "<figure><figcaption>{}</figcaption>\n", xml_escaped(panel.title));
    HeapSvg(panel).write(out);
    out << "</figure>\n";
  }
}

}  // namespace

void write_dot(const EquivFindings& findings, std::ostream& out) {
  out << "digraph differences {\n  rankdir=LR;\n  fontname=\"sans-serif\";\n  node [shape=plain, "
         "fontname=\"monospace\"];\n";
  std::size_t number = 0;
  for (const MethodEquivalence& m : findings.methods)
    for (const VersionDifference& d : m.differences) {
      fmt::print(out, "  subgraph cluster_{} {{\n    label=\"{}\";\n", ++number,
                 dot_escaped(m.entry + ": " + headline(d)));
      const auto panels = panels_of(d);
      for (std::size_t p = panels.size(); p-- > 0;)  // Graphviz stacks them upwards
        write_cluster(panels.at(p), fmt::format("{}_{}", number, p), out);
      out << "  }\n";
    }
  out << "}\n";
}

void write_html(const EquivFindings& findings, std::ostream& out) {
  const std::string title = xml_escaped(fmt::format("{} → {}", findings.before, findings.after));
  fmt::print(out, "{0}<title>{1}</title>\n<h1>{1}: <span class=\"{2}\">{2}</span></h1>\n<table>\n",
             kEquivPageHead, title, word(findings.verdict));
  for (const MethodEquivalence& m : findings.methods) {
    fmt::print(out, R"(<tr><td>{0}</td><td class="{1}">{1}</td><td>{2})", xml_escaped(m.entry),
               word(m.verdict), xml_escaped(explored_text(m)));
    for (const std::string& reason : m.reasons) out << "<br>" << xml_escaped(reason);
    out << "</td></tr>\n";
  }
  out << "</table>\n";
  for (const std::string& remark : remarks_on(findings))
    fmt::print(out, "<p>{}</p>\n", xml_escaped(remark));
  for (const MethodEquivalence& m : findings.methods)
    for (const VersionDifference& d : m.differences) write_section(m, d, out);
  for (const DifferenceTests& test : findings.tests)
    fmt::print(out, "<h2>{}</h2>\n<p>{}</p>\n<pre>{}</pre>\n", xml_escaped(test.file),
               xml_escaped(test.remark), xml_escaped(test.text));
  if (!findings.grounds.trusted.empty()) out << "<h2>Trusted facts</h2>\n";
  for (const TrustedFact& fact : findings.grounds.trusted)
    fmt::print(out, "<p><b>{}</b>: {}</p>\n", xml_escaped(fact.name), xml_escaped(fact.sentence));
  out << "</html>\n";
}

}  // namespace heapsum::report
