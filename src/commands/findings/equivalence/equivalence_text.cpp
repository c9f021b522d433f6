// SPDX-License-Identifier: Apache-2.0
// The findings of equiv for people, and the same texts as JUnit XML.
#include <heapsum/findings/equivalence.hpp>

#include <algorithm>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>
#include "ci/junit_suite.hpp"
#include "equivalence_words.hpp"
#include "grounds/grounds.hpp"
#include "text/built_text.hpp"

namespace heapsum::report {

namespace {

void write_labelled(std::string_view label, const std::string& text, std::ostream& out) {
  constexpr std::size_t kLabelWidth = 8;
  // Wrapping would turn the spaces of a string into one, and split a statement that people copy.
  const bool is_statement = (label.empty() || label == "calls") && !text.contains("; ");
  const bool is_kept_whole = is_statement || text.contains("  ");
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

/// first_calls: only one difference for each edit has its calls. least: the others, the reasons and most rows are only counted.
enum class Detail : std::uint8_t { all, first_calls, least };

/// Calls come first. The differences of a method that need a forged object share one line.
void write_differences(const EquivFindings& f, const EquivStyle& style, Detail detail,
                       std::ostream& out) {
  const Ink ink(style.color);
  std::vector<std::pair<const MethodEquivalence*, const VersionDifference*>> all;
  for (const MethodEquivalence& m : f.methods)
    for (const VersionDifference& d : m.differences) all.emplace_back(&m, &d);
  std::ranges::stable_sort(all, {}, [&](const auto& one) {
    const VersionDifference& d = *one.second;
    return std::tuple(d.sets_fields(), d.scenario.statements.empty(),
                      detail == Detail::all ? 0 : d.call.size());
  });
  std::set<const MethodEquivalence*> brief;
  std::size_t printed = 0;
  bool has_forged = false;
  for (const auto& [m, d] : all) {
    const bool is_first = detail == Detail::all || printed++ < std::max<std::size_t>(f.edits, 1);
    const bool is_whole = style.verbose || (is_first && !d->sets_fields());
    if (!is_whole && (!brief.insert(m).second || (detail == Detail::least && !is_first))) continue;
    fmt::print(out, "{}: {}: {}", ink.bold(m->where.file.empty() ? m->entry : shown(m->where)),
               d->is_likely_fix ? ink.warning("likely fix") : ink.bad("difference"), headline(*d));
    if (is_whole)
      write_text(*d, style, out << '\n');
    else if (d->sets_fields())
      out << ", on forged fields in " << (columns(d->call) <= kLineWidth ? d->call : m->entry);
    else
      out << ", in " << m->entry;
    has_forged |= d->sets_fields();
    out << '\n';
  }
  if (!brief.empty())
    fmt::print(out, "-v shows each difference in full{}.\n\n",
               has_forged ? "; no calls were found that build the forged fields" : "");
}

/// The most frequent reasons come first.
void write_usual_reasons(const EquivFindings& f, std::ostream& out) {
  constexpr std::size_t kMostReasons = 4;
  std::map<std::string, std::size_t> counts;
  for (const MethodEquivalence& m : f.methods)
    for (const std::string& reason : m.reasons)
      if (m.verdict == EquivVerdict::inconclusive) ++counts[reason];
  std::vector<std::pair<std::string, std::size_t>> all(counts.begin(), counts.end());
  std::ranges::stable_sort(all, std::greater(), &std::pair<std::string, std::size_t>::second);
  all.resize(std::min(all.size(), kMostReasons));
  for (const auto& [reason, count] : all)
    write_sentence("  - ", fmt::format("{}: {}", counted(count, "method"), reason), out);
}

/// Keeps the few worst rows. Only an inconclusive verdict needs reasons.
void write_worst_methods(const EquivFindings& f, const Ink& ink, std::ostream& out) {
  constexpr std::size_t kRowsOfEdit = 6;
  std::vector<const MethodEquivalence*> rows;
  rows.reserve(f.methods.size());
  for (const MethodEquivalence& m : f.methods) rows.push_back(&m);
  std::ranges::stable_sort(rows, std::greater(), &MethodEquivalence::verdict);
  std::map<EquivVerdict, std::size_t, std::greater<>> rest;
  for (std::size_t n = 0; n < rows.size(); ++n)
    if (n < kRowsOfEdit * std::max<std::size_t>(f.edits, 1))
      fmt::print(out, "{}  {}\n", rows[n]->entry,
                 in_ink(ink, rows[n]->verdict, word(rows[n]->verdict)));
    else
      ++rest[rows[n]->verdict];
  if (f.verdict == EquivVerdict::inconclusive) write_usual_reasons(f, out);
  for (const auto& [verdict, count] : rest) fmt::print(out, "{} more {}; ", count, word(verdict));
  out << "-v lists each method with its reasons.\n";
}

constexpr std::size_t kMostRowsAlike = 3;

bool is_uncompared(const MethodEquivalence& m) {
  return m.verdict == EquivVerdict::inconclusive && m.options.mode.empty() && !m.states &&
         m.differences.empty();
}

/// Returns the names of the methods that were not compared, by each list of reasons that many of them share.
std::map<std::vector<std::string>, std::vector<std::string>> uncompared_alike(
    const EquivFindings& f) {
  std::map<std::vector<std::string>, std::vector<std::string>> all;
  for (const MethodEquivalence& m : f.methods)
    if (is_uncompared(m)) all[m.reasons].push_back(m.entry);
  std::erase_if(all, [](const auto& group) { return group.second.size() <= kMostRowsAlike; });
  return all;
}

void write_methods(const EquivFindings& f, const EquivStyle& style, std::ostream& out) {
  const Ink ink(style.color);
  auto groups = uncompared_alike(f);
  if (style.verbose) groups.clear();
  const auto is_grouped = [&](const MethodEquivalence& m) {
    return is_uncompared(m) && groups.contains(m.reasons);
  };
  std::size_t names = 0, verdicts = 0;
  for (const MethodEquivalence& m : f.methods) {
    if (is_grouped(m)) continue;
    names = std::max(names, columns(m.entry));
    verdicts = std::max(verdicts, columns(word(m.verdict)));
  }
  for (const MethodEquivalence& m : f.methods) {
    if (is_grouped(m)) continue;
    fmt::print(out, "{}  {}  {}\n", padded(m.entry, names),
               in_ink(ink, m.verdict, padded(word(m.verdict), verdicts)),
               ink.faint(explored_text(m)));
    if (m.states && !m.states->sentence.empty()) write_sentence("  + ", m.states->sentence, out);
    if (m.states && m.states->covered) write_sentence("  + ", m.states->covered->sentence, out);
    if (m.states && m.states->covered && style.verbose)
      write_sentence("  + ",
                     fmt::format("covered: {}", fmt::join(m.states->covered->members, ", ")), out);
    for (const std::string& reason : m.reasons) write_sentence("  - ", reason, out);
    if (m.states) write_statements(next_steps(*m.states, "heapsum equiv without it"), out);
  }
  for (const auto& [reasons, entries] : groups) {
    write_sentence("",
                   fmt::format("{} and {} other methods were not compared; -v lists them.",
                               entries[0], entries.size() - 1),
                   out);
    for (const std::string& reason : reasons) write_sentence("  - ", reason, out);
  }
  if (f.methods.empty()) out << "No method that both versions have has changed.\n";
}

void write_trust(const EquivFindings& f, Detail detail, std::ostream& out) {
  const auto is_claim = [](EquivVerdict verdict) { return verdict <= EquivVerdict::within_bounds; };
  const bool claims =
      is_claim(f.verdict) || std::ranges::any_of(f.methods, [&](const MethodEquivalence& m) {
        return is_claim(m.verdict) || (m.states && m.states->covered);
      });
  if (!claims || f.grounds.trusted.empty()) return;
  out << "\nThe proofs trust these facts:" << (detail == Detail::least ? "" : "\n");
  for (const TrustedFact& fact : f.grounds.trusted)
    if (detail == Detail::least)
      out << ' ' << fact.name << (&fact == &*f.grounds.trusted.rbegin() ? "\n" : ",");
    else
      write_sentence("  ", fact.name + ": " + fact.sentence, out);
}

std::string report_text(const EquivFindings& f, const EquivStyle& style, Detail detail) {
  const Ink ink(style.color);
  std::ostringstream out;
  if (!f.warning.empty()) write_sentence("", f.warning, out);
  if (!f.warning.empty()) out << '\n';
  write_differences(f, style, detail, out);
  if (style.verbose) write_statements(proved_facts(f.grounds), out);
  const bool has_classes = std::ranges::any_of(
      f.methods, [](const MethodEquivalence& m) { return m.states.has_value(); });
  if (detail == Detail::least && !has_classes)
    write_worst_methods(f, ink, out);
  else
    write_methods(f, style, out);
  std::vector<std::string> remarks = remarks_on(f);
  std::erase(remarks, f.warning);
  for (const DifferenceTests& test : f.tests) remarks.push_back(test.file + ": " + test.remark);
  if (!remarks.empty()) out << '\n';
  for (const std::string& remark : remarks) write_sentence("", remark, out);
  write_trust(f, detail, out);
  if (has_classes && f.verdict != EquivVerdict::different)
    write_statements(
        {unchecked(f.grounds, {"exception messages", "causes", "logs"}, style.verbose)}, out);
  if (f.suits_built_inputs)
    out << "\nhint: --inputs built compares only the objects that public calls build\n";
  fmt::print(out, "\n{}\n", ink.bold(in_ink(ink, f.verdict, word(f.verdict))));
  return std::move(out).str();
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
  if (method.states) return counted(method.states->states, "built state");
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

std::vector<std::string> notes_of(const EquivFindings& findings) {
  std::vector<std::string> all = findings.notes;
  if (!findings.warning.empty()) all.insert(all.begin(), findings.warning);
  return all;
}

std::vector<std::string> remarks_on(const EquivFindings& findings) {
  std::vector<std::string> all = notes_of(findings);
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
  constexpr std::size_t kMostLines = 16;
  const std::size_t together = 1 + calls.size() / (kMostLines + 1);
  for (std::size_t n = 0; n < calls.size(); n += together)
    write_labelled(
        n == 0 ? "calls" : "",
        fmt::format(
            "{}{}",
            fmt::join(std::span(calls).subspan(n, std::min(together, calls.size() - n)), "; "),
            n + together < calls.size() ? ";" : ""),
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
  constexpr std::size_t kLinesOfEdit = 40;
  const bool may_shorten =
      !style.verbose && findings.grounds.is_java && findings.verdict >= EquivVerdict::inconclusive;
  std::string text;
  for (const Detail detail : {Detail::all, Detail::first_calls, Detail::least}) {
    text = report_text(findings, style, detail);
    if (!may_shorten ||
        std::cmp_less_equal(std::ranges::count(text, '\n'),
                            kLinesOfEdit * std::max<std::size_t>(findings.edits, 1)))
      break;
  }
  out << text;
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
