// SPDX-License-Identifier: Apache-2.0
// A scan for programs: its JSON and SARIF reports, and its baseline.
#include <heapsum/findings/scan.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/base/text_file.hpp>

#include <heapsum/report/json/json_parts.hpp>
#include "json/defect_json.hpp"

namespace heapsum::report {

namespace {

constexpr int kBaselineVersion = 1;

bool is_reported(const ScanFinding& one, const ScanStyle& style) {
  return !one.is_known && style.shown.contains(*one.defect.label);
}

nlohmann::json method_json(const ScannedMethod& m) {
  nlohmann::json all = {{"entry", m.entry},      {"descriptor", m.descriptor},
                        {"public", m.is_public}, {"tried", m.is_tried},
                        {"called", m.is_called}, {"complete", m.is_complete}};
  if (!m.is_called && !m.obstacle.empty()) all["because"] = m.obstacle;
  return all;
}

Failure<std::string> bad_baseline(const std::string& file, const std::string& problem) {
  return {fmt::format("{}: error: {}\n  hint: --write-baseline FILE writes a baseline\n", file,
                      problem)};
}

}  // namespace

void write_json(const ScanFindings& f, const ScanStyle& style, std::ostream& out) {
  using nlohmann::json;
  json all = {
      {"schema_version", 1},        {"tool", {{"name", "heapsum"}, {"version", f.tool_version}}},
      {"solver", f.solver_version}, {"file", f.file},
      {"findings", json::array()},  {"methods", json::array()},
      {"seconds", f.seconds}};
  all["counts"] = {{"bug", f.count(Label::bug)},
                   {"broken_law", f.count(Label::broken_law)},
                   {"rejected_argument", f.count(Label::rejected_argument)},
                   {"null_argument", f.count(Label::null_argument)},
                   {"unreached_state", f.count(Label::unreached_state)},
                   {"known", std::ranges::count_if(f.findings, &ScanFinding::is_known)},
                   {"suppressed", f.suppressed},
                   {"unconfirmed", f.unconfirmed}};
  all["laws"] = {{"all", f.laws}, {"untested", f.untested_laws}};
  for (const ScannedStates& s : f.states) {
    auto& row = all["state_searches"].emplace_back();
    row = {{"class", s.of}, {"nodes", s.nodes}, {"states", s.states}, {"trusted", s.trusted}};
    if (!s.open.empty()) row["open"] = s.open;
  }
  for (const PossibleChecker& one : f.possible_checkers)
    all["possible_checkers"].push_back(one.entry);
  if (!f.stop.empty()) all["stopped_by"] = f.stop;
  if (!f.trouble.empty()) all["trouble"] = f.trouble;
  if (!f.time_limits.empty()) all["time_limits"] = f.time_limits;
  for (const auto& [part, why] : f.unread)
    all["not_scanned"].push_back({{"entry", part}, {"because", why}});
  for (const ScanFinding& one : f.findings)
    if (is_reported(one, style))
      all["findings"]
          .emplace_back(to_json(one.defect))
          .update({{"group", one.group}, {"particular_values", one.needs_particular_values}});
  for (const ScannedMethod& m : f.methods) all["methods"].push_back(method_json(m));
  out << text_of(all, 2) << '\n';
}

void write_sarif(const ScanFindings& f, const ScanStyle& style, std::ostream& out) {
  CheckFindings as_check;
  as_check.tool_version = f.tool_version;
  as_check.file = f.file;
  as_check.sources = f.sources;
  for (const ScanFinding& one : f.findings)
    if (is_reported(one, style))
      as_check.defects.emplace_back(one.defect).is_warning = one.defect.label != Label::bug;
  const auto add_gap = [&](const std::string& entry, const std::string& why) {
    MethodCheck& gap = as_check.methods.emplace_back();
    gap.entry = entry;
    gap.verdict = Verdict::inconclusive;
    gap.reasons = {why};
  };
  for (const ScannedMethod& m : f.methods)
    if (!m.is_complete)
      add_gap(m.entry,
              m.is_tried || f.stop.empty() ? "no complete path" : f.stop + " left no time for it");
  for (const auto& [part, why] : f.unread) add_gap(part, why);
  if (!f.trouble.empty()) add_gap(f.file, f.trouble);
  write_sarif(as_check, out);
}

/// It has no line numbers, so that it changes only with the findings.
void write_baseline(const ScanFindings& f, const ScanStyle& style, std::ostream& out) {
  nlohmann::json findings = nlohmann::json::object();
  for (const ScanFinding& one : f.findings)
    if (const Defect& d = one.defect; one.is_known || style.shown.contains(*d.label))
      findings[d.fingerprint] =
          fmt::format("{}: {}: {}: {}", d.where.file, word(*d.label), title(d), d.where.text);
  out << text_of({{"heapsum_baseline", kBaselineVersion}, {"findings", findings}}, 2) << '\n';
}

Result<std::set<std::string>, std::string> read_baseline(const std::string& file) {
  const auto text = read_text_file(file, TextKind::json, "");
  if (!text) return Failure{text.error()};
  nlohmann::json all;
  try {
    all = nlohmann::json::parse(text.value());
  } catch (const nlohmann::json::parse_error& wrong) {
    const std::string_view before = std::string_view(text.value()).substr(0, wrong.byte - 1);
    return bad_baseline(fmt::format("{}:{}", file, std::ranges::count(before, '\n') + 1),
                        "this is not valid JSON");
  } catch (const nlohmann::json::exception&) {
    return bad_baseline(file, "this is not valid JSON");
  }
  if (!all.contains("heapsum_baseline") || !all["heapsum_baseline"].is_number())
    return bad_baseline(file, "this is not a baseline of heapsum");
  if (all["heapsum_baseline"] != kBaselineVersion)
    return bad_baseline(
        file, fmt::format("the baseline has version {}, and this heapsum reads version {}",
                          all["heapsum_baseline"].dump(), kBaselineVersion));
  if (!all["findings"].is_object()) return bad_baseline(file, "\"findings\" is not an object");
  std::set<std::string> fingerprints;
  for (const auto& item : all["findings"].items()) fingerprints.insert(item.key());
  return fingerprints;
}

}  // namespace heapsum::report
