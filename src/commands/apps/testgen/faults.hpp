// SPDX-License-Identifier: Apache-2.0
// Asks the judge of careful calls and the labels of `scan` whose fault the exception of a test is. Only the summary depends on the answer.
#pragma once

#include <heapsum/apps/testgen/test.hpp>
#include <heapsum/blame/labels.hpp>
#include <heapsum/calls/pool.hpp>
#include <heapsum/drivers/drivers.hpp>

namespace heapsum::testgen {

class Faults {
 public:
  /// The project must outlive it.
  explicit Faults(const programs::Project& project) : project_(project), labeller_(project) {}

  /// The test of a path throws.
  [[nodiscard]] Fault of(const programs::Target& target, const Test& test) const;
  /// The run of the sequence throws. The drivers are those of its class path.
  [[nodiscard]] Fault of(const calls::Sequence& sequence, const jvm::TestRun& run,
                         const drivers::Drivers& drivers) const;

 private:
  [[nodiscard]] bool is_library(const std::string& name) const { return !project_.has(name); }
  [[nodiscard]] Fault of(report::Defect defect, bool passes_null) const;

  const programs::Project& project_;
  blame::Labeller labeller_;
};

}  // namespace heapsum::testgen
