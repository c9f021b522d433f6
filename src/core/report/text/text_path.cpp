// SPDX-License-Identifier: Apache-2.0
// A path:
//
//   path 3  returned false
//     when  this.head ≠ null
//           val ≠ this.head.elem
//     heap  this       List  head: this.head, other: ?
//           this.head  Node  elem: val
//                            next: null      if …
//                                  this.head if …
//
// A field that holds whatever the input has there is shown by its alternatives: next: null |
// this.head. Where a guard is too long to read, the field is one of several things.
#include <heapsum/report/text/text_path.hpp>

#include <algorithm>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/report/deferred.hpp>
#include <heapsum/report/describe.hpp>

namespace heapsum::report {

namespace {

constexpr std::size_t kIndent = 11;      // "  witness  "
constexpr std::size_t kWidestName = 32;  // wider object names push their row to the right
constexpr std::size_t kNarrowest = 40;   // what a guard gets even far to the right
constexpr std::string_view kBeforeSeveral = " one of ";

std::string label(std::string_view name) {
  return std::string("  ").append(name).append(kIndent - 2 - name.size(), ' ');
}

/// Text that begins with a label and goes on under its own first column.
class Block {
 public:
  Block(std::string_view name, const Ink& ink, std::string& out)
      : name_(name), ink_(ink), out_(out) {}

  void line(std::string_view text, std::size_t margin = 0) {
    if (std::exchange(first_, false)) {
      out_ += ink_.faint(label(name_));
    } else {
      margin += kIndent;
    }
    out_.append(margin, ' ').append(text) += '\n';
  }
  /// Breaks the text into lines, of which all but the first have the margin.
  void lines(std::string_view text, std::size_t margin, std::size_t first_margin = 0) {
    wrap(text, kLineWidth - kIndent - margin,
         [this, margin = static_cast<unsigned>(margin), next = static_cast<unsigned>(first_margin)](
             std::string_view part) mutable { line(part, std::exchange(next, margin)); });
  }

 private:
  std::string_view name_;
  const Ink& ink_;
  std::string& out_;
  bool first_ = true;
};

bool is_settled(const FieldPicture& field) {
  return field.cases.size() == 1 && field.cases[0].guard.empty();
}

/// "next: null | this.head | this.head.next", or "next: one of null, this.head"
std::string in_a_row(const FieldPicture& field, std::string_view start, std::string_view between) {
  std::string text = field.name + ":";
  for (const Case& c : field.cases) {
    text += &c == &field.cases.front() ? start : between;
    text += c.value;
  }
  return text;
}

/// "next: null if …", a line for each case, aligned under each other.
std::vector<std::string> case_lines(const FieldPicture& field, std::size_t width) {
  std::size_t widest = 0;
  for (const Case& c : field.cases) widest = std::max(widest, columns(c.value));
  const std::string head = field.name + ": ";
  const std::size_t before_guard = columns(head) + widest + 4;  // " if "
  const std::size_t room = std::max(width > before_guard ? width - before_guard : 0, kNarrowest);
  std::vector<std::string> lines;
  for (const Case& c : field.cases) {
    const std::string margin = lines.empty() ? head : std::string(columns(head), ' ');
    const std::vector<std::string> guard = wrapped(c.guard, room);
    for (std::size_t i = 0; i < guard.size(); ++i)
      lines.push_back(i == 0 ? fmt::format("{}{} if {}", margin, padded(c.value, widest), guard[i])
                             : std::string(before_guard, ' ') + guard[i]);
  }
  return lines;
}

/// What one field holds as one text, if it is not to be shown case by case; `path` is its name in the input.
std::optional<std::string> whole(const FieldPicture& field, const std::string& path,
                                 const TextStyle& style) {
  if (is_settled(field) || is_untouched(field, path)) return in_a_row(field, " ", " | ");
  if (!leaves_guards_out(field, style)) return std::nullopt;
  return field.of_input ? in_a_row(field, " ", " | ") : in_a_row(field, kBeforeSeveral, ", ");
}

/// One field as lines.
std::vector<std::string> field_lines(const FieldPicture& field, const std::string& path,
                                     std::size_t width, const TextStyle& style) {
  const std::optional<std::string> text = whole(field, path, style);
  if (!text) return case_lines(field, width);
  std::vector<std::string> lines = wrapped(*text, width - 2);
  for (std::size_t i = 1; i < lines.size(); ++i) lines[i].insert(0, "  ");
  return lines;
}

enum class Unchanged : std::uint8_t { shown, left_out };

/// All fields: those that take one line side by side while they fit, the others below each other.
std::vector<std::string> fields_lines(const ObjectPicture& object, std::size_t width,
                                      const TextStyle& style, Unchanged unchanged) {
  std::vector<std::string> lines;
  bool open = false;  // the last line has room for more fields
  for (const FieldPicture& field : object.fields) {
    if (unchanged == Unchanged::left_out && repeats_its_name(object, field)) continue;
    const std::vector<std::string> own =
        field_lines(field, object.name + "." + field.name, width, style);
    const bool short_one = own.size() == 1;
    if (short_one && open && columns(lines.back()) + 2 + columns(own[0]) <= width) {
      lines.back().append(", ").append(own[0]);
    } else {
      lines.insert(lines.end(), own.begin(), own.end());
    }
    open = short_one;
  }
  return lines;
}

void write_root(const FieldPicture& root, const TextStyle& style, Block& block) {
  if (is_settled(root) && root.cases[0].value == root.name) return;  // says nothing
  // In `c: null | c`, one name would stand for a variable and for an object.
  FieldPicture shown = root;
  shown.has_plain_guards = is_untouched(root, root.name);
  const bool has_alias = std::ranges::any_of(
      root.cases, [&](const Case& c) { return c.object && c.value != root.name; });
  for (Case& c : shown.cases)
    if (c.value == root.name)
      c.value = fmt::format("{} object called {}", has_alias ? "another" : "an", root.name);
  for (const std::string& line : field_lines(shown, root.name, kLineWidth - kIndent, style))
    block.line(line);
}

void write_roots(const PathFinding& path, const TextStyle& style, const Ink& ink,
                 std::string& out) {
  Block input("input", ink, out);
  Block statics("static", ink, out);
  Block result("result", ink, out);
  for (const FieldPicture& root : path.heap.roots) {
    if (root.name != "result" && root.name != "this") write_root(root, style, input);
    if (root.name == "result" && !is_settled(root) && (!path.log || style.verbose))
      write_root(root, style, result);
  }
  for (const FieldPicture& field : path.heap.statics)
    if (style.verbose || !field.is_blank) write_root(field, style, statics);
}

void write_objects(const HeapPicture& heap, const TextStyle& style, const Ink& ink,
                   Unchanged unchanged, Block& block) {
  std::size_t names = 0, classes = 0;
  for (const ObjectPicture& object : heap.objects) {
    const auto is_left_out = [&](const FieldPicture& field) {
      return unchanged == Unchanged::left_out && repeats_its_name(object, field);
    };
    if (std::ranges::all_of(object.fields, is_left_out)) continue;
    names = std::max(names, std::min(columns(object.name), kWidestName));
    classes = std::max(classes, columns(object.of));
  }
  const std::size_t margin = names + classes + 4;
  for (const ObjectPicture& object : heap.objects) {
    const std::size_t room = kLineWidth - std::min(kLineWidth - kNarrowest, kIndent + margin);
    std::string start =
        fmt::format("{}  {}  ", ink.name(padded(object.name, names)), padded(object.of, classes));
    for (const std::string& line : fields_lines(object, room, style, unchanged)) {
      block.line(start + line);
      start.assign(margin, ' ');
    }
  }
}

/// The parameters keep their values, so only the first picture of an example has them.
std::string example_text(const PathExample& example, const TextStyle& style, const Ink& ink) {
  std::string out;
  const auto write_heap = [&](const HeapPicture& heap, Block& block) {
    for (const FieldPicture& field : heap.statics)
      if (!field.is_blank) write_root(field, style, block);
    write_objects(heap, style, ink, Unchanged::shown, block);
  };
  Block before("example", ink, out);
  before.line("one input that takes this path");
  for (const FieldPicture& root : example.before.roots) write_root(root, style, before);
  write_heap(example.before, before);
  Block after("final", ink, out);
  const bool is_unchanged = example.before.objects == example.after.objects &&
                            example.before.statics == example.after.statics;
  after.line(is_unchanged ? "the heap of that input is unchanged" : "the heap that it leaves");
  if (example.after.roots.size() > example.before.roots.size())
    write_root(example.after.roots.back(), style, after);
  if (!is_unchanged) write_heap(example.after, after);
  return out;
}

std::string result_text(const PathFinding& path) {
  if (path.log) return path.log->result;
  const bool one = path.heap.roots.empty() || is_settled(path.heap.roots.back());
  return one ? path.value : "one of several objects or null: see result";
}

std::string outcome_text(const PathFinding& path, const Ink& ink) {
  const std::string place = path.where ? " at " + place_text(*path.where) : "";
  if (path.outcome == OutcomeKind::returned)
    return ink.good("returned") + (path.value.empty() ? "" : " " + result_text(path));
  if (path.outcome == OutcomeKind::cut)
    return ink.warning("cut") + fmt::format(" by {}{}", path.bound, place);
  if (path.outcome == OutcomeKind::excluded) return ink.faint("excluded by an assumption") + place;
  return ink.bad(with_exception(path.outcome, path.exception)) + place;
}

void write_witness(const HeapLiteral& witness, const Ink& ink, std::string& out) {
  Block block("witness", ink, out);
  if (witness.java)
    for (const std::string& line : wrapped(in_one_line(witness), kLineWidth - kIndent))
      block.line(line);
  const std::string text = to_json(witness);
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    block.line(std::string_view(text).substr(at, end - at));
    at = end + 1;
  }
}

std::string flow_text(const std::vector<std::string>& flow) {
  if (flow.empty()) return "always";
  std::string text;
  for (const std::string& condition : flow) {
    if (!text.empty()) text += " and ";
    const bool nested = flow.size() > 1 && condition.find(" or ") != std::string::npos;
    text += nested ? "(" + condition + ")" : condition;
  }
  return text;
}

void write_cases(const FlowsThatMet& met, Block& when) {
  const auto write = [&](const std::string& text) {
    std::string margin = "  - ";
    for (const std::string& line : wrapped(text, kLineWidth - kIndent - 4)) {
      when.line(margin + line);
      margin.assign(margin.size(), ' ');
    }
  };
  for (const std::vector<std::string>& flow : met.cases) write(flow_text(flow));
  if (met.flows > met.cases.size()) write(fmt::format("{} more", met.flows - met.cases.size()));
}

void write_conditions(const PathFinding& path, Block& when) {
  if (path.condition.empty()) when.line("always");
  for (std::size_t i = 0; i < path.condition.size(); ++i) {
    when.lines(path.condition[i], 2);
    const auto met = std::ranges::find(path.met, i, &FlowsThatMet::condition);
    if (met != path.met.end()) write_cases(*met, when);
  }
}

void write_decisions(const std::vector<Decision>& decisions, const Ink& ink, std::string& out) {
  Block block("decided", ink, out);
  for (const Decision& d : decisions)
    block.line(fmt::format("{} {} at {}", word(d.kind),
                           d.kind == DecisionKind::join       ? fmt::format("of {} flows", d.flows)
                           : !d.method.empty()                ? "to " + d.method
                           : d.kind == DecisionKind::uncaught ? d.of
                           : !d.of.empty()                    ? (d.result ? d.of : "not " + d.of)
                           : d.result                         ? "yes"
                                                              : "no",
                           place_text(d.where)));
}

void append(std::string& text, const PathLog::Write& write) {
  text.append(std::to_string(write.number)) += ' ';
  text.append(write.assignment.left).append(" := ").append(write.assignment.right);
}

void append(std::string& text, const Equation& equation) {
  text.append(equation.left).append(" = ").append(equation.right);
}

void write_lines(Block& block, const auto& entries) {
  std::string text;
  for (const auto& entry : entries) {
    text.clear();
    append(text, entry);
    block.lines(text, 4);
  }
}

void write_writes(Block& block, const PathLog& log) {
  if (log.overwritten.empty()) return write_lines(block, log.writes);
  for (const auto& [mark, text] : write_rows(log)) block.lines(fmt::format("{} {}", mark, text), 4);
}

void write_bounds(const PathFinding& path, const Ink& ink, std::string& out) {
  Block block("bound", ink, out);
  // A folded call says itself how many levels it has.
  if (const auto& bound = path.left_out_by;
      bound &&
      std::ranges::none_of(path.folded, [](const FoldedCall& c) { return c.levels.has_value(); }))
    block.lines((bound->is_certain ? "larger inputs are left out of this path by "
                                   : "larger inputs may be left out of this path by ") +
                    bound->option,
                2);
  if (path.log && !path.log->forced_alias.empty())
    block.lines("--k forces an alias at or before " + path.log->forced_alias, 2);
}

/// Each case of a read stands under the first.
void write_late_reads(Block& block, std::span<const Equation> reads) {
  for (const auto& [name, cases] : reads) {
    const std::string start = name + " = ";
    const std::size_t margin = std::min(columns(start), kWidestName);
    for (std::size_t at = 0; at < cases.size();) {
      const std::size_t end = std::min(cases.find('\n', at), cases.size());
      const std::string line = cases.substr(at, end - at);
      if (at == 0)
        block.lines(start + line, margin + 2);
      else
        block.lines(line, margin + 2, margin);
      at = end + 1;
    }
  }
}

/// More than people read.
bool is_long(const FieldPicture& field) {
  constexpr std::size_t kLongest = 4 * kLineWidth;
  std::size_t together = 0, longest = 0;
  for (const Case& c : field.cases) {
    together += columns(c.guard);
    longest = std::max(longest, columns(c.guard));
  }
  return field.of_input ? together > kLineWidth : longest > kLongest;
}

}  // namespace

bool is_untouched(const FieldPicture& field, const std::string& path) {
  return field.has_plain_guards ||
         std::all_of(field.cases.begin(), field.cases.end(), [&](const Case& c) {
           return c.guard == path + " = " + c.value || c.guard == path + " is fresh" ||
                  c.guard == path + " is the fresh " + c.value || c.guard == path + " != null";
         });
}

bool repeats_its_name(const ObjectPicture& object, const FieldPicture& field) {
  if (!is_settled(field)) return false;
  const std::string_view value = field.cases[0].value;
  // The name of an element, `[0]`, has no dot before it.
  const std::size_t dots = field.name.starts_with('[') ? 0 : 1;
  return value.size() == object.name.size() + dots + field.name.size() &&
         value.starts_with(object.name) && value.ends_with(field.name) &&
         (dots == 0 || value[object.name.size()] == '.');
}

bool leaves_guards_out(const FieldPicture& field, const TextStyle& style) {
  return !style.verbose && is_long(field);
}

std::string place_text(const PlaceInSource& where) {
  return where.text.empty() ? shown(where) : fmt::format("{}  {}", shown(where), where.text);
}

std::string shown(const FoldedCall& call) {
  std::string text = fmt::format("{}({})", call.method, fmt::join(call.arguments, ", "));
  if (call.result == "error") return text + " ends in an error on the changed heap";
  if (!call.result.empty()) text += " = " + call.result;
  if (call.is_on_changed_heap) return text + " on the changed heap";
  if (!call.guard.empty()) text += " if " + call.guard;
  if (!call.levels) return text + ", any number of levels";
  return fmt::format("{}, up to {} level{}", text, *call.levels, *call.levels == 1 ? "" : "s");
}

std::string outcome_line(const PathFinding& path, const Ink& ink) {
  const bool is_open = path.answer && path.answer->is_open();
  return (is_open ? ink.warning("may") + "  " : "") + outcome_text(path, ink);
}

std::vector<Equation> write_rows(const PathLog& log) {
  std::vector<Equation> rows;
  std::size_t done = 0;
  const auto add_writes = [&](std::size_t end) {
    for (; done < end; ++done) {
      const auto& [number, assignment] = log.writes[done];
      rows.push_back({std::to_string(number), assignment.left + " := " + assignment.right});
    }
  };
  for (const auto& [after, by, assignment] : log.overwritten) {
    add_writes(after);
    rows.push_back({"-", fmt::format("{} := {}  (overwritten by write {})", assignment.left,
                                     assignment.right, by)});
  }
  add_writes(log.writes.size());
  return rows;
}

std::vector<std::string> write_texts(const PathLog& log) {
  std::vector<std::string> all;
  all.reserve(log.writes.size());
  for (const PathLog::Write& write : log.writes) append(all.emplace_back(), write);
  return all;
}

std::vector<std::string> definition_texts(std::span<const Equation> definitions) {
  std::vector<std::string> all;
  for (const Equation& definition : definitions) append(all.emplace_back(), definition);
  return all;
}

bool shows_heap(const PathFinding& path, const TextStyle& style) {
  return style.verbose || (is_complete(path.outcome) && !has_long_heap(path));
}

RenderedPath rendered(const PathFinding& path, const TextStyle& style) {
  constexpr std::string_view kTitle = "path ";
  const Ink ink(style.color);
  const std::string title = ink.bold(kTitle);
  std::string out;
  out.reserve(kLineWidth * (path.condition.size() + (path.log ? path.log->writes.size() : 0)));
  out.append("\n").append(title).append("  ").append(outcome_line(path, ink)) += '\n';
  if (path.answer && path.answer->is_open())
    Block("open", ink, out).lines(path.answer->open_because, 2);
  if (!path.certain)
    out += ink.warning("  depends on a query that the solver could not decide") + '\n';
  if (path.thrown_at) Block("thrown", ink, out).line("at " + place_text(*path.thrown_at));
  Block when("when", ink, out);
  write_conditions(path, when);
  if (path.log) {
    const std::span<const Equation> definitions = path.log->definitions;
    Block writes("writes", ink, out), where("where", ink, out);
    write_writes(writes, *path.log);
    write_lines(where,
                style.verbose ? definitions : definitions.first(path.log->definitions_of_path));
    write_late_reads(where, path.log->late_reads);
  }
  Block folded("folded", ink, out);
  for (const FoldedCall& call : path.folded) folded.lines(shown(call), 4);
  write_bounds(path, ink, out);
  Block heap("heap", ink, out);
  if (shows_heap(path, style)) {
    write_roots(path, style, ink, out);
    write_objects(path.heap, style, ink, style.verbose ? Unchanged::shown : Unchanged::left_out,
                  heap);
  } else if (is_complete(path.outcome)) {
    heap.line("too long to show for all inputs; -v shows it");
  }
  if (style.verbose && !path.decisions.empty()) write_decisions(path.decisions, ink, out);
  if (path.witness) write_witness(*path.witness, ink, out);
  const std::size_t number_at = 1 + title.find(kTitle) + kTitle.size();
  const std::string example = path.example ? example_text(*path.example, style, ink) : "";
  out += example;
  return {.bytes = std::move(out),
          .number_at = {static_cast<std::uint32_t>(number_at)},
          .example_bytes = static_cast<std::uint32_t>(example.size())};
}

}  // namespace heapsum::report
