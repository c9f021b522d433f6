// SPDX-License-Identifier: Apache-2.0
// --help and --version: all of it, in lines that fit a terminal.
#include <gtest/gtest.h>

#include <heapsum/base/lines.hpp>

#include <z3_version.h>

#include "java/java_tools.hpp"
#include "pages.hpp"

namespace heapsum::testing::help_test {
namespace {

using Words = std::vector<std::string>;

std::vector<std::string> pages() {
  std::vector<std::string> all = commands();
  all.insert(all.begin(), "");
  return all;
}

TEST(Help, FitsAHundredColumns) {
  EXPECT_GT(pages().size(), 10U);
  for (const std::string& command : pages())
    for (const std::string& line : lines_in(help_of(command)))
      EXPECT_LE(columns(line), kLineWidth) << command << ": " << line;
}

TEST(Help, NamesEveryCommandAndItsOptions) {
  for (const char* command : {"run", "check", "testgen", "compare", "completion", "man"})
    EXPECT_TRUE(has(commands(), command)) << command;
  const Words run = options_of("run");
  for (const char* option : {"-h", "--help", "-o", "--output", "--mode", "--k", "--call-depth"})
    EXPECT_TRUE(has(run, option)) << option;
  EXPECT_FALSE(has(run, "--watch"));
  EXPECT_TRUE(has(options_of("check"), "--watch"));
}

TEST(Help, GroupsTheCommandsWithTheMainOnesFirst) {
  EXPECT_EQ(rows_below("Main commands:", help_of("")),
            (Words{"run", "diff", "compare", "view", "scan", "check", "equiv", "testgen"}));
  EXPECT_EQ(rows_below("Further commands:", help_of("")).size(), 12U);
  EXPECT_EQ(commands().front(), "run");
  EXPECT_EQ(commands().size(), 20U);
}

TEST(Help, BeginsWithTenUsualOptionsWhereACommandHasMany) {
  for (const std::string& command : commands()) {
    const std::string help = help_of(command);
    const bool has_many = help.find("\nOther options:") != std::string::npos;
    const std::string title = has_many ? "Usual options:" : "Options:";
    const Words usual = rows_below(title, help);
    ASSERT_FALSE(usual.empty()) << command;
    EXPECT_EQ(help.find("\n  -"), help.find("\n" + title + "\n") + 1 + title.size()) << command;
    if (has_many) {
      EXPECT_EQ(usual.size(), 10U) << command;
      EXPECT_EQ(help.find("\n\n", help.find(title)), help.find("\n\nExamples:")) << command;
    }
    EXPECT_LE(usual.size(), 13U) << command;
  }
  EXPECT_TRUE(has(rows_below("Usual options:", help_of("check")), "--accept"));
}

TEST(Help, IsACommandToo) {
  EXPECT_EQ(heapsum({"help"}).out, help_of(""));
  for (const std::string& command : commands()) {
    const ToolRun run = heapsum({"help", command});
    EXPECT_EQ(run.exit_code, 0) << command;
    EXPECT_EQ(run.out, help_of(command));
  }
}

/// "nested|path", not "nested|path:{nested,path}" as the library would have it.
TEST(Help, SaysTheWordsOfAnOptionOnce) {
  for (const std::string& command : pages())
    EXPECT_EQ(help_of(command).find(":{"), std::string::npos) << help_of(command);
  EXPECT_NE(help_of("run").find("--branch-bound-mode nested|path\n"), std::string::npos);
}

TEST(Help, HasUsageExamplesAndExitCodes) {
  for (const std::string& command : commands()) {
    const std::string help = help_of(command);
    for (const std::string& part :
         {"Usage: heapsum " + command + " [OPTIONS]", std::string("\nExamples:\n  heapsum "),
          std::string("\nExit codes: 0 ")})
      EXPECT_NE(help.find(part), std::string::npos) << part << "\n" << help;
  }
}

/// The second column goes on below itself.
TEST(Help, KeepsAMeaningInItsColumn) {
  const std::string margin(30, ' ');
  const std::vector<std::string> lines = lines_in(help_of("run"));
  const auto at = std::ranges::find_if(
      lines, [](const std::string& line) { return line.starts_with("  --mode "); });
  ASSERT_NE(at, lines.end());
  EXPECT_TRUE((at + 1)->starts_with(margin)) << *(at + 1);
  EXPECT_NE((at + 1)->at(30), ' ');
}

std::string short_help_of(const std::string& command) {
  const ToolRun run = command.empty() ? heapsum({"-h"}) : heapsum({command, "-h"});
  EXPECT_EQ(run.exit_code, 0) << command;
  return run.out;
}

TEST(ShortHelp, FitsOneScreenAndNamesTheWholeHelp) {
  for (const std::string& command : pages()) {
    const std::string help = short_help_of(command);
    EXPECT_LE(lines_in(help).size(), 24U) << help;
    for (const std::string& line : lines_in(help)) EXPECT_LE(columns(line), kLineWidth) << line;
    EXPECT_NE(help.find(command + " --help "), std::string::npos) << help;
  }
}

TEST(ShortHelp, HasTheTenUsualOptionsAndAtMostTwoExamples) {
  for (const std::string& command : commands()) {
    const std::string help = short_help_of(command);
    const std::string whole = help_of(command);
    if (whole.find("\nOther options:") != std::string::npos) {
      EXPECT_EQ(rows_below("Usual options:", help), rows_below("Usual options:", whole)) << command;
    }
    EXPECT_EQ(rows_below("Examples:", help).size(),
              std::min<std::size_t>(2, rows_below("Examples:", whole).size()))
        << help;
  }
}

TEST(ShortHelp, GivesTheDefaultOfTheWholeHelp) {
  EXPECT_NE(short_help_of("run").find("input heap (default 3)\n"), std::string::npos);
  EXPECT_NE(short_help_of("compare").find("heap depths (default 1..3)\n"), std::string::npos);
}

TEST(ShortHelp, OfTheToolDescribesTheMainCommandsAndNamesTheOthers) {
  const std::string help = short_help_of("");
  EXPECT_EQ(rows_below("Main commands:", help), rows_below("Main commands:", help_of("")));
  for (const std::string& command : commands())
    EXPECT_NE(help.find(command), std::string::npos) << command;
}

TEST(ShortHelp, YieldsToTheWholeHelpIfBothAreAskedFor) {
  EXPECT_EQ(heapsum({"check", "-h", "--help"}).out, help_of("check"));
}

TEST(Version, SaysWhatItIsBuiltWith) {
  const ToolRun run = heapsum({"--version"});
  EXPECT_EQ(run.exit_code, 0);
  EXPECT_TRUE(run.out.starts_with("heapsum ")) << run.out;
  for (const char* part :
       {"(Z3 " Z3_FULL_VERSION ")", "fmt ", "CLI11 2.", "nlohmann-json 3.", "Boost 1.", "libzip 1.",
        "zlib 1.", "libseccomp 2.", "pugixml 1.", "released 20", "built by "})
    EXPECT_NE(run.out.find(part), std::string::npos) << part << "\n" << run.out;
  EXPECT_EQ(run.out.find("  "), std::string::npos) << run.out;
}

TEST(Version, HasTheCommitOnlyOfACheckoutAndMarksChangedSources) {
  const ScratchFolder folder;
  const auto commit_after = [&](const std::string& step) {
    return shell("script=$PWD/cmake/commit.cmake; cd " + folder.path() + " && " + step +
                 " && cmake -DOUT=out -DROOT=$PWD -P $script && cut -s -d'\"' -f2 out")
        .out;
  };
  EXPECT_EQ(commit_after("true"), "\n");
  const std::string clean = commit_after(
      "git init -q && git -c user.name=a -c user.email=a@b commit -q --allow-empty -m a");
  EXPECT_EQ(clean, shell("git -C " + folder.path() + " rev-parse --short=8 HEAD").out);
  EXPECT_EQ(commit_after("touch README.md"), clean);
  EXPECT_EQ(commit_after("mkdir src && touch src/a.cpp"), clean.substr(0, 8) + "-dirty\n");
  EXPECT_EQ(commit_after("cd src"), "\n");
}

TEST(Lines, AreFilledAndBrokenAtSpaces) {
  EXPECT_EQ(filled("", 10), Words{});
  EXPECT_EQ(filled("one two three", 7), (Words{"one two", "three"}));
  EXPECT_EQ(filled("one  two", 20), Words{"one two"});
  EXPECT_EQ(filled("unbreakable x", 4), (Words{"unbreakable", "x"}));
  EXPECT_EQ(filled("äö üß x", 5), (Words{"äö üß", "x"}));
}

}  // namespace
}  // namespace heapsum::testing::help_test
