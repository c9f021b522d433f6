// SPDX-License-Identifier: Apache-2.0
// The parts of a page that `check` and `prob` fill.
#include <heapsum/report/page.hpp>

#include "document.hpp"
#include "json/json_parts.hpp"

namespace heapsum::report {

void Page::add(const CheckFindings& findings, const std::vector<PageTest>& tests) {
  // A heap literal of Java has the names of the lowered program. The page has the call and the picture instead.
  CheckFindings shown = findings;
  for (auto* defects : {&shown.defects, &shown.unconfirmed})
    for (Defect& d : *defects)
      if (d.input && d.input->java) d.input.reset();
  document_->json("check", json_of(shown));
  nlohmann::json all = nlohmann::json::array();
  for (const PageTest& test : tests) all.push_back({{"file", test.file}, {"text", test.text}});
  document_->json("tests", text_of(all));
}

void Page::add(const Probabilities& found, Decimals decimals) {
  document_->json("probability", json_of(found, decimals));
}

}  // namespace heapsum::report
