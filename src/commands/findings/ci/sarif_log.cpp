// SPDX-License-Identifier: Apache-2.0
#include "sarif_log.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/report/cut_short.hpp>

#include <heapsum/report/json/json_parts.hpp>
#include "grounds/grounds.hpp"

namespace heapsum::report {

namespace {

using Json = nlohmann::json;

/// A reference to the file as RFC 3986 has it: bytes that a path may not have there are %XX.
std::string uri(const std::string& file) {
  constexpr std::string_view kKept =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~/";
  std::string text;
  for (const char c : file)
    text +=
        kKept.contains(c) ? std::string{c} : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  return file.starts_with('/') ? "file://" + text : text;
}

/// Braces in a message would be placeholders [SARIF 3.11.5].
Json message(std::string_view text) {
  std::string doubled;
  for (const char c : text) doubled.append(c == '{' || c == '}' ? 2 : 1, c);
  return {{"text", doubled}};
}

Json sarif_location(const SarifLog::Location& at) {
  Json region = {{"startLine", std::max(at.line, 1U)}};
  if (at.column > 0) region["startColumn"] = at.column;
  return {
      {"physicalLocation", {{"artifactLocation", {{"uri", uri(at.path)}}}, {"region", region}}}};
}

/// GitHub shows 1000 steps of a flow, and refuses a file that has one of over 10 000.
std::vector<SarifLog::Step> without_middle(std::vector<SarifLog::Step> flow) {
  constexpr std::ptrdiff_t kMostSteps = 1000, kAtEachEnd = 100;
  if (std::ssize(flow) <= kMostSteps) return flow;
  flow[kAtEachEnd].message =
      fmt::format("{} steps are left out", std::ssize(flow) - 2 * kAtEachEnd);
  flow.erase(flow.begin() + kAtEachEnd + 1, flow.end() - kAtEachEnd);
  return flow;
}

Json sarif_flows(const std::vector<SarifLog::Step>& flow) {
  Json steps = Json::array();
  for (const SarifLog::Step& step : flow) {
    Json at = sarif_location(step.at);
    at["message"] = message(step.message);
    steps.push_back({{"location", std::move(at)}});
  }
  return Json::array({{{"threadFlows", Json::array({{{"locations", steps}}})}}});
}

Json sarif_result(const SarifLog::Finding& one) {
  Json all = {{"ruleId", one.rule},
              {"level", one.level},
              {"message", message(one.message)},
              {"partialFingerprints", one.fingerprints}};
  if (!one.kind.empty()) all["kind"] = one.kind;
  if (one.at) all["locations"] = Json::array({sarif_location(*one.at)});
  if (!one.flow.empty()) all["codeFlows"] = sarif_flows(without_middle(one.flow));
  if (!one.label.empty()) all["properties"] = {{"label", one.label}};
  return all;
}

}  // namespace

void write_sarif(const SarifLog& log, std::ostream& out) {
  Json rules = Json::array(), results = Json::array(), notes = Json::array();
  for (const SarifLog::Rule& rule : log.rules)
    rules.push_back({{"id", rule.id}, {"shortDescription", message(rule.description)}});
  for (const SarifLog::Finding& one : log.results) results.push_back(sarif_result(one));
  for (const SarifLog::Note& note : log.notes)
    notes.push_back({{"level", note.is_warning ? "warning" : "note"},
                     {"message", message(note.entry + ": " + note.reason)}});
  const Json driver = {{"name", "heapsum"}, {"version", log.tool_version}, {"rules", rules}};
  const Json invocation = {{"executionSuccessful", !is_cut_short(out)},
                           {"toolExecutionNotifications", notes}};
  Json run = {{"tool", {{"driver", driver}}},
              {"results", std::move(results)},
              {"properties", {{"assumptions", to_json(log.grounds)}}},
              {"invocations", Json::array({invocation})}};
  if (log.has_columns) run["columnKind"] = "unicodeCodePoints";
  const Json all = {{"$schema",
                     "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/"
                     "sarif-schema-2.1.0.json"},
                    {"version", "2.1.0"},
                    {"runs", Json::array({run})}};
  out << text_of(all, 2) << '\n';
}

}  // namespace heapsum::report
