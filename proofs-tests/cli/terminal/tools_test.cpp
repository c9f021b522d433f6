// SPDX-License-Identifier: Apache-2.0
// The scripts behind ./dev check and ./dev figures.
#include <initializer_list>
#include <string>
#include <utility>

#include <gtest/gtest.h>

#include "java/java_tests.hpp"

namespace heapsum::testing::tools_test {
namespace {

/// Returns what the check of the documents says of a tree with one source file.
ToolRun checked_source(const std::string& name, const std::string& text) {
  const ScratchFolder tree;
  tree.write("src/" + name, "// SPDX-License-Identifier: Apache-2.0\n" + text);
  return shell("python3 tools/check_docs.py " + tree.path());
}

TEST(RetiredWords, AreRefusedInTheMessagesOfEachLanguage) {
  for (const auto& [name, text] : std::initializer_list<std::pair<const char*, const char*>>{
           {"a.cpp", "char c = '\"'; f(\"'{}' is \"\n  \"no number\");"},
           {"a.hpp", "auto help = R\"(It runs in a \"safe\" cage.)\";"},
           {"a.js", "s.replace(/\"/g, ''); note(`${n} questions were asked`);"},
           {"A.java", R"java(throw new Error("a class of the " + "runtime");)java"},
           {"a.html", "<p>A failing input</p>"}}) {
    const ToolRun run = checked_source(name, text);
    EXPECT_EQ(run.exit_code, 1) << name;
    EXPECT_TRUE(says(run, std::string("src/") + name + ":2: error: ")) << run.out << run.err;
  }
}

TEST(RetiredWords, MayStandInKeysOptionsNamesAndComments) {
  const ToolRun run = checked_source("a.cpp", R"cpp(
#include "cage/run.hpp"
    // "the cage is no room"
    json["questions"] = f("{{\"questions\": {rounds}}}", "use --replay caged or --max-rounds");
    say("there is no room for the text, either way; see java_cage_test or cage.md");
  )cpp");
  EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
}

TEST(Figures, AStoppedRunCountsWithTheTimeThatItGot) {
  EXPECT_TRUE(says(shell(R"sh(PYTHONPATH=tools/figures python3 -B -c '
from measuring import Bench
line = "heapsum run examples/lists/contains.javalite --mode lazy --k 40 -q"
run = Bench(None, None, 0).measure(*line.split(), limit=0.25)
print(run.killed, run.seconds)')sh"),
                   "True 0.25"));
}

TEST(Figures, AreWrittenIntoTheirTableWithTheMachine) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string before =
      "Before.\n<!-- policies: begin -->\n| program | policy | paths | states | seconds | MB "
      "|\n|---|---|---|---|---|---|\n"
      "| `lists/contains --k 3` | summary | 0 | 0 | 0 | 0 |\n| | lazy | 0 | 0 | 0 | 0 |\n"
      "<!-- policies: end -->\nAfter.\n<!-- machine: begin -->\nAn old machine: `policies`.\n\n"
      "Another machine: `cache`, `jdk`.\n<!-- machine: end -->\n";
  const std::string page = folder.write("page.md", before);
  const std::string figures =
      "python3 tools/figures/figures.py policies --binary $(command -v heapsum) --page " + page;
  EXPECT_TRUE(says(shell(figures + " --only summary"), "| summary | 19 |"));
  EXPECT_EQ(content(page), before);
  ASSERT_EQ(shell(figures).exit_code, 0);
  const auto lazy = findings("examples/lists/contains.javalite",
                             {"--mode", "lazy", "-q"})["stats"]["paths"]["complete"];
  const std::string after = content(page);
  for (const std::string& words : std::initializer_list<std::string>{
           "Before.\n", "| `lists/contains --k 3` | summary | 19 |",
           "\n| | lazy | " + lazy.dump() + " |", "\nMeasured with heapsum ", "end -->\nAfter.\n",
           " GB: `policies`.\n", "\nAnother machine: `cache`, `jdk`.\n"})
    EXPECT_NE(after.find(words), std::string::npos) << words << "\n" << after;
  EXPECT_EQ(after.find("An old machine"), std::string::npos);
}

}  // namespace
}  // namespace heapsum::testing::tools_test
