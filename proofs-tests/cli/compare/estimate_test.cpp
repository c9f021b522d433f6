// SPDX-License-Identifier: Apache-2.0
// heapsum compare --estimate. Enumeration is the judge of an estimate.
#include <gtest/gtest.h>

#include "../reading/folder.hpp"
#include "json_schema.hpp"

namespace heapsum::testing::estimate_test {
namespace {

using nlohmann::json;

const std::string kStopped =
    "heapsum compare examples/lists/contains.javalite --modes lazy,summary --k 1,6,7 --max-work "
    "12000 --timeout 0 ";

json rows_of(const std::string& line) {
  const json all = json::parse(shell(line + " --format json").out);
  EXPECT_EQ(JsonSchema("comparison.schema.json").complaint(all), "");
  return all.at("rows");
}

TEST(Estimate, IsWithinAFactorOf2OfTheCountOfEachLazyPolicy) {
  for (const std::string row : {"examples/lists/contains.javalite --k 6",
                                "proofs-tests/bench/textbook/tree-morris.javalite --k 3"}) {
    const std::string line = "heapsum compare --modes lazy,lazier,lazier# --timeout 0 " + row;
    const json counted = rows_of(line), estimated = rows_of(line + " --max-work 1 --estimate");
    for (std::size_t i = 0; i < 3; ++i) {
      const double paths = counted.at(i).at("figures").at("paths").at("complete");
      EXPECT_GT(estimated.at(i).at("estimate").at("paths"), paths / 2) << row;
      EXPECT_LT(estimated.at(i).at("estimate").at("paths"), paths * 2) << row;
    }
  }
}

TEST(Estimate, IsGivenOnlyForTheLazyRowsThatDidNotFinish) {
  std::string statuses;
  for (const json& row : rows_of(kStopped + "--estimate"))
    if (row.contains("estimate"))
      statuses +=
          row.at("mode").get<std::string>() + " " + row.at("status").get<std::string>() + ";";
  EXPECT_EQ(statuses, "lazy max_work;lazy skipped;");
}

TEST(Estimate, IsMarkedInEachFormatAndFollowsTheOtherColumns) {
  for (const auto& [format, mark] : {std::pair("text", "lazy    ≈4"),
                                     {"markdown", "| ≈4"},
                                     {"latex", "& $\\approx$4"},
                                     {"csv", ",estimate,"}})
    EXPECT_TRUE(ends(shell(kStopped + "--estimate --format " + format), 0, mark));
  const auto heading = [](const std::string& more) {
    return lines_of(shell(kStopped + "--format csv " + more).out).at(0);
  };
  std::string expected = heading("");
  expected.insert(expected.rfind(",column,configuration"),
                  ",estimated_paths,estimate_kind,estimate_relative_error,estimate_to_summary");
  EXPECT_EQ(heading("--estimate"), expected);
}

TEST(Estimate, IsMarkedInThePlot) {
  const ScratchFile file("", ".svg");
  EXPECT_TRUE(
      ends(shell(kStopped + "--estimate -q --plot " + file.name() + " && cat " + file.name()), 0,
           ">estimated<"));
}

TEST(PlotFile, IsAPngIfItsNameSaysSoAndWarnsOfOtherNames) {
  const ScratchFile png("", ".png"), gif("", ".gif");
  EXPECT_EQ(shell(kStopped + "-q --plot " + png.name() + " && head -c 4 " + png.name()).out,
            "\x89PNG");
  EXPECT_TRUE(ends(shell(kStopped + "-q --plot " + gif.name()), 0, "warning: the plot is an SVG"));
}

TEST(PlotFile, IsAPdfIfItsNameSaysSo) {
  const ScratchFile pdf("", ".pdf");
  EXPECT_EQ(shell(kStopped + "-q --plot " + pdf.name() + " && head -c 4 " + pdf.name()).out,
            "%PDF");
}

TEST(Estimate, ClaimsNoErrorOfZeroWhenAllSamplesMayHaveMissedARareBranch) {
  std::string flags, counting, scoring;
  for (int i = 0; i < 31; ++i) {
    flags += " [bool f" + std::to_string(i) + "]";
    (i < 14 ? counting : scoring) += " (if f" + std::to_string(i) + " (n := (n + 1)) else n)";
  }
  const ScratchFile form("(((class Form () ((int score" + flags + " (var int n := 0 in (begin" +
                         counting + " (if (n = 0) (begin" + scoring +
                         ") else n))))))) (Form score))");
  const json row =
      rows_of("heapsum compare --modes lazy --k 1 --max-work 30000 --estimate " + form.name())
          .at(0);
  const json& error = row.at("estimate").at("relative_error");
  EXPECT_TRUE(error.is_null() || error >= 0.005) << row;
}

}  // namespace
}  // namespace heapsum::testing::estimate_test
