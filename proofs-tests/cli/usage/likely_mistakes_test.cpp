// SPDX-License-Identifier: Apache-2.0
// A likely mistake gets a message that names its remedy.
#include <string>

#include <gtest/gtest.h>

#include "../reading/folder.hpp"

namespace heapsum::testing::likely_mistakes_test {
namespace {

class LikelyMistakes : public ::testing::Test {
 protected:
  void SetUp() override {
    folder_.write("cell.javalite",
                  "(((class Cell ([int value]) ((int get (this $ value))))) (Cell get))");
  }

  InputFolder folder_;
};

TEST_F(LikelyMistakes, TextInAFileNamedForAnotherFormatIsKeptWithAWarning) {
  for (const auto& [command, format] :
       {std::pair("run", "html"), std::pair("check", "json"), std::pair("compare", "csv")}) {
    const std::string line = std::string("heapsum ") + command + " cell.javalite -o out." + format;
    const ToolRun warned = folder_.run(line + " && cat out." + format);
    EXPECT_TRUE(ends(warned, 0, std::string("gets plain text; add --format ") + format)) << command;
    EXPECT_NE(warned.out.find("Cell.get"), std::string::npos) << command;
    for (const std::string& chosen :
         {std::string(" --format text"), std::string(" --report ") + format})
      EXPECT_FALSE(says(folder_.run(line + chosen), "warning")) << command << chosen;
  }
  EXPECT_FALSE(says(folder_.run("heapsum run cell.javalite -o json"), "warning"));
}

TEST_F(LikelyMistakes, ABuildFileNamesItsProject) {
  folder_.write("shop/pom.xml", "<project/>");
  folder_.write("build.gradle", "plugins {}");
  EXPECT_TRUE(ends(folder_.run("heapsum check shop/pom.xml"), 2, "heapsum check shop\n"));
  EXPECT_TRUE(ends(folder_.run("heapsum run build.gradle"), 2, "heapsum check .\n"));
}

TEST_F(LikelyMistakes, AValueInQuotesIsNotTakenForAMissingObject) {
  const auto with = [&](const std::string& value) {
    folder_.write("heap.json",
                  R"({"this": "o", "objects": {"o": {"class": "Cell", "fields": {"value": ")" +
                      value + "\"}}}}");
    return folder_.run("heapsum run cell.javalite --mode concrete --heap heap.json");
  };
  for (const std::string value : {"7", "-1.5", "null"})
    EXPECT_TRUE(ends(with(value), 2, "write the value " + value + " without quotes"));
  EXPECT_TRUE(ends(with("o9"), 2, "there is no object 'o9'"));
}

TEST_F(LikelyMistakes, AMethodWithoutTheBracketsOfItsListGetsOneError) {
  folder_.write("bare.javalite",
                "(((class Cell ([Cell next]) (Cell get (this $ next)))) (Cell get))");
  const ToolRun run = folder_.run("heapsum run bare.javalite");
  EXPECT_TRUE(ends(run, 2, "put brackets around all methods"));
  EXPECT_EQ(run.err.find("error:"), run.err.rfind("error:")) << run.err;
}

}  // namespace
}  // namespace heapsum::testing::likely_mistakes_test
