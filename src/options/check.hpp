// SPDX-License-Identifier: Apache-2.0
// The options of `heapsum check`.
#pragma once

#include <string>
#include <vector>

#include "common.hpp"

namespace heapsum::options {

/// As they are given, before Check::reports is made of them.
struct CheckFlags {
  std::vector<ReportWish> reports{};
  ReportKind format = ReportKind::text;
  std::string output{};
  bool quiet = false;
  bool are_raised = false;  // bounds
};

/// Adds the options that check and view share. `flags.format` is the default format.
void add_checking(CLI::App& check, Check& into, CheckFlags& flags);
void add_check(CLI::App& check, Check& into, CheckFlags& flags);

}  // namespace heapsum::options
