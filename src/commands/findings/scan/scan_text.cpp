// SPDX-License-Identifier: Apache-2.0
// A scan for people:
//
//   shop/Price.java:3: bug: division by zero: total / n
//       Price.each(0, 0);
//
//   Methods with a complete path: 1 of 1 (100 %)
//   Methods run on inputs that calls build: 1 of 1 (100 %)
//   1 bug
#include <heapsum/findings/scan.hpp>

#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

namespace {

void write_finding(const ScanFinding& finding, const Defect& first_of_group,
                   const std::map<std::string, SourceFile>& sources, const Ink& ink,
                   std::ostream& out) {
  const Defect& d = finding.defect;
  const PlaceInSource& where = d.where;
  const std::string label = word(*d.label);
  fmt::print(out, "{}: {}: {}{}{}\n", ink.bold(shown(sources, where)),
             d.label == Label::bug ? ink.bad(label) : ink.warning(label),
             d.is_of_law() ? "" : title(d), where.text.empty() || d.is_of_law() ? "" : ": ",
             where.readable_text());
  for (const std::string& line : d.scenario.statements) fmt::print(out, "    {}\n", line);
  const auto note = [&](const char* name, const std::string& text) {
    if (!text.empty()) fmt::print(out, "  {}{}\n", ink.faint(padded(name, 8)), text);
  };
  if (d.scenario.statements.empty()) note("call", d.call);
  if (d.is_of_law())
    for (const std::string& values : d.values)
      note(&values == d.values.data() ? "values" : "meaning", values);
  if (finding.needs_particular_values) note("input", "needs particular values");
  if (d.thrown_at) note("thrown", "at " + shown(sources, *d.thrown_at));
  if (&d != &first_of_group)
    note("cause", "probably the same as at " + shown(sources, first_of_group.where));
  note("because", d.label_reason);
  if (d.label == Label::bug && !d.is_on_jvm)
    note("replay", "reproduced on the concrete machine only" +
                       (d.why_no_jvm.empty() ? "" : "; " + d.why_no_jvm));
  out << '\n';
}

/// The most convincing label comes first, and within it the most ordinary input.
std::vector<std::vector<const ScanFinding*>> listed_groups(const ScanFindings& f,
                                                           const ScanStyle& style) {
  std::vector<const ScanFinding*> listed;
  for (const ScanFinding& one : f.findings)
    if (!one.is_known && style.shown.contains(*one.defect.label)) listed.push_back(&one);
  std::ranges::stable_sort(listed, {}, [](const ScanFinding* one) {
    return std::tuple(*one->defect.label, one->needs_particular_values, one->input_rank);
  });
  std::vector<std::vector<const ScanFinding*>> groups;
  std::map<std::string, std::size_t> numbers;
  for (const ScanFinding* one : listed) {
    const auto [at, is_new] = numbers.emplace(one->group, groups.size());
    if (is_new) groups.emplace_back();
    groups[at->second].push_back(one);
  }
  return groups;
}

void write_gaps(const ScanFindings& f, std::ostream& out) {
  for (const ScannedMethod& m : f.methods)
    if (!m.is_called)
      fmt::print(out, "{}{}: {}{}{}\n", m.entry, m.descriptor,
                 m.is_complete ? "not called" : "no complete path", m.obstacle.empty() ? "" : ": ",
                 m.obstacle);
  for (const std::string& law : f.untested_laws) out << law << '\n';
  for (const ScannedStates& s : f.states)
    if (!s.open.empty()) fmt::print(out, "{}: the search of states is open: {}\n", s.of, s.open);
}

void write_states(const std::vector<ScannedStates>& all, std::ostream& out) {
  if (all.empty()) return;
  std::uint64_t states = 0, closed = 0;
  std::uint32_t nodes = ~0U;
  for (const ScannedStates& s : all) {
    states += s.states;
    if (!s.open.empty()) continue;
    ++closed;
    nodes = std::min(nodes, s.nodes);
  }
  fmt::print(out, "Built states searched: {}; {} of {} closed{} (see check --inputs built)\n",
             grouped(states), closed, counted(all.size(), "linked class", "linked classes"),
             closed == 0 ? "" : fmt::format(" up to {} nodes", nodes));
}

void write_coverage(const ScanFindings& f, std::ostream& out) {
  const auto count = [&](auto test) {
    return static_cast<std::uint64_t>(std::ranges::count_if(f.methods, test));
  };
  const auto share = [](std::uint64_t part, std::uint64_t all) {
    return fmt::format("{} of {} ({} %)", grouped(part), grouped(all),
                       100 * part / std::max<std::uint64_t>(all, 1));
  };
  const std::uint64_t all = f.methods.size();
  if (all > 0 || f.laws == 0) {
    fmt::print(out, "Methods with a complete path: {}",
               share(count(&ScannedMethod::is_complete), all));
    if (const std::uint64_t open = count(&ScannedMethod::is_public); open > 0 && open < all)
      fmt::print(
          out, "; public ones: {}",
          share(count([](const ScannedMethod& m) { return m.is_public && m.is_complete; }), open));
    fmt::print(out, "\nMethods run on inputs that calls build: {}\n",
               share(count(&ScannedMethod::is_called), all));
  }
  if (f.laws > 0)
    fmt::print(out, "Laws tested: {}\n", share(f.laws - f.untested_laws.size(), f.laws));
  write_states(f.states, out);
  if (!f.trouble.empty()) fmt::print(out, "Some calls were not tried: {}\n", f.trouble);
  if (!f.unread.empty())
    fmt::print(out, "Not scanned: {} of the target\n", counted(f.unread.size(), "part"));
  for (const std::string& cut : f.time_limits) out << "note: " << cut << '\n';
  if (f.stop.empty()) return;
  const std::uint64_t left = all - count(&ScannedMethod::is_tried);
  fmt::print(out, "{} ended the scan{}\n", f.stop,
             left == 0 ? "" : fmt::format(", before it came to {}", counted(left, "method")));
}

void write_hints(const std::vector<PossibleChecker>& all, const ScanStyle& style,
                 std::ostream& out) {
  constexpr std::size_t kMostHints = 3;
  const std::size_t shown = style.verbose ? all.size() : std::min(all.size(), kMostHints);
  for (const PossibleChecker& one : std::span(all).first(shown))
    fmt::print(out, "hint: if {} should always hold, run: heapsum check {} --keeps\n", one.entry,
               one.file);
  if (shown < all.size())
    fmt::print(out, "hint: -v lists {}\n", counted(all.size() - shown, "more such method"));
}

}  // namespace

std::size_t ScanFindings::count(Label label) const {
  return static_cast<std::size_t>(std::ranges::count_if(
      findings, [&](const ScanFinding& f) { return !f.is_known && f.defect.label == label; }));
}

void write_text(const ScanFindings& f, const ScanStyle& style, std::ostream& out) {
  const Ink ink(style.color);
  for (const auto& group : listed_groups(f, style))
    for (const ScanFinding* one : group)
      write_finding(*one, group.front()->defect, f.sources, ink, out);
  if (style.verbose) write_gaps(f, out);
  write_coverage(f, out);
  write_hints(f.possible_checkers, style, out);
  std::vector<std::string> others;
  for (const Label label : {Label::rejected_argument, Label::null_argument, Label::unreached_state})
    if (f.count(label) > 0) others.push_back(counted(f.count(label), word(label)));
  const auto known = std::ranges::count_if(f.findings, &ScanFinding::is_known);
  if (known > 0) others.push_back(fmt::format("{} in the baseline", known));
  if (f.suppressed > 0) others.push_back(fmt::format("{} suppressed", f.suppressed));
  if (f.unconfirmed > 0) others.push_back(fmt::format("{} not reproduced", f.unconfirmed));
  if (!others.empty()) fmt::print(out, "Other failures: {}\n", fmt::join(others, ", "));
  const std::size_t laws = f.count(Label::broken_law);
  if (laws > 0) fmt::print(out, "{}\n", ink.warning(counted(laws, "broken law")));
  const bool has_only_laws = style.shown == std::set{Label::broken_law};
  const std::size_t bugs = f.count(Label::bug);
  const bool says_more = bugs > 0 || f.has_jvm_failed || f.has_ended_abruptly;
  if (laws > 0 && (has_only_laws || !says_more)) return;
  const std::string kind =
      std::string(known > 0 ? "new " : "") + (has_only_laws ? "broken law" : "bug");
  std::string none = "no " + kind + " found";
  if (f.has_jvm_failed) none = "inconclusive: a JVM could not run";
  if (f.has_ended_abruptly) none = "inconclusive: the scan did not finish";
  fmt::print(out, "{}\n", bugs == 0 ? none : ink.bad(counted(bugs, kind)));
}

}  // namespace heapsum::report
