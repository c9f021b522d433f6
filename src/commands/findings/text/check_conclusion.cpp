// SPDX-License-Identifier: Apache-2.0
#include "check_conclusion.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>
#include "built_text.hpp"
#include "contents_text.hpp"
#include "extents_text.hpp"
#include "grounds/grounds.hpp"
#include "kept_text.hpp"
#include "similar_reasons.hpp"

namespace heapsum::report {
namespace {

class CheckConclusion {
 public:
  CheckConclusion(const CheckFindings& f, const CheckStyle& style, Brevity brevity)
      : f_(f), style_(style), ink_(style.color), brevity_(brevity) {}

  Statements statements() && {
    if (style_.verbose) all_ = proved_facts(f_.grounds);
    for (const FoundInvariants& i : f_.invariants) found(i);
    for (const std::string& checker : f_.found_checkers)
      say("", "The invariant is {}; --assume-method names another.", checker);
    methods();
    if (is_by_class_) {
      all_.append_range(built_classes(f_));
      all_.append_range(built_grounds(f_));
    } else {
      all_.append_range(trusted_facts(f_));
      if (style_.verbose) each_property();
      all_.append_range(table_of_extents(f_));
      properties();
      hint();
    }
    for (const std::string& cut : f_.time_limits) say("", "note: {}", cut);
    all_.append_range(summary_of_contents(f_));
    // A method with a known bug is not safe, although the exit code is 0.
    const bool only_passes =
        f_.verdict == Verdict::violation && f_.gate() <= Verdict::within_bounds;
    say("", "{}{}", only_passes ? ink_.good("passed") : in_color(f_.gate()), excuses() + guesses());
    return std::move(all_);
  }

 private:
  /// Adds a statement that stays on one line.
  template <typename... Parts>
  void say(const char* margin, fmt::format_string<Parts...> format, Parts&&... parts) {
    all_.push_back({fmt::format(format, std::forward<Parts>(parts)...), margin});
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
      say("", "hint: no bug was found; {} only the objects that public calls build",
          f_.suits_built_inputs ? "--inputs built checks" : "heapsum scan tries");
    else if (f_.excused == 0)
      say("",
          "hint: if these failures are intended, --fail-on bug keeps them out of the exit "
          "code{}",
          f_.suits_built_inputs ? ", and so does --inputs built" : "");
  }

  static bool is_guessed_law(const Defect& d) {
    return d.kept.is_law_by_name && d.is_warning && !d.is_known;
  }
  [[nodiscard]] std::size_t guessed_laws() const {
    return static_cast<std::size_t>(std::ranges::count_if(f_.defects, is_guessed_law));
  }

  /// A pass does not stand alone below a wrong result.
  [[nodiscard]] std::string guesses() const {
    if (guessed_laws() == 0 || f_.gate() > Verdict::within_bounds) return {};
    return fmt::format(", apart from {} that method names suggest",
                       counted(guessed_laws(), "broken law"));
  }

  [[nodiscard]] std::string excuses() const {
    const std::size_t excused =
        f_.counts_only_bugs
            ? static_cast<std::size_t>(std::ranges::count_if(f_.defects, &Defect::is_known))
            : f_.excused - guessed_laws();
    if (excused == 0) return {};
    return fmt::format(": {} excused, and {}", counted(excused, "defect is", "defects are"),
                       f_.gate() == Verdict::violation      ? "the others are not"
                       : f_.gate() == Verdict::inconclusive ? "the rest is inconclusive"
                       : f_.gate() == Verdict::safe         ? "nothing else fails"
                                                            : "nothing else fails within bounds");
  }

  [[nodiscard]] std::string in_color(Verdict v) const {
    const std::string text = word(v);
    if (v == Verdict::safe || v == Verdict::within_bounds) return ink_.good(text);
    return v == Verdict::violation ? ink_.bad(text) : ink_.warning(text);
  }
  [[nodiscard]] std::string place(const PlaceInSource& where) const { return shown(f_, where); }

  [[nodiscard]] static std::string bounds(const MethodCheck& m) {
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

  static std::string looked_at(const MethodCheck& m) {
    if (m.options.mode.empty()) return "not checked";
    if (is_built(m)) return "on built states";
    return fmt::format("{}; {}", bounds(m), counted_paths(m));
  }

  static std::string counted_paths(const MethodCheck& m) {
    if (m.verdict == Verdict::safe && m.complete == 0) return "nothing in it can fail";
    return counted(m.complete, "complete path");
  }

  void found(const FoundInvariants& of) {
    say("", "Class invariants of {}{}:", of.of,
        of.verdict == Verdict::safe ? "" : ", within bounds");
    for (const std::string& condition : of.conditions) say("  ", "invariant {}", condition);
    constexpr std::size_t kMargin = 10;
    std::string margin = ink_.faint(padded("  because", kMargin));
    if (style_.verbose)
      for (const std::string& reason : of.reasons)
        all_.push_back({reason, std::exchange(margin, std::string(kMargin, ' ')), kMargin});
    all_.emplace_back();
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
      say("", "{}  {}  {}", padded(m.entry, widest),
          m.vacuous ? ink_.warning(padded("vacuous", 12)) : padded_verdict(shown_verdict(m)),
          looked_at(m));
      details(m);
    }
  }

  /// With --keeps, a refusal is the caller's fault.
  [[nodiscard]] Verdict shown_verdict(const MethodCheck& m) const {
    const auto is_other_defect = [&](const Defect& d) {
      return d.entry == m.entry && d.is_of_law() && !is_guessed_law(d);
    };
    const bool only_refuses = m.extents && m.extents->invariant.kind != Extent::Kind::broken &&
                              m.extents->failures.kind != Extent::Kind::broken &&
                              std::ranges::none_of(f_.defects, is_other_defect);
    return only_refuses ? m.gate() : m.verdict;
  }

  void details(const MethodCheck& m) {
    const std::vector<std::string> reasons = new_reasons(m);
    const Verdict gate = m.gate();
    if (!m.uncovered.empty() && (gate == Verdict::within_bounds || gate == Verdict::inconclusive))
      item('-', m.uncovered);
    for (const std::string& reason : reasons) item('-', reason);
    if (m.states) states(*m.states, reasons);
    if (m.induction && !m.induction->why_not_any_size.empty() && gate != Verdict::violation &&
        gate != Verdict::safe && (m.options.keeps_invariants || style_.verbose))
      item('-', "not proved for every size: " + m.induction->why_not_any_size);
    if (m.induction && m.induction->is_any_size)
      proof_of_any_size(m, *m.induction);
    else if (m.induction)
      induction(*m.induction, shown_verdict(m));
    if (m.proof && m.verdict == Verdict::inconclusive && !(m.induction && m.induction->is_any_size))
      not_proved(*m.proof);
    if (const std::string text = covered_inputs(m); !text.empty()) item('+', text);
    if (m.contents) all_.append_range(lines_of(*m.contents));
    if (m.lists_unreached()) unreached(m.unreached);
  }

  void item(char sign, const std::string& text) { all_.push_back(signed_item(sign, text)); }

  void states(const StateSearch& search, const std::vector<std::string>& reasons) {
    if (!search.sentence.empty() && std::ranges::count(reasons, search.sentence) == 0)
      item(search.unmet ? '?' : '+', search.sentence);
    if (!wants_whole(style_)) return;
    if (search.covered && described_.insert(search.of).second) {
      item('+', search.covered->sentence);
      item('+', fmt::format("covered: {}", fmt::join(search.covered->members, ", ")));
      all_.append_range(next_steps(search, "heapsum scan"));
    }
    item('+', fmt::format("calls built {} of {} with up to {}", counted(search.states, "state"),
                          search.of, counted(search.nodes, "node")));
    if (!search.left_out.empty())
      item('?', fmt::format("the search of states left out {}", fmt::join(search.left_out, ", ")));
  }

  void not_proved(const Proof& proof) {
    constexpr std::size_t kFew = 3;
    if (style_.verbose && !proof.why_not.empty()) say("  ? ", "not proved: {}", proof.why_not);
    const std::size_t all = proof.open.size();
    const std::size_t listed = style_.verbose || all <= kFew + 1 ? all : kFew;
    for (std::size_t i = 0; i < listed; ++i)
      say("  ? ", "not proved: {} at {}", proof.open[i].what, place(proof.open[i].where));
    if (listed < all) say("  ? ", "not proved: {} more; -v lists them", all - listed);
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
    if (i.shows != Shows::nothing) say("  + ", "{}proved {}", subject, extent_of_proof(i));
    if (!style_.verbose) return;
    if (i.shows == Shows::nothing) say("  + ", "induction proves nothing: {}", i.why_not);
    for (const Induction::Loop& loop : i.loops) loop_proof(loop);
    for (const Induction::Recursion& r : i.recursions) {
      say("    ", "{} calls itself; {}", r.method,
          r.measure.empty() ? "no bound on the depth is known" : r.measure);
      invariants("", r.invariants);
    }
  }
  void proof_of_any_size(const MethodCheck& m, const Induction& i) {
    item('+', proved_for_any_size(m, i));
    if (!f_.grounds.is_java)
      for (const auto& [name, sentence] : i.trusted)
        item('+', fmt::format("trusted, as {}: {}", name, sentence));
    if (!style_.verbose) return;
    for (const Induction::Loop& loop : i.loops) {
      say("    ", "{}: {}", place(loop.where), loop.where.readable_text());
      summary("each time", loop.invariants);
    }
    for (const Induction::Recursion& r : i.recursions) {
      say("    ", "{} calls itself; {}", r.method, r.measure);
      summary("before", r.invariants);
      summary("after", r.afterwards);
    }
  }
  void summary(const char* label, const std::vector<std::string>& lemmas) {
    for (const std::string& lemma : lemmas)
      all_.push_back({lemma, "      " + padded(std::exchange(label, ""), 11)});
  }
  void loop_proof(const Induction::Loop& loop) {
    say("    ", "{}: {}", place(loop.where), loop.where.readable_text());
    invariants(loop.rounds == 0 ? "" : counted(loop.rounds, "iteration") + " assumed; ",
               loop.invariants);
  }
  void invariants(std::string text, const std::vector<std::string>& all) {
    text +=
        all.empty() ? "no invariant was found" : fmt::format("invariants {}", fmt::join(all, ", "));
    all_.push_back({std::move(text), "      ", 6});
  }
  [[nodiscard]] std::string padded_verdict(Verdict v) const {
    const std::string text = word(v);
    return in_color(v) + std::string(12 - std::min<std::size_t>(12, text.size()), ' ');
  }

  void each_property() {
    all_.emplace_back();
    for (const Property& p : f_.properties)
      say("", "{}  {}: {}  {}", padded(word(p.standing), 11), place(p.where), word(p.kind),
          p.where.readable_text());
  }

  void properties() {
    std::array<std::uint64_t, 4> counts{};
    for (const Property& p : f_.properties) ++counts[static_cast<std::size_t>(p.standing)];
    std::string line = ink_.bold(counted(f_.properties.size(), "property", "properties"));
    const char* separator = ": ";
    for (std::size_t i = 0; i < counts.size(); ++i) {
      if (counts[i] == 0) continue;
      line += fmt::format("{}{} {}", separator, grouped(counts[i]), word(static_cast<Standing>(i)));
      separator = ", ";
    }
    all_.append_range(Statements{{}, {std::move(line)}});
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
    say("", "{} an object as input; {} reached by calls",
        counted(asked, "defect needs", "defects need"), by_calls);
  }

  const CheckFindings& f_;
  const CheckStyle& style_;
  Ink ink_;
  Brevity brevity_;
  bool is_by_class_ = !wants_whole(style_) && f_.has_built_inputs;
  std::set<std::string> printed_reasons_, described_;
  Statements all_;
};

}  // namespace

Statements conclusion_of(const CheckFindings& findings, const CheckStyle& style, Brevity brevity) {
  return CheckConclusion(findings, style, brevity).statements();
}

}  // namespace heapsum::report
