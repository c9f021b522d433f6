// SPDX-License-Identifier: Apache-2.0
// The parts of a page that `check` and `prob` fill.
#pragma once

#include <string>
#include <vector>

#include <heapsum/findings/check.hpp>
#include <heapsum/findings/probability.hpp>
#include <heapsum/report/page.hpp>

namespace heapsum::report {

/// Code to copy.
struct PageTest {
  std::string file, text;
};

void add_to(Page& page, const CheckFindings& findings, const std::vector<PageTest>& tests);
void add_to(Page& page, const Probabilities& found, Decimals decimals);

}  // namespace heapsum::report
