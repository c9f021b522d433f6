// SPDX-License-Identifier: Apache-2.0
// The options of `heapsum equiv`, as data.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <heapsum/apps/equiv/equiv.hpp>
#include <heapsum/apps/testgen/testgen.hpp>
#include <heapsum/options/output.hpp>

namespace heapsum::options {

enum class EquivFormat : std::uint8_t { text, json, sarif, junit_xml, dot, html };

struct Equiv {
  equiv::Sources what{};
  equiv::Settings how{};
  EquivFormat format = EquivFormat::text;
  std::string output{};  // empty: standard output
  std::vector<Report<EquivFormat>> reports{};
  std::string tests{};  // a folder; empty: no tests are kept
  testgen::JUnit junit = testgen::JUnit::four;
  bool are_raised = false;  // bounds, until a limit is reached
  bool quiet = false, verbose = false;
  When progress = When::automatic, color = When::automatic;
};

}  // namespace heapsum::options
