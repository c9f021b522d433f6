// SPDX-License-Identifier: Apache-2.0
#include "interim.hpp"

#include <utility>

#include <heapsum/apps/check/sources.hpp>

#include "laws.hpp"

namespace heapsum::scan {

void Interim::add(const std::vector<Failed>& failures, const programs::Entry& entry,
                  const drivers::LawCase* law) {
  if (!settings_.on_interim) return;
  const std::lock_guard lock(mutex_);
  for (Failed failed : failures) {
    if (law != nullptr) locate(failed.defect, *law, failed.subject);
    const bool needs_particular_values = failed.needs_particular_values;
    if (const report::Defect* kept = collection_.add(std::move(failed), entry))
      pass_on({.defect = *kept, .needs_particular_values = needs_particular_values});
  }
}

void Interim::add_coverage(report::ScanFindings all) {
  if (!settings_.on_interim) return;
  const std::lock_guard lock(mutex_);
  const std::vector<report::ScannedMethod> before = std::exchange(covered_, std::move(all.methods));
  all.methods.clear();
  for (std::size_t n = 0; n < covered_.size(); ++n)
    if (n >= before.size() || before[n] != covered_[n]) all.methods.push_back(covered_[n]);
  settings_.on_interim(all);
}

void Interim::pass_on(report::ScanFinding finding) {
  const report::PlaceInSource where = finding.defect.where;
  auto& alike = alike_[{where.file, 0, title(finding.defect), where.stable_text()}];
  alike.insert_or_assign(where.line, std::move(finding));
  std::vector<report::Defect*> defects;
  defects.reserve(alike.size());
  for (auto& [line, one] : alike) defects.push_back(&one.defect);
  collection_.mark_known(defects, settings_.baseline);
  report::ScanFindings found{.sources = check::sources_in(project_, {where.file})};
  for (auto& [line, one] : alike) {
    one.is_known = one.defect.is_known;
    one.group = one.defect.fingerprint;
    found.findings.push_back(one);
  }
  settings_.on_interim(found);
}

}  // namespace heapsum::scan
