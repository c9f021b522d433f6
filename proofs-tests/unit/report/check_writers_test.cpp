// SPDX-License-Identifier: Apache-2.0
// The text, the JSON and the page of `check`, on constructed findings.
#include <algorithm>
#include <sstream>
#include <string>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <heapsum/findings/check.hpp>
#include <heapsum/findings/on_page.hpp>

namespace heapsum::testing::check_writers_test {
namespace {

using report::Label;

class CheckWriters : public ::testing::Test {
 protected:
  CheckWriters() {
    findings_.grounds.is_java = true;
    findings_.methods.emplace_back().entry = "L.at";
    findings_.verdict = method().verdict = report::Verdict::violation;
  }
  report::MethodCheck& method() { return findings_.methods.front(); }
  /// The n-th defect is at line n.
  report::Defect& add(Label label) {
    report::Defect& d = findings_.defects.emplace_back();
    d.where = {static_cast<std::uint32_t>(findings_.defects.size()), 0, "cell.next", "L.java"};
    d.entry = "L.at";
    d.call = "L.at()";
    d.label = label;
    return d;
  }
  void search_states() {
    method().states = {"L", 5, 13, {"addAll(List)"}, {}, "No sequence reaches them."};
  }
  [[nodiscard]] std::string text(const report::CheckStyle& style = {}) const {
    std::ostringstream out;
    write_text(findings_, style, out);
    return out.str();
  }
  [[nodiscard]] bool has(const std::string& words, const report::CheckStyle& style = {}) const {
    return text(style).contains(words);
  }

  report::CheckFindings findings_;
};

constexpr const char* kFolded =
    "L.at: 2 failures occur in none of the 13 states that the search built with up to 5 nodes; the "
    "search left out addAll(List)";

TEST_F(CheckWriters, FailuresOutsideTheStatesTakeOneLineUnlessAllAreWanted) {
  search_states();
  add(Label::unreached_state).is_outside_states = true;
  add(Label::unreached_state).is_outside_states = true;
  EXPECT_TRUE(text().starts_with(kFolded)) << text();
  EXPECT_TRUE(has("+ No sequence reaches them."));
  EXPECT_FALSE(has("L.java:"));
  EXPECT_TRUE(has("L.java:2:", {.verbose = true}));
  EXPECT_TRUE(has("L.java:2:", {.is_whole = true}));
  std::ostringstream json, html;
  write_json(findings_, json);
  const auto all = nlohmann::json::parse(json.str());
  EXPECT_EQ(all["defects"].size(), 2U);
  EXPECT_EQ(all["methods"][0]["state_search"]["nodes"], 5);
  report::Page page(html, "L", {});
  add_to(page, findings_, {});
  EXPECT_NE(html.str().find(kFolded), std::string::npos);
}

TEST_F(CheckWriters, AnOverflowIsFoldedAndWhatNoSearchRanIsNot) {
  add(Label::unreached_state).is_outside_states = true;
  EXPECT_TRUE(has("L.java:1:"));
  search_states();
  findings_.defects[0].exception = "StackOverflowError";
  add(Label::unreached_state);
  EXPECT_TRUE(!has("L.java:1:") && has("L.java:2:") && has("1 failure occurs in none")) << text();
}

TEST_F(CheckWriters, ALongReportKeepsItsBugAsCallsAndCountsTheRest) {
  for (int n = 0; n < 40; ++n) {
    add(Label::unreached_state);
    method().reasons.push_back("reason " + std::to_string(n));
  }
  add(Label::bug).made_by = {"L l = new L()", "l.at()"};
  EXPECT_TRUE(
      text().starts_with("L.java:41: error: assertion failure: cell.next\n  calls   reached by L l "
                         "= new L(); l.at()\n"))
      << text();
  EXPECT_LE(std::ranges::count(text(), '\n'), 30);
  EXPECT_TRUE(has("and 39 more of this kind") && has("37 more reasons")) << text();
  method().apart_from_excused = report::Verdict::inconclusive;
  EXPECT_TRUE(has("reason 39"));
}

TEST_F(CheckWriters, ALongReportCountsSimilarReasonsAndKeepsEachKind) {
  findings_.verdict = method().verdict = report::Verdict::inconclusive;
  for (int n = 0; n < 40; ++n)
    method().reasons.push_back("L.f" + std::to_string(n) + " may hold a view");
  method().reasons.emplace_back("--k 3 left larger input heaps out");
  EXPECT_TRUE(has("  - L.f0 may hold a view; -v lists 39 more like this\n  - --k 3 left"))
      << text();
  EXPECT_TRUE(has("L.f39 may", {.verbose = true}));
  method().reasons.resize(5);
  EXPECT_TRUE(has("L.f4 may")) << text();
}

TEST_F(CheckWriters, AStateThatOnlyOddCallsReachIsCountedOnce) {
  add(Label::unreached_state).made_by = {"L l = new L(null)", "l.at()"};
  EXPECT_TRUE(has("1 defect needs an object as input; 1 reached by calls")) << text();
}

TEST_F(CheckWriters, AConditionLosesTheTestsThatDependOnAFieldOfTheJdk) {
  report::Defect& d = add(Label::unreached_state);
  d.library_fields = {"m.table"};
  d.condition = {"m.table != null",      "r1.id = 0",        "item.table = r3",
                 "where: r1 is r2.next", "where: r3 is a.b", "where: r2 is m.table[n1]",
                 "where: n1 is 2 * x"};
  EXPECT_TRUE(
      has("  when    item.table = r3\n          (and conditions inside the JDK's objects: -v shows "
          "them)\n  where   r3 is a.b\n  label"))
      << text();
  EXPECT_TRUE(has("r1.id = 0", {.verbose = true}));
}

}  // namespace
}  // namespace heapsum::testing::check_writers_test
