// SPDX-License-Identifier: Apache-2.0
// However `check` is asked, it gives the same verdicts, and reports a name that matches nothing.
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <variant>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/api.hpp>

#include "java/java_tests.hpp"

namespace heapsum::testing::one_pipeline_test {
namespace {

using Verdicts = std::multimap<std::string, std::string>;

Verdicts verdicts_in(const std::string& json) {
  Verdicts all;
  const auto report = nlohmann::json::parse(json);
  for (const auto& m : report.at("methods")) all.emplace(m.at("entry"), m.at("verdict"));
  return all;
}

ToolRun in(const ScratchFolder& folder, const std::string& words) {
  return shell(fmt::format(
      "cd {} && heapsum {} -j 1 --max-work 3000000 --second-opinion on --report json=out.json "
      ">/dev/null; code=$?; cat out.json; rm -f out.json; exit $code",
      folder.path(), words));
}

void expect_same_verdicts(const std::filesystem::path& source, int exit_code) {
  SCOPED_TRACE(source.filename().string());
  const ScratchFolder folder;
  const std::string file = folder.write("src/" + source.filename().string(), bytes_of_file(source));
  const ToolRun plain = in(folder, "check " + file);
  EXPECT_EQ(plain.exit_code, exit_code) << plain.err;
  const Verdicts expected = verdicts_in(plain.out);
  for (const std::string& words :
       {std::string("check src"), "view -o page.html " + file,
        "check --report html=h --report sarif=s --report junit-xml=x --report text=t --calls 1 " +
            file})
    EXPECT_EQ(verdicts_in(in(folder, words).out), expected) << words;
  const auto judged = api::check({.program = file, .timeout_seconds = 0, .max_work = 3'000'000});
  EXPECT_EQ(verdicts_in(std::get<api::Judgement>(judged).json), expected) << "the library";
}

std::filesystem::path programs_folder() { return root() / "proofs-tests/java/prover"; }

TEST(OnePipeline, AProofAndADefectAreTheSameEverywhere) {
  HS_NEEDS_JDK();
  expect_same_verdicts(programs_folder() / "correct/Unquote.java", 0);
  expect_same_verdicts(programs_folder() / "faulty/UnquoteWrong.java", 10);
}

class EachProgram : public ::testing::TestWithParam<std::string> {};

/// The search does not reach these faults, which leaves the programs inconclusive.
const std::set<std::string> kFaultsBeyondTheSearch{"LookupWrong", "SuggestionsWrong",
                                                   "WordCountsWrong"};

TEST_P(EachProgram, HasTheSameVerdictsEverywhere) {
  HS_NEEDS_JDK();
  const bool is_faulty = GetParam().ends_with("Wrong");
  const int if_faulty = kFaultsBeyondTheSearch.contains(GetParam()) ? 5 : 10;
  expect_same_verdicts(
      programs_folder() / (is_faulty ? "faulty" : "correct") / (GetParam() + ".java"),
      is_faulty ? if_faulty : 0);
}

std::set<std::string> program_names() {
  std::set<std::string> all;
  for (const char* kind : {"correct", "faulty"})
    for (const auto& file : std::filesystem::directory_iterator(programs_folder() / kind))
      all.insert(file.path().stem());
  return all;
}

INSTANTIATE_TEST_SUITE_P(OnePipeline, EachProgram, ::testing::ValuesIn(program_names()),
                         [](const auto& one) { return one.param; });

/// Each failure needs a string that is longer than the search tries.
constexpr const char* kTill = R"(
  public final class Till {
    public int coins;
    public int[] in, out;
    boolean isValid() { return coins >= 0; }
    static int clerks() { return 4; }
    static boolean isLong(String s) {
      int n = 0;
      for (int i = 0; s != null && i < s.length(); i++) if (s.charAt(i) != ' ') n++;
      return n > 500;
    }
    public int perCoin(String s) { return isLong(s) ? 9 / coins : 0; }
    public int perClerk(String s) { return isLong(s) ? 9 / clerks() : 0; }
    public int perItem(String s) {
      java.util.ArrayList<String> items = new java.util.ArrayList<>();
      items.add(s);
      return isLong(s) ? 9 / items.size() : 0;
    }
    public void apart(String s) { assert !isLong(s) || in == null || in != out; }
  })";

TEST(OnePipeline, OptionsAboutInputsHideNoPlantedFailureFromTheProver) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  folder.write("Till.java", kTill);
  const std::map<std::string, int> exits{{"perClerk --scope Till=2", 0},
                                         {"perItem", 0},
                                         {"perClerk --unknown Till.clerks", 5},
                                         {"perItem --unknown java.util.ArrayList.size", 5},
                                         {"perCoin --assume-method Till.isValid", 5},
                                         {"apart --region Till.in=r --region Till.out=r", 5}};
  for (const auto& [words, code] : exits) {
    const ToolRun run = in(folder, "check Till.java --bounds fixed --replay off --entry " + words);
    EXPECT_EQ(run.exit_code, code) << words << run.err;
    EXPECT_EQ(says(run, "--max-array-length"), code == 5) << words;
  }
}

TEST(OnePipeline, AMistypedNameIsAnErrorForAFileAndAWarningForAProject) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  folder.write("src/Till.java", kTill);
  folder.write("src/Shop.java", "class Shop {}");
  const std::map<std::string, std::string> options{{"--unknown Till.clerk", "Till.clerk\n"},
                                                   {"--assume-method isFine", "isFine"},
                                                   {"--region Till.inn=r", "Till.inn"},
                                                   {"--scope Til=2", "--scope"}};
  for (const auto& [option, name] : options) {
    const ToolRun file = in(folder, "check src/Till.java --entry Till.isValid " + option);
    EXPECT_TRUE(file.out.empty() && says(file, "error: ") && says(file, name))
        << option << file.err;
    const ToolRun project = in(folder, "check src --include Till.isValid " + option);
    EXPECT_NE(project.err.find("warning: "), std::string::npos) << option;
    EXPECT_NE(project.err.find(name), std::string::npos) << option << project.err;
  }
  EXPECT_EQ(in(folder,
               "check src --include Till.isValid --unknown 'Till.cl*' --assume-method Till.isValid "
               "--region Till.in=r --scope Till=2")
                .err,
            "");
}

}  // namespace
}  // namespace heapsum::testing::one_pipeline_test
