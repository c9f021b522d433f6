// SPDX-License-Identifier: Apache-2.0
// The findings of equiv for programs: JSON by docs/equiv.schema.json, and SARIF 2.1.0.
#include <heapsum/report/equivalence.hpp>

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "equivalence_words.hpp"
#include "grounds/grounds.hpp"
#include "json/json_parts.hpp"

namespace heapsum::report {

namespace {

using Json = nlohmann::json;

Json json_of_end(const VersionEnd& end) {
  return {{"outcome", end.outcome}, {"value", end.value}, {"heap", part(end.heap)}};
}

Json json_of_method(const MethodEquivalence& m) {
  Json differences = Json::array();
  for (const VersionDifference& d : m.differences)
    differences.push_back({{"call", d.call},
                           {"condition", d.condition},
                           {"place", d.place},
                           {"input", part(d.input)},
                           {"heap", part(d.start)},
                           {"old", json_of_end(d.before)},
                           {"new", json_of_end(d.after)},
                           {"likely_fix", d.is_likely_fix},
                           {"replayed_on", d.replayed_on}});
  Json result = {{"entry", m.entry},
                 {"verdict", word(m.verdict)},
                 {"reasons", m.reasons},
                 {"pairs", m.pairs},
                 {"differences", std::move(differences)}};
  if (!m.where.file.empty()) result["where"] = {{"file", m.where.file}, {"line", m.where.line}};
  if (!m.options.mode.empty()) result["options"] = to_json(m.options);
  return result;
}

/// Braces would be placeholders [SARIF 3.11.5].
Json sarif_text(const std::string& text) {
  std::string doubled;
  for (const char c : text) doubled.append(c == '{' || c == '}' ? 2 : 1, c);
  return {{"text", doubled}};
}

Json sarif_location(const PlaceInSource& where) {
  std::string uri = where.file.starts_with('/') ? "file://" : "";
  for (const char c : where.file) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_plain =
        std::isalnum(byte) != 0 || std::string_view("-._~/").find(c) != std::string_view::npos;
    uri += is_plain ? std::string(1, c) : fmt::format("%{:02X}", byte);
  }
  return {{"physicalLocation",
           {{"artifactLocation", {{"uri", uri}}},
            {"region", {{"startLine", std::max(where.line, 1U)}}}}}};
}

Json sarif_result(const MethodEquivalence& m, const VersionDifference& d) {
  const char* rule = d.is_likely_fix ? "likely-fix" : "difference";
  Json result = {
      {"ruleId", rule},
      {"level", d.is_likely_fix ? "warning" : "error"},
      {"message", sarif_text(fmt::format("{} behaves differently. {}. Call: {}. When: {}.", m.entry,
                                         headline(d), d.call, condition_text(d)))},
      {"partialFingerprints", {{"difference/v1", fmt::format("{} {}", rule, m.entry)}}}};
  if (!m.where.file.empty()) result["locations"] = Json::array({sarif_location(m.where)});
  return result;
}

}  // namespace

void write_json(const EquivFindings& findings, std::ostream& out) {
  Json all = {{"schema_version", 1},
              {"tool", {{"name", "heapsum"}, {"version", findings.tool_version}}},
              {"solver", findings.solver_version},
              {"old", findings.before},
              {"new", findings.after},
              {"verdict", word(findings.verdict)},
              {"methods", Json::array()},
              {"added", findings.added},
              {"removed", findings.removed},
              {"notes", findings.notes},
              {"assumptions", to_json(findings.grounds)},
              {"tests", Json::array()},
              {"seconds", findings.seconds}};
  for (const MethodEquivalence& m : findings.methods) all["methods"].push_back(json_of_method(m));
  for (const DifferenceTests& test : findings.tests)
    all["tests"].push_back({{"file", test.file}, {"remark", test.remark}});
  out << text_of(all, 2) << '\n';
}

void write_sarif(const EquivFindings& findings, std::ostream& out) {
  Json results = Json::array(), notes = Json::array();
  for (const MethodEquivalence& m : findings.methods) {
    for (const VersionDifference& d : m.differences) results.push_back(sarif_result(m, d));
    for (const std::string& reason : m.reasons)
      notes.push_back({{"level", m.verdict == EquivVerdict::inconclusive ? "warning" : "note"},
                       {"message", sarif_text(m.entry + ": " + reason)}});
  }
  const Json rules = Json::array(
      {{{"id", "difference"}, {"shortDescription", sarif_text("The versions behave differently")}},
       {{"id", "likely-fix"}, {"shortDescription", sarif_text("Only the old version fails")}}});
  const Json invocation = {{"executionSuccessful", true},
                           {"toolExecutionNotifications", std::move(notes)}};
  const Json run = {
      {"tool",
       {{"driver", {{"name", "heapsum"}, {"version", findings.tool_version}, {"rules", rules}}}}},
      {"results", std::move(results)},
      {"properties", {{"assumptions", to_json(findings.grounds)}}},
      {"invocations", Json::array({invocation})}};
  const Json log = {{"$schema",
                     "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/"
                     "sarif-schema-2.1.0.json"},
                    {"version", "2.1.0"},
                    {"runs", Json::array({run})}};
  out << text_of(log, 2) << '\n';
}

}  // namespace heapsum::report
