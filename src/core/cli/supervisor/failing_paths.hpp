// SPDX-License-Identifier: Apache-2.0
// The findings of `run` on their way from the worker to the supervisor. All paths may be gigabytes, so only the first ones that end
// in an error are handed over. They travel in the bytes of each report, because the supervisor does not have the program.
#pragma once

#include <atomic>
#include <memory>
#include <sstream>
#include <vector>

#include <heapsum/report/writers.hpp>

#include <heapsum/cli/supervisor/last_reports.hpp>

namespace heapsum::cli {

class FailingPaths {
 public:
  /// Tells the supervisor that the reports may be written.
  FailingPaths(const options::Run& options, const report::Head& head);

  /// Any thread may call it.
  void hand_over(const report::PathFinding& path);

 private:
  std::ostringstream unused_;  // the writers only render
  std::vector<std::unique_ptr<report::Writer>> writers_;
  std::atomic<std::uint64_t> count_ = 0;
};

LastReports last_reports(const options::Run& options, const AbruptEnd& end);

}  // namespace heapsum::cli
