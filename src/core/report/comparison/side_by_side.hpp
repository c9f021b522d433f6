// SPDX-License-Identifier: Apache-2.0
// The cells of a table with a line for each program and bound, and the modes side by side [ehs 2016, table 1].
#pragma once

#include <string>
#include <vector>

#include <heapsum/report/comparison.hpp>

namespace heapsum::report {

struct SideBySide {
  using Cells = std::vector<std::string>;
  Cells keys;      // headings of the first columns: program, perhaps scope, k
  Cells measures;  // each has a column for every mode
  Cells modes;
  std::vector<Cells> lines;
  std::vector<std::string> notes;
};

SideBySide side_by_side(Comparisons all);

}  // namespace heapsum::report
