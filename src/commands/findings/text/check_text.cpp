// SPDX-License-Identifier: Apache-2.0
// A check for people:
//
//   list.javalite:9:11: error: null dereference: ((this $ head) @ contains val)
//     call   List.contains(val) with val = null
//     when   this.head = null
//     input  {"this": …}
//
//   List.contains  violation   summary, k 3, unwind 4; 19 complete paths
//   12 properties: 11 pass, 1 fail
//   violation
#include <heapsum/findings/check.hpp>

#include <algorithm>
#include <cctype>
#include <functional>
#include <ranges>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/report/describe.hpp>
#include <heapsum/report/writers.hpp>

#include <heapsum/report/describe/closed_condition.hpp>
#include <heapsum/report/text/text_layout.hpp>
#include "check_conclusion.hpp"
#include "folded_defects.hpp"
#include "kept_text.hpp"

namespace heapsum::report {

namespace {

constexpr std::size_t kLinesOfMethod = 30, kGlance = 2 * kLineWidth;

bool has_word(const std::string& text, const std::string& word) {
  const auto is_letter = [&](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1))
    if ((!is_letter(at) || !is_letter(at - 1)) && !is_letter(at + word.size())) return true;
  return false;
}

std::string label_of(const Defect& d) {
  return d.is_warning && !d.kept.refusal.empty() ? "refusal" : word(d.label.value());
}

/// Returns the first and the last lines of a long structure, and those around the node at which the invariant fails.
std::vector<std::string> abridged(const std::vector<std::string>& lines) {
  constexpr std::ptrdiff_t kFew = 30, kAround = 4;
  if (std::ssize(lines) <= kFew) return lines;
  const auto is_marked = [](const std::string& line) { return line.ends_with("<- fails here"); };
  const std::ptrdiff_t marked = std::ranges::find_if(lines, is_marked) - lines.begin();
  std::vector<std::string> all;
  for (const auto& [n, line] : std::views::enumerate(lines))
    if (std::min({n, std::abs(n - marked), std::ssize(lines) - n}) <= kAround)
      all.push_back(line);
    else if (all.back() != "...")
      all.emplace_back("...");
  return all;
}

class CheckText {
 public:
  CheckText(const CheckFindings& f, const CheckStyle& style, std::ostream& out,
            Brevity brevity = Brevity::none)
      : f_(f), style_(style), ink_(style.color), out_(out), brevity_(brevity) {}

  void write() {
    defects();
    write_statements(conclusion_of(f_, style_, brevity_), out_);
  }

  void defect(const Defect& d) {
    out_ << headline(d) << '\n';
    if (const auto& at = d.thrown_at)
      lines("thrown", {fmt::format("at {}{}{}", shown(f_.sources, *at),
                                   at->text.empty() ? "" : ": ", at->readable_text())});
    if (!d.unconfirmed.empty()) lines("because", {d.unconfirmed});
    if (d.kept.breakage) breakage(d, *d.kept.breakage);
    const bool is_listed =
        f_.has_built_inputs && !d.made_by.empty() && !d.scenario.statements.empty();
    // The calls of a law are its whole counterexample.
    const bool is_wrong_result = d.is_of_law() && d.condition.empty() && !d.values.empty();
    if (is_listed || is_wrong_result)
      statements(d.scenario.statements);
    else if (!d.made_by.empty())
      lines("calls", {fmt::format("reached by {}", fmt::join(d.made_by, "; "))});
    const bool is_input_plain = brevity_ < Brevity::one_counterexample && !is_by_class_ &&
                                without_fields(d.condition, d.library_fields) == d.condition;
    const bool has_structure = d.kept.breakage && !style_.verbose;
    if (is_wrong_result) {
      lines("values", {d.values[0]});
      lines("meaning", {d.values.begin() + 1, d.values.end()});
    } else if (!has_structure && (d.made_by.empty() || is_input_plain || wants_whole(style_))) {
      lines("values", d.values);
      lines("call", {d.call});
      condition(d);
    }
    if (d.input && !d.input->java && !has_structure) literal(*d.input);
    if (!d.not_made.empty()) lines("calls", {d.not_made});
    replay(d);
    if (d.kept.breakage && !d.not_made.empty())
      lines("cause", {d.label_reason});
    else if (d.label)
      lines("label", {label_of(d) + (d.label_reason.empty() ? "" : ": " + d.label_reason)});
    if (!d.refused.empty())
      lines("sandbox", {fmt::format("refused {}", fmt::join(d.refused, ", "))});
    if (style_.trace) trace(d.decisions);
  }

 private:
  void breakage(const Defect& d, const Breakage& b) {
    lines("test", {fmt::format("{}: {}", place(b.test), failure_sentence(b))});
    std::vector<std::string> writes;
    for (const PlaceInSource& write : b.writes)
      writes.push_back(fmt::format("{}: {}", place(write), write.readable_text()));
    if (!b.are_writes_of_node) writes.insert(writes.begin(), without_write(b));
    lines("writes", writes);
    lines("call", {d.call.substr(0, d.call.find(" with ")) +
                   (b.arguments.empty() ? "" : " with " + b.arguments) +
                   (b.after_throw.empty() ? "" : ", which throws " + b.after_throw)});
    rows("  before", style_.verbose ? b.before : abridged(b.before));
    rows("  after", style_.verbose ? b.after : abridged(b.after));
  }

  void rows(const char* label, const std::vector<std::string>& all) {
    for (const std::string& row : all)
      out_ << ink_.faint(padded(std::exchange(label, ""), 10)) << row << '\n';
  }

  /// Each stays on one line, so that it can be copied.
  void statements(const std::vector<std::string>& all) {
    for (const std::string& statement : all) out_ << "    " << statement << '\n';
  }

  /// Bugs come first, and always keep their calls or their counterexample.
  void defects() {
    constexpr std::size_t kFewOthers = 8;
    std::vector<const Defect*> in_full, others;
    for (const Defect& d : f_.defects)
      if (wants_whole(style_) ||
          (folded_under(f_, d) == nullptr &&
           !(is_by_class_ && d.is_warning && d.label != Label::unreached_state)))
        (d.label.value_or(Label::bug) <= Label::broken_law ? in_full : others).push_back(&d);
    const bool is_brief = brevity_ >= Brevity::one_counterexample;
    if (wants_whole(style_) || (!is_brief && others.size() <= kFewOthers)) {
      in_full.insert(in_full.end(), others.begin(), others.end());
      others.clear();
    }
    for (const Defect& d : f_.unconfirmed) (is_brief ? others : in_full).push_back(&d);
    if (is_brief && in_full.empty() && !others.empty() &&
        (brevity_ < Brevity::no_counterexample || others.size() == 1)) {
      const auto suspect = std::ranges::min_element(
          others, {}, [](const Defect* d) { return d->label != Label::unreached_state; });
      in_full.push_back(*suspect);
      others.erase(suspect);
    }
    for (const Defect* d : in_full) {
      defect(*d);
      out_ << '\n';
    }
    in_lines(others);
    if (!wants_whole(style_)) folded();
  }

  [[nodiscard]] std::string headline(const Defect& d) const {
    const bool is_excused = f_.excused > 0 && (d.is_warning || d.is_known);
    const std::string severity = !d.unconfirmed.empty() ? ink_.warning("warning") + ": unconfirmed"
                                 : is_excused           ? ink_.warning("warning")
                                                        : ink_.bad("error");
    return fmt::format("{}: {}: {}: {}", ink_.bold(place(d.where)), severity, title(d),
                       d.where.readable_text());
  }

  void in_lines(std::vector<const Defect*> rest) {
    const std::size_t all = rest.size();
    while (!rest.empty()) {
      const Defect& first = *rest.front();
      const std::size_t alike = std::erase_if(rest, [&](const Defect* d) {
        return d == &first ||
               (brevity_ == Brevity::line_for_each_kind && title(*d) == title(first) &&
                d->entry == first.entry && d->label == first.label &&
                d->unconfirmed.empty() == first.unconfirmed.empty());
      });
      fmt::print(out_, "{}{}{}\n", headline(first),
                 first.label ? fmt::format(" [{}]", label_of(first)) : "",
                 alike > 1 ? fmt::format(", and {} more of this kind", alike - 1) : "");
    }
    if (all == 1) out_ << "-v shows the counterexample of this defect.\n\n";
    if (all > 1) fmt::print(out_, "-v shows the counterexamples of these {} defects.\n\n", all);
  }

  void folded() {
    std::string all;
    for (const MethodCheck& m : f_.methods)
      if (const std::string line = folded_line(f_, m); !line.empty())
        all += line + "; -v has the details\n";
    if (!all.empty()) out_ << all << '\n';
  }

  std::string place(const PlaceInSource& where) const { return shown(f_, where); }

  void lines(const char* label, const std::vector<std::string>& texts) {
    constexpr std::size_t kMargin = 10;
    bool first = true;
    for (const std::string& text : texts)
      for (const std::string& part : wrapped(text, kLineWidth - kMargin)) {
        out_ << (first ? ink_.faint(padded(fmt::format("  {}", label), kMargin))
                       : std::string(kMargin, ' '))
             << part << '\n';
        first = false;
      }
  }

  /// Says where the counterexample was run, unless that is the usual for Javalite.
  void replay(const Defect& d) {
    if (!d.unconfirmed.empty() || d.replayed_on.empty()) return;
    if (d.is_on_jvm)
      lines("replay", {"this counterexample was reproduced on a JVM"});
    else if (!d.why_no_jvm.empty())
      lines("replay",
            {"this counterexample was reproduced on the concrete machine only; " + d.why_no_jvm});
    else if (style_.verbose)
      lines("replay", {"this counterexample was reproduced on the concrete machine"});
  }

  void condition(const Defect& d) {
    std::vector<std::string> tests, legend;
    const auto entries =
        style_.verbose ? d.condition : without_fields(d.condition, d.library_fields);
    for (const std::string& text : entries) {
      const bool is_legend = text.starts_with(kLegendMark);
      (is_legend ? legend : tests).push_back(text.substr(is_legend ? kLegendMark.size() : 0));
    }
    const auto is_test = [](const std::string& text) { return !text.starts_with(kLegendMark); };
    if (std::ssize(tests) < std::ranges::count_if(d.condition, is_test))
      tests.push_back(fmt::format("({}conditions inside the JDK's objects: -v shows them)",
                                  tests.empty() ? "" : "and "));
    if (tests.empty()) tests.emplace_back("always");
    const std::vector<std::string> shown = at_a_glance(tests, "longer condition");
    lines("when", shown);
    lines("where",
          at_a_glance(style_.verbose ? legend : used_by(shown, legend), "longer definition"));
  }

  /// Returns the definitions, such as "c1 is …", whose names the shown lines or other such definitions use.
  static std::vector<std::string> used_by(std::vector<std::string> shown,
                                          std::vector<std::string> legend) {
    const auto is_used = [&](const std::string& definition) {
      const std::string name = definition.substr(0, definition.find(' '));
      return std::ranges::any_of(shown,
                                 [&](const std::string& line) { return has_word(line, name); });
    };
    for (std::size_t known = 0; std::exchange(known, shown.size()) != shown.size();)
      for (const std::string& definition : legend)
        if (is_used(definition) && columns(definition) <= kGlance &&
            std::ranges::count(shown, definition) == 0)
          shown.push_back(definition);
    std::erase_if(legend, std::not_fn(is_used));
    return legend;
  }

  /// Those that a glance takes in, unless all are wished for: the input below is one that has them all.
  std::vector<std::string> at_a_glance(const std::vector<std::string>& texts,
                                       const char* others) const {
    std::vector<std::string> shown;
    for (const std::string& text : texts)
      if (style_.verbose || columns(text) <= kGlance) shown.push_back(text);
    const std::size_t left_out = texts.size() - shown.size();
    if (left_out > 0)
      shown.push_back(fmt::format("(and {}: -v shows {})", counted(left_out, others),
                                  left_out == 1 ? "it" : "them"));
    return shown;
  }

  void literal(const HeapLiteral& input) {
    const std::string text = to_json(input);
    std::vector<std::string> all;
    for (std::size_t at = 0; at < text.size();) {
      const std::size_t end = std::min(text.find('\n', at), text.size());
      all.push_back(text.substr(at, end - at));
      at = end + 1;
    }
    rows("  input", all);
  }

  void trace(const std::vector<Decision>& decisions) {
    std::vector<std::string> steps;
    for (Decision d : decisions) {
      if (!d.plain_subject.empty()) d.subject = d.plain_subject;
      const std::string where = d.where.file.empty() ? shown(d.where) : place(d.where);
      steps.push_back(fmt::format("{}: {}", where, sentence(d)));
    }
    if (!steps.empty()) lines("trace", steps);
  }

  const CheckFindings& f_;
  const CheckStyle& style_;
  Ink ink_;
  std::ostream& out_;
  Brevity brevity_;
  const bool is_by_class_ = !wants_whole(style_) && f_.has_built_inputs;
};

}  // namespace

void write_text(const CheckFindings& findings, const Defect& defect, std::ostream& out) {
  const CheckStyle plain;
  CheckText(findings, plain, out).defect(defect);
}

void write_text(const CheckFindings& findings, const CheckStyle& style, std::ostream& out) {
  if (!findings.grounds.is_java || wants_whole(style))
    return CheckText(findings, style, out).write();
  using enum Brevity;
  std::ostringstream text;
  for (const Brevity brevity : {none, distinct_reasons, one_counterexample, few_reasons,
                                no_counterexample, line_for_each_kind}) {
    text.str({});
    CheckText(findings, style, text, brevity).write();
    if (std::cmp_less_equal(std::ranges::count(text.view(), '\n'),
                            kLinesOfMethod * findings.methods.size()))
      break;
  }
  out << text.view();
}

}  // namespace heapsum::report
