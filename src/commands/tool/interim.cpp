// SPDX-License-Identifier: Apache-2.0
#include "interim.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/task/task.hpp>
#include <heapsum/verdict/findings.hpp>

namespace heapsum::cli {

namespace {

template <typename T>
void hand_over_encoded(const T& found, Findings kind) {
  if (is_supervised()) hand_over(static_cast<char>(kind) + cluster::encoded(found));
}

template <typename T>
T decoded_findings(std::string_view bytes) {
  T found = cluster::decoded<T>(bytes.substr(1));
  found.tool_version = task::tool_version();
  found.solver_version = task::solver_version();
  return found;
}

bool has_whole_result(const AbruptEnd& end) {
  return static_cast<Findings>(end.findings.back()[0]) == Findings::whole;
}

using DefectKey = std::tuple<std::string, std::uint32_t, std::uint32_t, std::string, std::string>;

DefectKey key_of(const report::Defect& d) {
  return {d.where.file, d.where.line, d.where.column, title(d), d.where.text};
}

}  // namespace

void hand_over(const report::CheckFindings& found, Findings kind) {
  hand_over_encoded(found, kind);
}

void hand_over(const report::ScanFindings& found, Findings kind) { hand_over_encoded(found, kind); }

void hand_over(const report::EquivFindings& found, Findings kind) {
  hand_over_encoded(found, kind);
}

report::CheckFindings check_findings_of(const AbruptEnd& end) {
  using report::CheckFindings;
  if (has_whole_result(end)) return decoded_findings<CheckFindings>(end.findings.back());
  auto all = decoded_findings<CheckFindings>(end.findings.front());
  std::map<DefectKey, report::Defect> defects;
  for (const std::string& bytes : end.findings) {
    auto more = decoded_findings<CheckFindings>(bytes);
    all.sources.merge(more.sources);
    for (report::Defect& d : more.defects) defects[key_of(d)] = d;
  }
  verdict::Table failures;
  for (auto& [key, d] : defects) failures.add(verdict::Confirmed{std::move(d)});
  CheckFindings last =
      verdict::conclusion({verdict::unexplored(all.file, end.reason), std::move(failures)});
  last.methods.pop_back();  // one row stands for all methods, and says that they were not finished
  last.tool_version = all.tool_version;
  last.solver_version = all.solver_version;
  last.file = all.file;
  last.sources = std::move(all.sources);
  last.is_stopped = true;
  return last;
}

report::ScanFindings scan_findings_of(const AbruptEnd& end) {
  using report::ScanFindings;
  if (has_whole_result(end)) return decoded_findings<ScanFindings>(end.findings.back());
  auto all = decoded_findings<ScanFindings>(end.findings.front());
  std::map<DefectKey, report::ScanFinding> findings;
  std::map<std::string, std::size_t> positions;  // of the methods
  for (const std::string& bytes : end.findings) {
    auto more = decoded_findings<ScanFindings>(bytes);
    all.sources.merge(more.sources);
    for (report::ScanFinding& one : more.findings) findings[key_of(one.defect)] = one;
    for (report::ScannedMethod& m : more.methods) {
      const auto [at, is_new] = positions.emplace(m.entry + m.descriptor, all.methods.size());
      (is_new ? all.methods.emplace_back() : all.methods[at->second]) = std::move(m);
    }
    if (more.laws == 0) continue;
    all.laws = more.laws;
    all.untested_laws = std::move(more.untested_laws);
  }
  for (auto& [key, one] : findings) all.findings.push_back(std::move(one));
  all.trouble = end.reason;
  all.has_ended_abruptly = true;
  return all;
}

report::EquivFindings equiv_findings_of(const AbruptEnd& end) {
  auto all = decoded_findings<report::EquivFindings>(end.findings.back());
  if (has_whole_result(end)) return all;
  all.methods.push_back(
      {.entry = all.after, .verdict = report::EquivVerdict::inconclusive, .reasons = {end.reason}});
  all.verdict = std::ranges::max(all.methods, {}, &report::MethodEquivalence::verdict).verdict;
  return all;
}

}  // namespace heapsum::cli
