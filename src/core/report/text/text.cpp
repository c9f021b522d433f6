// SPDX-License-Identifier: Apache-2.0
// Findings for people: what was explored, every path, and what it adds up to.
#include <algorithm>
#include <iterator>
#include <ranges>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/deferred.hpp>
#include <heapsum/report/statements.hpp>
#include <heapsum/report/writers.hpp>

#include <heapsum/report/text/text_layout.hpp>
#include <heapsum/report/text/text_path.hpp>

namespace heapsum::report {

namespace {

void write_header(const Head& f, const Ink& ink, std::ostream& out) {
  out << ink.bold(f.entry) << fmt::format(" in {}\n", f.file) << settings_text(f.options) << '\n';
}

/// Two columns: the most important figures first, then counts by name, most frequent first.
class FigureTable {
 public:
  explicit FigureTable(std::ostream& out) : out_(out) {}
  void row(std::string_view name, const std::string& figure) {
    out_ << padded(fmt::format("  {}", name), 40) << fmt::format("{:>14}\n", figure);
  }
  void title(std::string_view name) { out_ << fmt::format("  {}\n", name); }
  void rows(const std::map<std::string, std::uint64_t>& counts) {
    std::vector<std::pair<std::string, std::uint64_t>> sorted(counts.begin(), counts.end());
    std::stable_sort(sorted.begin(), sorted.end(),
                     [](const auto& a, const auto& b) { return a.second > b.second; });
    for (const auto& [name, count] : sorted)
      if (count > 0) row("  " + name, grouped(count));
  }

 private:
  std::ostream& out_;
};

void write_stats(const Tail& tail, const Ink& ink, std::ostream& out) {
  const Stats& stats = tail.stats;
  out << '\n' << ink.bold("statistics") << '\n';
  FigureTable table(out);
  if (!tail.sets.empty()) table.row("location sets", tail.sets);
  table.row("states", grouped(stats.states));
  table.row("steps", grouped(stats.steps));
  if (!stats.joins.empty()) table.title("merged states");
  table.rows(stats.joins);
  if (!stats.search.empty()) table.title("inputs that satisfy the invariant");
  table.rows(stats.search);
  if (!stats.unfolding.empty()) table.title("unfolding of the invariant");
  table.rows(stats.unfolding);
  table.row("seconds", fmt::format("{:.3f}", stats.seconds));
  table.row("  of these in solvers", fmt::format("{:.3f}", stats.solver_seconds));
  for (const auto& [solver, seconds] : stats.seconds_by)
    if (seconds > 0) table.row("    " + solver, fmt::format("{:.3f}", seconds));
  table.row("peak memory, MB",
            fmt::format("{:.1f}", static_cast<double>(stats.peak_memory_bytes) / 1e6));
  std::map<std::string, std::uint64_t> by_answerer = stats.queries;
  const auto total = by_answerer.extract("total");
  table.row("solver queries, by stage", total.empty() ? "0" : grouped(total.mapped()));
  table.rows(by_answerer);
  if (stats.queries.contains("parts") && stats.queries.at("parts") > 0) {
    table.title("numeric constraint sets, by stage");
    table.rows(stats.parts);
  }
  if (!stats.splits.empty()) table.title("case splits, by kind");
  table.rows(stats.splits);
  if (!stats.slowest.empty()) table.title("slowest queries: seconds, stage, conjuncts, location");
  for (const SlowQuestion& q : stats.slowest)
    out << fmt::format("    {:7.3f}  {:9} {:5}  {}\n", q.seconds, q.answerer, q.conjuncts, q.where);
  table.title("rules, by how often they fired");
  table.rows(stats.rules);
}

/// The signs that need a word, where they are used.
enum Sign : std::uint32_t {
  kUnread = 1,
  kOpen = 2,
  kOneOf = 4,
  kLate = 8,
  kLongHeap = 16,
  kUnlisted = 32
};

std::uint32_t signs(const PathFinding& path, const TextStyle& style) {
  std::uint32_t used = 0;
  const auto look = [&](const FieldPicture& f) {
    if (leaves_guards_out(f, style) && !f.of_input) used |= kOneOf;
  };
  std::ranges::for_each(path.heap.roots, look);
  std::ranges::for_each(path.heap.statics, look);
  for (const ObjectPicture& o : path.heap.objects)
    for (const FieldPicture& f : o.fields) {
      look(f);
      if (std::ranges::any_of(f.cases, [](const Case& c) { return c.value == "?"; }))
        used |= kUnread;
      if (f.cases.size() > 1) used |= kOpen;
      if (!style.verbose && repeats_its_name(o, f)) used |= kUnlisted;
    }
  return used;
}

void write_legend(std::uint32_t used, const Options& options, const Ink& ink, std::ostream& out) {
  if (used != 0) out << '\n';
  if ((used & kLate) != 0)
    out << ink.faint(
               "a.f: the field at the start; a.f@2: the field after write 2, which differs from "
               "a.f only if\n  one of the writes up to 2 went to the same object, perhaps under "
               "another name")
        << '\n';
  if ((used & kOpen) != 0)
    out << ink.faint("a | b: the input may hold either there, as far as the condition allows")
        << '\n';
  if ((used & kOneOf) != 0)
    out << ink.faint("one of a, b: conditions too long to read say which; --verbose shows them")
        << '\n';
  if ((used & kUnread) != 0)
    out << ink.faint(
               options.invariant == "unfold"
                   ? "?: the method never reads it, so it may hold whatever the invariant allows"
                   : "?: never read, so it may hold anything")
        << '\n';
  if ((used & kUnlisted) != 0)
    out << ink.faint("a field that is not listed has the value that it had at the start") << '\n';
  if ((used & kLongHeap) != 0)
    out << ink.faint(
               fmt::format("only the first {} paths have an example; --path N shows that of a "
                           "later one",
                           kIllustratedPaths))
        << '\n';
}

void write_end(const Head& head, const Tail& tail, const TextStyle& style, std::ostream& out) {
  const Ink ink(style.color);
  write_statements(totals_of(head, tail, ink), out);
  if (style.show_stats) write_stats(tail, ink, out);
  write_statements(answer_of(head, tail, ink), out);
}

class TextWriter final : public Writer {
 public:
  TextWriter(const TextStyle& style, std::ostream& out)
      : Writer(out), style_(style), ink_(style.color) {}

  [[nodiscard]] Formulas formulas() const override {
    if (style_.verbose) return Formulas::shortened;
    return paths() < kIllustratedPaths ? Formulas::illustrated : Formulas::brief;
  }

  [[nodiscard]] RenderedPath rendered(const PathFinding& path) const override {
    RenderedPath made = report::rendered(path, style_);
    if (shows_heap(path, style_)) {
      made.signs = signs(path, style_);
    } else if (has_long_heap(path)) {
      made.signs = kLongHeap;
    }
    if (path.log && path.log->has_late_reads) made.signs |= kLate;
    return made;
  }

 private:
  void open(const Head& head) override { write_header(head, ink_, out()); }
  void before(const RenderedPath& path) override {
    used_ |= paths() < kIllustratedPaths ? path.signs & ~kLongHeap : path.signs;
  }
  void close(const Head& head, const Tail& tail) override {
    write_legend(used_, head.options, ink_, out());
    write_end(head, tail, style_, out());
    constexpr std::uint64_t kManyPaths = 50;
    if (paths() > kManyPaths && head.question.empty())
      out() << "hint: --brief prints one line for each path; --paths failing and --where EXPR show "
               "fewer paths\n";
  }

  TextStyle style_;
  Ink ink_;
  std::uint32_t used_ = 0;  // signs
};

/// Any thread may render a path, so the one before is known only when it is written. A rendered path has a line for its outcome,
/// one for its input, and one for each test.
class BriefTextWriter final : public Writer {
 public:
  BriefTextWriter(const TextStyle& style, std::ostream& out)
      : Writer(out), style_(style), ink_(style.color) {}

  [[nodiscard]] Formulas formulas() const override { return Formulas::bare; }

  [[nodiscard]] RenderedPath rendered(const PathFinding& path) const override {
    std::string text = outcome_line(path, ink_);
    if (!path.certain) text += ink_.warning(" (undecided)");
    text += '\n';
    if (path.witness) text += "  " + ink_.faint("witness") + " " + brief_input(*path.witness);
    text += '\n';
    for (const std::string& test : bracketed(path.condition)) text += test + '\n';
    return {.bytes = std::move(text)};
  }

 private:
  static std::string brief_input(const HeapLiteral& input) {
    const std::string text = in_one_line(input);
    return text.empty() ? "all null, false or 0" : text;
  }

  void open(const Head& head) override { write_header(head, ink_, out()); }
  void before(const RenderedPath& /*path*/) override {
    if (paths() == 0) out() << '\n';
  }
  void write_path(std::string_view bytes, std::span<const std::uint32_t> /*number_at*/,
                  std::uint64_t number) override {
    std::vector<std::string> lines;
    for (const auto line : std::views::split(bytes.substr(0, bytes.size() - 1), '\n'))
      lines.emplace_back(std::from_range, line);
    const auto tests = std::span(lines).subspan(2);
    std::vector<std::string> others;
    std::ranges::copy_if(tests, std::back_inserter(others),
                         [&](const std::string& test) { return !last_tests_.contains(test); });
    // A path may differ only in what it does not test.
    if (others.empty()) others.assign_range(tests);
    const bool is_part = others.size() < tests.size();
    out() << fmt::format("{}  {}  {} {}{}{}\n", ink_.bold(fmt::format("path {}", number)), lines[0],
                         ink_.faint("when"), is_part ? "... " : "",
                         others.empty() ? "always" : fmt::format("{}", fmt::join(others, " and ")),
                         lines[1]);
    last_tests_ = {tests.begin(), tests.end()};
  }
  void close(const Head& head, const Tail& tail) override { write_end(head, tail, style_, out()); }

  TextStyle style_;
  Ink ink_;
  std::set<std::string> last_tests_{};
};

}  // namespace

std::unique_ptr<Writer> make_text_writer(const TextStyle& style, std::ostream& out) {
  return std::make_unique<TextWriter>(style, out);
}

std::unique_ptr<Writer> make_brief_text_writer(const TextStyle& style, std::ostream& out) {
  return std::make_unique<BriefTextWriter>(style, out);
}

}  // namespace heapsum::report
