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
#include <array>
#include <cctype>
#include <functional>
#include <set>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/report/describe.hpp>
#include <heapsum/report/writers.hpp>

#include <heapsum/report/describe/closed_condition.hpp>
#include <heapsum/report/text/text_layout.hpp>
#include "built_text.hpp"
#include "folded_defects.hpp"
#include "grounds/grounds.hpp"
#include "kept_text.hpp"
#include "similar_reasons.hpp"

namespace heapsum::report {

namespace {

/// The steps by which a long report on Java is shortened. Each includes those before it.
enum class Brevity : std::uint8_t {
  none,
  distinct_reasons,
  one_counterexample,  // unless there are bugs; each other defect takes one line
  few_reasons,         // of a method that fails anyway
  no_counterexample,
  line_for_each_kind
};
constexpr std::size_t kLinesOfMethod = 30, kGlance = 2 * kLineWidth;

bool has_word(const std::string& text, const std::string& word) {
  const auto is_letter = [&](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  for (std::size_t at = text.find(word); at != std::string::npos; at = text.find(word, at + 1))
    if ((!is_letter(at) || !is_letter(at - 1)) && !is_letter(at + word.size())) return true;
  return false;
}

bool wants_whole(const CheckStyle& style) { return style.is_whole || style.verbose || style.trace; }

class CheckText {
 public:
  CheckText(const CheckFindings& f, const CheckStyle& style, std::ostream& out,
            Brevity brevity = Brevity::none)
      : f_(f), style_(style), ink_(style.color), out_(out), brevity_(brevity) {}

  void write() {
    defects();
    if (style_.verbose) write_proved(f_.grounds, out_);
    for (const FoundInvariants& i : f_.invariants) found(i);
    methods();
    if (is_by_class_) {
      write_built_classes(f_, out_);
      write_built_grounds(f_, out_);
    } else {
      write_trusted(f_, out_);
      if (style_.verbose) each_property();
      properties();
      hint();
    }
    for (const std::string& cut : f_.time_limits) out_ << "note: " << cut << '\n';
    // A method with a known bug is not safe, although the exit code is 0.
    const bool only_passes =
        f_.verdict == Verdict::violation && f_.gate() <= Verdict::within_bounds;
    fmt::print(out_, "{}{}\n", only_passes ? ink_.good("passed") : in_color(f_.gate()), excuses());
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
    if (is_listed)
      statements(d.scenario.statements);
    else if (!d.made_by.empty())
      lines("calls", {fmt::format("reached by {}", fmt::join(d.made_by, "; "))});
    const bool is_input_plain = brevity_ < Brevity::one_counterexample && !is_by_class_ &&
                                without_fields(d.condition, d.library_fields) == d.condition;
    const bool has_structure = d.kept.breakage && !style_.verbose;
    if (!has_structure && (d.made_by.empty() || is_input_plain || wants_whole(style_))) {
      lines("values", d.values);
      lines("call", {d.call});
      condition(d);
    }
    if (d.input && !d.input->java && !has_structure) literal(*d.input);
    if (!d.not_made.empty()) lines("calls", {d.not_made});
    replay(d);
    if (d.label)
      lines("label", {word(*d.label) + (d.label_reason.empty() ? "" : ": " + d.label_reason)});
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
    rows("  before", b.before);
    rows("  after", b.after);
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
                 first.label ? fmt::format(" [{}]", word(*first.label)) : "",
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

  /// A correct class fails on refused calls and on objects that no calls build, which surprises its author.
  void hint() {
    const auto blames_caller = [](const Defect& d) {
      return d.label == Label::rejected_argument || d.label == Label::null_argument;
    };
    const auto is_bug = [](const Defect& d) {
      return d.label.value_or(Label::bug) <= Label::broken_law || d.is_of_law();
    };
    const auto keeps = [](const MethodCheck& m) { return m.options.keeps_invariants; };
    if (f_.defects.empty() || std::ranges::any_of(f_.defects, is_bug) || f_.has_built_inputs ||
        std::ranges::any_of(f_.methods, keeps))
      return;
    if (!std::ranges::all_of(f_.defects, blames_caller))
      fmt::print(out_, "hint: no bug was found; {} only the objects that public calls build\n",
                 f_.suits_built_inputs ? "--inputs built checks" : "heapsum scan tries");
    else if (f_.excused == 0)
      fmt::print(out_,
                 "hint: if these failures are intended, --fail-on bug keeps them out of the exit "
                 "code{}\n",
                 f_.suits_built_inputs ? ", and so does --inputs built" : "");
  }

  [[nodiscard]] std::string excuses() const {
    const std::size_t excused =
        f_.counts_only_bugs
            ? static_cast<std::size_t>(std::ranges::count_if(f_.defects, &Defect::is_known))
            : f_.excused;
    if (excused == 0) return {};
    return fmt::format(": {} excused, and {}", counted(excused, "defect is", "defects are"),
                       f_.gate() == Verdict::violation      ? "the others are not"
                       : f_.gate() == Verdict::inconclusive ? "the rest is inconclusive"
                       : f_.gate() == Verdict::safe         ? "nothing else fails"
                                                            : "nothing else fails within bounds");
  }

  std::string in_color(Verdict v) const {
    const std::string text = word(v);
    if (v == Verdict::safe || v == Verdict::within_bounds) return ink_.good(text);
    return v == Verdict::violation ? ink_.bad(text) : ink_.warning(text);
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

  std::string bounds(const MethodCheck& m) const {
    std::string text = m.options.mode;
    if (!m.options.merge.empty()) text += ", merge " + m.options.merge;
    if (!m.options.invariant.empty()) text += ", invariant by " + m.options.invariant;
    if (m.options.k) text += fmt::format(", k {}", *m.options.k);
    if (m.options.unwind) text += fmt::format(", unwind {}", *m.options.unwind);
    if (m.options.max_array_length)
      text += fmt::format(", arrays to {}", *m.options.max_array_length);
    if (m.options.max_string_length)
      text += fmt::format(", strings to {}", *m.options.max_string_length);
    for (const std::string& limit : path_limits(m.options)) text += ", " + limit;
    for (const auto& [name, count] : m.options.scope)
      text += fmt::format(", at most {} {}", count, name);
    for (const std::string& assumption : assumptions(m.options)) text += ", " + assumption;
    return text;
  }

  std::string looked_at(const MethodCheck& m) const {
    if (m.options.mode.empty()) return "not checked";
    if (is_built(m)) return "on built states";
    return fmt::format("{}; {}", bounds(m), counted_paths(m));
  }

  static std::string counted_paths(const MethodCheck& m) {
    if (m.verdict == Verdict::safe && m.complete == 0) return "nothing in it can fail";
    return counted(m.complete, "complete path");
  }

  void found(const FoundInvariants& of) {
    fmt::print(out_, "Class invariants of {}{}:\n", of.of,
               of.verdict == Verdict::safe ? "" : ", within bounds");
    for (const std::string& condition : of.conditions)
      fmt::print(out_, "  invariant {}\n", condition);
    if (style_.verbose) lines("because", of.reasons);
    out_ << '\n';
  }

  /// Where a method has many reasons, those that were printed before are only counted.
  std::vector<std::string> new_reasons(const MethodCheck& m) {
    constexpr std::size_t kFewRepeated = 6;
    constexpr std::size_t kFirstReasons = 3;
    std::vector<std::string> reasons =
        brevity_ >= Brevity::distinct_reasons ? without_similar(m.reasons) : m.reasons;
    if (brevity_ >= Brevity::few_reasons && m.gate() == Verdict::violation &&
        reasons.size() > kFirstReasons + 1) {
      std::vector first(m.reasons.begin(), m.reasons.begin() + kFirstReasons);
      first.push_back(fmt::format("{} more reasons why other defects may be missing; -v lists them",
                                  m.reasons.size() - kFirstReasons));
      return first;
    }
    std::vector<std::string> fresh;
    for (const std::string& reason : reasons)
      if (printed_reasons_.insert(reason).second) fresh.push_back(reason);
    const std::size_t repeated = reasons.size() - fresh.size();
    if (style_.verbose || repeated <= kFewRepeated) return reasons;
    fresh.push_back(fmt::format("{} of the reasons above apply here too; -v lists them", repeated));
    return fresh;
  }

  void methods() {
    std::size_t widest = 0;
    for (const MethodCheck& m : f_.methods) widest = std::max(widest, columns(m.entry));
    for (const MethodCheck& m : f_.methods) {
      if (is_by_class_ && (is_built(m) || m.verdict <= Verdict::within_bounds)) continue;
      const std::string verdict = m.vacuous ? "vacuous" : word(m.verdict);
      fmt::print(out_, "{}  {}  {}\n", padded(m.entry, widest),
                 m.vacuous ? ink_.warning(padded(verdict, 12)) : padded_verdict(m.verdict),
                 looked_at(m));
      const std::vector<std::string> reasons = new_reasons(m);
      const Verdict gate = m.gate();
      if (!m.uncovered.empty() && (gate == Verdict::within_bounds || gate == Verdict::inconclusive))
        item('-', m.uncovered);
      for (const std::string& reason : reasons) item('-', reason);
      if (m.states) states(*m.states, reasons);
      if (m.induction && !m.induction->open_on_trees.empty() && gate != Verdict::violation &&
          gate != Verdict::safe && (m.options.keeps_invariants || style_.verbose))
        item('-', "not proved for every size: " + m.induction->open_on_trees);
      if (m.induction && m.induction->is_on_trees)
        proof_on_trees(m, *m.induction);
      else if (m.induction)
        induction(*m.induction, m.verdict);
      if (m.proof && m.verdict == Verdict::inconclusive) not_proved(*m.proof);
      if (const std::string text = covered_inputs(m); !text.empty()) item('+', text);
      if (m.lists_unreached()) unreached(m.unreached);
    }
  }

  void item(char sign, const std::string& text) {
    for (const std::string& part : wrapped(text, kLineWidth - 4))
      fmt::print(out_, "  {} {}\n", std::exchange(sign, ' '), part);
  }

  void states(const StateSearch& search, const std::vector<std::string>& reasons) {
    if (!search.sentence.empty() && std::ranges::count(reasons, search.sentence) == 0)
      item(search.unmet ? '?' : '+', search.sentence);
    if (!wants_whole(style_)) return;
    if (search.covered && described_.insert(search.of).second) {
      item('+', search.covered->sentence);
      item('+', fmt::format("covered: {}", fmt::join(search.covered->members, ", ")));
      write_next_steps(search, "heapsum scan", out_);
    }
    item('+', fmt::format("calls built {} of {} with up to {}", counted(search.states, "state"),
                          search.of, counted(search.nodes, "node")));
    if (!search.left_out.empty())
      item('?', fmt::format("the search of states left out {}", fmt::join(search.left_out, ", ")));
  }

  void not_proved(const Proof& proof) {
    constexpr std::size_t kFew = 3;
    if (style_.verbose && !proof.why_not.empty())
      fmt::print(out_, "  ? not proved: {}\n", proof.why_not);
    const std::size_t all = proof.open.size();
    const std::size_t listed = style_.verbose || all <= kFew + 1 ? all : kFew;
    for (std::size_t i = 0; i < listed; ++i)
      fmt::print(out_, "  ? not proved: {} at {}\n", proof.open[i].what,
                 place(proof.open[i].where));
    if (listed < all) fmt::print(out_, "  ? not proved: {} more; -v lists them\n", all - listed);
  }

  void unreached(const std::vector<UnreachedLines>& files) {
    for (const UnreachedLines& in : files)
      item('?', fmt::format("no explored path reached {}:{}", in.file, fmt::join(in.lines, ", ")));
  }

  /// "for any number of iterations, by induction on 1 loop"
  static std::string extent_of_proof(const Induction& i) {
    const std::string loops = counted(i.loops.size(), "loop");
    const std::string recursions = counted(i.recursions.size(), "recursion");
    if (i.loops.empty() && i.recursions.empty()) return "for inputs of any size";
    if (i.recursions.empty()) return "for any number of iterations, by induction on " + loops;
    if (i.loops.empty()) return "for any depth of calls, by induction on " + recursions;
    return fmt::format("without bounds, by induction on {} and {}", loops, recursions);
  }

  /// An induction that proves nothing is mentioned only in a verbose report.
  void induction(const Induction& i, Verdict verdict) {
    using Shows = Induction::Shows;
    const char* subject = i.shows == Shows::part          ? "some properties are "
                          : verdict == Verdict::violation ? "the other properties are "
                                                          : "";
    if (i.shows != Shows::nothing)
      fmt::print(out_, "  + {}proved {}\n", subject, extent_of_proof(i));
    if (!style_.verbose) return;
    if (i.shows == Shows::nothing)
      fmt::print(out_, "  + induction proves nothing: {}\n", i.why_not);
    for (const Induction::Loop& loop : i.loops) loop_proof(loop);
    for (const Induction::Recursion& r : i.recursions) {
      fmt::print(out_, "    {} calls itself; {}\n", r.method,
                 r.measure.empty() ? "no bound on the depth is known" : r.measure);
      invariants("", r.invariants);
    }
  }
  void proof_on_trees(const MethodCheck& m, const Induction& i) {
    item('+', proved_on_trees(m, i));
    if (!f_.grounds.is_java)
      for (const auto& [name, sentence] : i.trusted)
        item('+', fmt::format("trusted, as {}: {}", name, sentence));
    if (!style_.verbose) return;
    for (const Induction::Loop& loop : i.loops) {
      fmt::print(out_, "    {}: {}\n", place(loop.where), loop.where.readable_text());
      summary("each time", loop.invariants);
    }
    for (const Induction::Recursion& r : i.recursions) {
      fmt::print(out_, "    {} calls itself; {}\n", r.method, r.measure);
      summary("before", r.invariants);
      summary("after", r.afterwards);
    }
  }
  void summary(const char* label, const std::vector<std::string>& lemmas) {
    for (const std::string& lemma : lemmas)
      out_ << "      " << padded(std::exchange(label, ""), 11) << lemma << '\n';
  }
  void loop_proof(const Induction::Loop& loop) {
    fmt::print(out_, "    {}: {}\n", place(loop.where), loop.where.readable_text());
    invariants(loop.rounds == 0 ? "" : counted(loop.rounds, "iteration") + " assumed; ",
               loop.invariants);
  }
  void invariants(std::string text, const std::vector<std::string>& all) {
    text +=
        all.empty() ? "no invariant was found" : fmt::format("invariants {}", fmt::join(all, ", "));
    for (const std::string& part : wrapped(text, kLineWidth - 6)) out_ << "      " << part << '\n';
  }
  std::string padded_verdict(Verdict v) const {
    const std::string text = word(v);
    return in_color(v) + std::string(12 - std::min<std::size_t>(12, text.size()), ' ');
  }

  void each_property() {
    out_ << '\n';
    for (const Property& p : f_.properties)
      fmt::print(out_, "{}  {}: {}  {}\n", padded(word(p.standing), 11), place(p.where),
                 word(p.kind), p.where.readable_text());
  }

  void properties() {
    std::array<std::uint64_t, 4> counts{};
    for (const Property& p : f_.properties) ++counts[static_cast<std::size_t>(p.standing)];
    fmt::print(out_, "\n{}", ink_.bold(counted(f_.properties.size(), "property", "properties")));
    const char* separator = ": ";
    for (std::size_t i = 0; i < counts.size(); ++i) {
      if (counts[i] == 0) continue;
      fmt::print(out_, "{}{} {}", separator, grouped(counts[i]), word(static_cast<Standing>(i)));
      separator = ", ";
    }
    out_ << '\n';
    reached();
  }

  /// Where calls were looked for.
  void reached() {
    const auto count = [&](auto is) {
      return static_cast<std::size_t>(std::ranges::count_if(f_.defects, is));
    };
    const std::size_t by_calls = count([](const Defect& d) { return !d.made_by.empty(); });
    const std::size_t asked = count([](const Defect& d) {
      return !d.made_by.empty() || !d.not_made.empty() || d.label == Label::unreached_state;
    });
    if (asked == 0) return;
    fmt::print(out_, "{} an object as input; {} reached by calls\n",
               counted(asked, "defect needs", "defects need"), by_calls);
  }

  const CheckFindings& f_;
  const CheckStyle& style_;
  Ink ink_;
  std::ostream& out_;
  Brevity brevity_;
  const bool is_by_class_ = !wants_whole(style_) && f_.has_built_inputs;
  std::set<std::string> printed_reasons_{}, described_{};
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
