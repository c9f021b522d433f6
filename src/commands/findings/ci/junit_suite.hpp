// SPDX-License-Identifier: Apache-2.0
// The printer of JUnit XML, for all commands.
#pragma once

#include <cstdint>
#include <ostream>
#include <string>
#include <vector>

namespace heapsum::report {

struct JUnitCase {
  enum class Status : std::uint8_t { passed, failure, error, skipped };
  std::string name{};
  Status status = Status::passed;
  std::string type{}, message{};
  std::string text{};  // of a case that passed: its output
};

struct JUnitSuite {
  /// A suite of properties counts its skipped cases, and abbreviates those that passed.
  enum class Of : std::uint8_t { properties, methods };
  Of of = Of::properties;
  std::string name{}, class_name{};
  double seconds = 0;
  std::vector<JUnitCase> cases{};
  std::string output{};
};

void write_junit_xml(const JUnitSuite& suite, std::ostream& out);

}  // namespace heapsum::report
