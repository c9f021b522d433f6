// SPDX-License-Identifier: Apache-2.0
// The parts of a page that `check` and `prob` fill.
#include <heapsum/findings/on_page.hpp>

#include <heapsum/report/describe/closed_condition.hpp>
#include <heapsum/report/json/json_parts.hpp>
#include "text/check_conclusion.hpp"
#include "text/folded_defects.hpp"

namespace heapsum::report {

namespace {

void leave_out_library_fields(Defect& d) {
  std::vector<std::string> rest = without_fields(d.condition, d.library_fields);
  if (rest.size() == d.condition.size()) return;
  d.condition = std::move(rest);
  d.condition.emplace_back("(conditions inside the JDK's objects are left out)");
  d.graph.clear();
}

/// Returns each folded line with the positions of its defects.
nlohmann::json folds_of(const CheckFindings& findings) {
  std::map<const MethodCheck*, std::vector<std::size_t>> by_method;
  for (std::size_t at = 0; at < findings.defects.size(); ++at)
    if (const MethodCheck* m = folded_under(findings, findings.defects[at]))
      by_method[m].push_back(at);
  nlohmann::json all = nlohmann::json::array();
  for (const auto& [method, defects] : by_method)
    all.push_back({{"line", folded_line(findings, *method)}, {"defects", defects}});
  return all;
}

}  // namespace

void add_to(Page& page, const CheckFindings& findings, const std::vector<PageTest>& tests) {
  // A heap literal of Java has the names of the lowered program. The page has the call and the picture instead.
  CheckFindings shown = findings;
  for (auto* defects : {&shown.defects, &shown.unconfirmed})
    for (Defect& d : *defects) {
      if (d.input && d.input->java) d.input.reset();
      leave_out_library_fields(d);
    }
  page.add_json("folds", text_of(folds_of(findings)));
  page.add_json("check", json_of(shown));
  page.add_json("statements", json_of_statements(conclusion_of(findings, {}, Brevity::none)));
  nlohmann::json all = nlohmann::json::array();
  for (const PageTest& test : tests) all.push_back({{"file", test.file}, {"text", test.text}});
  page.add_json("tests", text_of(all));
}

void add_to(Page& page, const Probabilities& found, Decimals decimals) {
  page.add_json("probability", json_of(found, decimals));
}

}  // namespace heapsum::report
