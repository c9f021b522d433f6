// SPDX-License-Identifier: Apache-2.0
#include "interim.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/task/task.hpp>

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

/// One row stands for all methods, because their verdicts were not handed over.
void judge_interim(report::CheckFindings& all, const std::string& reason) {
  using report::Verdict;
  for (const report::Defect& d : all.defects)
    all.properties.push_back({d.kind, d.where, report::Standing::fail, d.is_warning});
  all.excused =
      static_cast<std::size_t>(std::ranges::count_if(all.defects, &report::Defect::is_warning));
  if (all.excused > 0 && all.excused == all.defects.size())
    all.apart_from_excused = Verdict::inconclusive;
  report::MethodCheck& row = all.methods.emplace_back();
  row.entry = all.file;
  row.verdict = Verdict::inconclusive;
  row.reasons = {reason};
  all.verdict = all.properties.empty() ? Verdict::inconclusive : Verdict::violation;
  all.is_stopped = true;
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
  for (auto& [key, d] : defects) all.defects.push_back(std::move(d));
  judge_interim(all, end.reason);
  return all;
}

report::ScanFindings scan_findings_of(const AbruptEnd& end) {
  using report::ScanFindings;
  if (has_whole_result(end)) return decoded_findings<ScanFindings>(end.findings.back());
  auto all = decoded_findings<ScanFindings>(end.findings.front());
  std::map<DefectKey, report::ScanFinding> findings;
  for (const std::string& bytes : end.findings) {
    auto more = decoded_findings<ScanFindings>(bytes);
    all.sources.merge(more.sources);
    for (report::ScanFinding& one : more.findings) findings[key_of(one.defect)] = one;
  }
  for (auto& [key, one] : findings) all.findings.push_back(std::move(one));
  all.trouble = end.reason;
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
