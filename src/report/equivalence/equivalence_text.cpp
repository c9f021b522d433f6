// SPDX-License-Identifier: Apache-2.0
// The findings of equiv for people, and the same texts as JUnit XML.
#include <heapsum/report/equivalence.hpp>

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include "ci/junit_suite.hpp"
#include "equivalence_words.hpp"
#include "grounds/grounds.hpp"
#include "text/text_layout.hpp"

namespace heapsum::report {

namespace {

void write_labelled(std::string_view label, const std::string& text, std::ostream& out) {
  constexpr std::size_t kLabelWidth = 8;
  // Wrapping would turn the spaces of a string into one.
  const bool is_kept_whole = text.find("  ") != std::string::npos;
  for (const std::string& line :
       is_kept_whole ? std::vector{text} : wrapped(text, kLineWidth - kLabelWidth - 2)) {
    fmt::print(out, "  {}{}\n", padded(label, kLabelWidth), line);
    label = "";
  }
}

void write_sentence(std::string_view first, const std::string& text, std::ostream& out) {
  const std::string rest(first.size(), ' ');
  for (const std::string& line : filled(text, kLineWidth - first.size())) {
    out << first << line << '\n';
    first = rest;
  }
}

std::string in_ink(const Ink& ink, EquivVerdict verdict, const std::string& text) {
  if (verdict == EquivVerdict::different) return ink.bad(text);
  return verdict == EquivVerdict::inconclusive ? ink.warning(text) : ink.good(text);
}

void write_methods(const EquivFindings& f, const Ink& ink, std::ostream& out) {
  std::size_t names = 0, verdicts = 0;
  for (const MethodEquivalence& m : f.methods) {
    names = std::max(names, columns(m.entry));
    verdicts = std::max(verdicts, columns(word(m.verdict)));
  }
  for (const MethodEquivalence& m : f.methods) {
    fmt::print(out, "{}  {}  {}\n", padded(m.entry, names),
               in_ink(ink, m.verdict, padded(word(m.verdict), verdicts)),
               ink.faint(explored_text(m)));
    for (const std::string& reason : m.reasons) write_sentence("  - ", reason, out);
  }
  if (f.methods.empty()) out << "No method that both versions have has changed.\n";
}

}  // namespace

const char* word(EquivVerdict verdict) {
  switch (verdict) {
    case EquivVerdict::equivalent: return "equivalent";
    case EquivVerdict::within_bounds: return "equivalent within bounds";
    case EquivVerdict::inconclusive: return "inconclusive";
    case EquivVerdict::different: return "different";
  }
  return "?";
}

std::string headline(const VersionDifference& difference) {
  return fmt::format("{}: {} → {}", difference.place, difference.before.value,
                     difference.after.value);
}

std::string condition_text(const VersionDifference& difference) {
  return difference.condition.empty() ? "always"
                                      : fmt::format("{}", fmt::join(difference.condition, " ∧ "));
}

std::string explored_text(const MethodEquivalence& method) {
  const Options& o = method.options;
  if (method.proof == EquivProof::lockstep) return "both versions perform the same operations";
  if (method.proof == EquivProof::callees) return "its changed callees are equivalent";
  if (o.mode.empty() && !method.differences.empty()) return "run on a JVM";
  if (o.mode.empty()) return method.reasons.empty() ? "it reaches no changed code" : "not compared";
  std::vector<std::string> bounds;
  if (o.k) bounds.push_back(fmt::format("k {}", *o.k));
  if (o.unwind) bounds.push_back(fmt::format("unwind {}", *o.unwind));
  if (o.max_array_length) bounds.push_back(fmt::format("arrays to {}", *o.max_array_length));
  if (o.max_string_length) bounds.push_back(fmt::format("strings to {}", *o.max_string_length));
  for (const auto& [name, count] : o.scope)
    bounds.push_back(fmt::format("at most {} {}", count, name));
  std::ranges::copy(assumptions(o), std::back_inserter(bounds));
  return fmt::format("{}; {} of paths", fmt::join(bounds, ", "), counted(method.pairs, "pair"));
}

std::vector<std::string> remarks_on(const EquivFindings& findings) {
  std::vector<std::string> all = findings.notes;
  if (!findings.added.empty())
    all.push_back(fmt::format("Added: {}", fmt::join(findings.added, ", ")));
  if (!findings.removed.empty())
    all.push_back(fmt::format("Removed: {}", fmt::join(findings.removed, ", ")));
  return all;
}

bool VersionDifference::sets_fields() const {
  const java::Heap& heap = scenario.input;
  return std::ranges::any_of(heap.objects, [&](const java::Object& o) {
    const bool has_statics = heap.statics && &o == &heap.objects[*heap.statics];
    const auto state =
        has_statics ? java::JavaField::Role::initial_value : java::JavaField::Role::declared;
    return std::holds_alternative<java::Plain>(o.content) &&
           std::ranges::any_of(o.fields,
                               [&](const java::Field& f) { return f.member.role == state; });
  });
}

void write_text(const VersionDifference& difference, const EquivStyle& style, std::ostream& out) {
  constexpr std::size_t kLongestCondition = 270;
  const std::string condition = condition_text(difference);
  const std::vector<std::string>& calls = difference.scenario.statements;
  for (const std::string& call : calls)
    write_labelled(&call == calls.data() ? "calls" : "", call + (&call == &calls.back() ? "" : ";"),
                   out);
  if (calls.empty()) {
    write_labelled("call", difference.call, out);
    write_labelled("when",
                   style.verbose || columns(condition) <= kLongestCondition
                       ? condition
                       : counted(difference.condition.size(), "condition") + " (-v shows them)",
                   out);
  }
  write_labelled("old", difference.before.outcome, out);
  write_labelled("new", difference.after.outcome, out);
  write_labelled("replay", "on " + difference.replayed_on, out);
  if (difference.sets_fields())
    write_labelled("input", "sets fields directly; no calls were found that build it", out);
}

void write_text(const EquivFindings& findings, const EquivStyle& style, std::ostream& out) {
  const Ink ink(style.color);
  for (const MethodEquivalence& m : findings.methods)
    for (const VersionDifference& d : m.differences) {
      fmt::print(out, "{}: {}: {}\n", ink.bold(m.where.file.empty() ? m.entry : shown(m.where)),
                 d.is_likely_fix ? ink.warning("likely fix") : ink.bad("difference"), headline(d));
      write_text(d, style, out);
      out << '\n';
    }
  if (style.verbose) write_proved(findings.grounds, out);
  write_methods(findings, ink, out);
  std::vector<std::string> remarks = remarks_on(findings);
  for (const DifferenceTests& test : findings.tests)
    remarks.push_back(test.file + ": " + test.remark);
  if (!remarks.empty()) out << '\n';
  for (const std::string& remark : remarks) write_sentence("", remark, out);
  const auto is_claim = [](EquivVerdict verdict) { return verdict <= EquivVerdict::within_bounds; };
  const bool claims = is_claim(findings.verdict) ||
                      std::ranges::any_of(findings.methods, is_claim, &MethodEquivalence::verdict);
  if (claims && !findings.grounds.trusted.empty()) {
    out << "\nThe proofs trust these facts:\n";
    for (const TrustedFact& fact : findings.grounds.trusted)
      write_sentence("  ", fact.name + ": " + fact.sentence, out);
  }
  fmt::print(out, "\n{}\n", ink.bold(in_ink(ink, findings.verdict, word(findings.verdict))));
}

void write_junit_xml(const EquivFindings& findings, std::ostream& out) {
  JUnitSuite suite{JUnitSuite::Of::methods,
                   fmt::format("heapsum equiv {} {}", findings.before, findings.after),
                   findings.after, findings.seconds};
  for (const MethodEquivalence& m : findings.methods) {
    std::ostringstream text;
    for (const VersionDifference& d : m.differences)
      write_text(d, {.verbose = true}, text << headline(d) << '\n');
    for (const std::string& reason : m.reasons) text << reason << '\n';
    JUnitCase one{m.entry};
    if (m.verdict == EquivVerdict::different)
      one = {m.entry, JUnitCase::Status::failure, "difference", headline(m.differences.back())};
    else if (m.verdict == EquivVerdict::inconclusive)
      one = {m.entry, JUnitCase::Status::error, "inconclusive", "inconclusive"};
    one.text = text.str();
    suite.cases.push_back(std::move(one));
  }
  write_junit_xml(suite, out);
}

}  // namespace heapsum::report
