// SPDX-License-Identifier: Apache-2.0
// The findings of equiv for programs: JSON by docs/equiv.schema.json, and SARIF 2.1.0.
#include <heapsum/findings/equivalence.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/report/json/json_parts.hpp>
#include "ci/sarif_log.hpp"
#include "equivalence_words.hpp"
#include "grounds/grounds.hpp"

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
  if (m.proof != EquivProof::paths)
    result["proof"] = m.proof == EquivProof::lockstep ? "lockstep" : "callees";
  if (m.states) result["state_search"] = to_json(*m.states);
  if (!m.options.mode.empty()) result["options"] = to_json(m.options);
  return result;
}

SarifLog::Finding sarif_finding(const MethodEquivalence& m, const VersionDifference& d) {
  const char* rule = d.is_likely_fix ? "likely-fix" : "difference";
  SarifLog::Finding result{
      .rule = rule,
      .level = d.is_likely_fix ? "warning" : "error",
      .message = fmt::format("{} behaves differently. {}. Call: {}. When: {}.", m.entry,
                             headline(d), d.call, condition_text(d)),
      .fingerprints = {{"difference/v1", fmt::format("{} {}", rule, m.entry)}}};
  if (!m.where.file.empty()) result.at = {m.where.file, m.where.line};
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
              {"notes", notes_of(findings)},
              {"assumptions", to_json(findings.grounds)},
              {"tests", Json::array()},
              {"seconds", findings.seconds}};
  for (const MethodEquivalence& m : findings.methods) all["methods"].push_back(json_of_method(m));
  for (const DifferenceTests& test : findings.tests)
    all["tests"].push_back({{"file", test.file}, {"remark", test.remark}});
  out << text_of(all, 2) << '\n';
}

void write_sarif(const EquivFindings& findings, std::ostream& out) {
  SarifLog log{findings.tool_version, findings.grounds};
  log.rules = {{"difference", "The versions behave differently"},
               {"likely-fix", "Only the old version fails"}};
  for (const MethodEquivalence& m : findings.methods) {
    for (const VersionDifference& d : m.differences) log.results.push_back(sarif_finding(m, d));
    for (const std::string& reason : m.reasons)
      log.notes.push_back({m.entry, reason, m.verdict == EquivVerdict::inconclusive});
  }
  write_sarif(log, out);
}

}  // namespace heapsum::report
