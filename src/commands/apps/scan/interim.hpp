// SPDX-License-Identifier: Apache-2.0
// Passes each finding to Settings::on_interim as soon as its search has ended. The scan's own collection takes a batch of
// searches at a time and in order, so that its result does not depend on the threads; this one does not wait.
#pragma once

#include <map>
#include <mutex>

#include <heapsum/apps/scan/scan.hpp>
#include <heapsum/drivers/laws.hpp>

#include "collection.hpp"

namespace heapsum::scan {

/// Several threads may use it at once.
class Interim {
 public:
  Interim(const programs::Project& project, const Settings& settings)
      : project_(project), settings_(settings), collection_(project) {}

  /// `law` is null unless these are its counterexamples.
  void add(const std::vector<Failed>& failures, const programs::Entry& entry,
           const drivers::LawCase* law);
  /// Passes on the methods whose coverage has changed, and the count of the laws.
  void add_coverage(report::ScanFindings all);

 private:
  void pass_on(report::ScanFinding finding);

  const programs::Project& project_;
  const Settings& settings_;
  std::mutex mutex_{};  // for what follows
  Collection collection_;
  /// By their location without its line, and then by line. A fingerprint counts the like findings before it.
  std::map<Location, std::map<std::uint32_t, report::ScanFinding>> alike_{};
  std::vector<report::ScannedMethod> covered_{};  // as they were passed on
};

}  // namespace heapsum::scan
