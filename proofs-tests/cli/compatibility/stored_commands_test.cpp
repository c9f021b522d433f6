// SPDX-License-Identifier: Apache-2.0
// Command lines, files and reports of a release keep working (docs/reference/formats.md). README.md describes the data.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/base/split.hpp>

#include "java/java_tools.hpp"
#include "json_schema.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::stored_commands_test {
namespace {

using nlohmann::json;
using Words = std::vector<std::string>;

const std::string kFirst = "d20668d8", kSecond = "52aa4308", kThird = "bea84b5e",
                  kFourth = "eb4ef6c3", kFifth = "583b551d", kSixth = "2973d9c8",
                  kSeventh = "dcd17ed5", kEighth = "3cb7718c", kNinth = "491a164e",
                  kTenth = "731816f2";

std::filesystem::path release(const std::string& commit = kFirst) {
  return root() / "proofs-tests/cli/compatibility" / commit;
}

std::string stored(const std::string& name, const std::string& commit = kFirst) {
  std::ostringstream text;
  text << std::ifstream(release(commit) / name).rdbuf();
  return text.str();
}

/// The values below these keys are defaults and results. Other values, such as times and wording, may change.
bool has_fixed_value(const std::string& key) {
  static const std::set<std::string> fixed{"schema_version", "options", "verdict",     "outcome",
                                           "kind",           "status",  "reliability", "inputs"};
  return fixed.contains(key);
}

/// The upgrade notes of 0.10 name these keys.
bool is_withdrawn(const std::string& path) {
  return path.ends_with("/queries/cache") || path.ends_with("/partialFingerprints/property/v1");
}

enum class Values : std::uint8_t { fixed, free };

/// Everything in the old document is in the new one, with the same type.
void expect_kept(const json& old, const json& now, const std::string& path, Values values) {
  ASSERT_STREQ(now.type_name(), old.type_name()) << path;
  // A graph may say the same with fewer terms; theorems/export tests what it means.
  if (path.ends_with("/graph/nodes") || path.ends_with("/graph/objects")) return;
  if (old.is_array()) {
    // So may a condition with fewer conjuncts.
    if (path.ends_with("/condition") && !now.empty() && now.size() < old.size())
      return expect_kept(old[0], now[0], path + "/0", values);
    ASSERT_GE(now.size(), old.size()) << path;
    for (std::size_t i = 0; i < old.size(); ++i)
      expect_kept(old[i], now[i], path + "/" + std::to_string(i), values);
  } else if (old.is_object()) {
    for (const auto& [key, value] : old.items()) {
      const std::string below = std::string(path).append("/").append(key);
      if (is_withdrawn(below)) continue;
      ASSERT_TRUE(now.contains(key)) << below;
      if (!below.ends_with("/stats/rules"))  // its keys are the rules that happened to fire
        expect_kept(value, now[key], below, has_fixed_value(key) ? Values::fixed : values);
    }
  } else if (values == Values::fixed) {
    EXPECT_EQ(now, old) << path;
  }
}

/// A stored report without the entries that were wrong: SARIF results that are no findings, and in
/// Java the steps and properties of code that heapsum generates for JML.
json corrected(const std::string& name, json report) {
  if (name == "check.sarif")
    std::erase_if(report["runs"][0]["results"].get_ref<json::array_t&>(),
                  [](const json& result) { return result["kind"] != "fail"; });
  if (name == "check-jml.json") {
    report["defects"][0]["decisions"].clear();
    std::erase_if(report["properties"].get_ref<json::array_t&>(),
                  [](const json& property) { return property["kind"] == "uncaught exception"; });
  }
  if (name == "check-kept.json") {
    // The method has no recursion, and its first decision was a test that heapsum had generated.
    const auto is_of_recursion = [](const json& fact) {
      return fact["name"] == "shallow-recursion";
    };
    std::erase_if(report["assumptions"]["trusted"].get_ref<json::array_t&>(), is_of_recursion);
    std::erase_if(
        report["methods"][0]["induction"]["on_trees"]["trusted"].get_ref<json::array_t&>(),
        is_of_recursion);
    report["defects"][0]["decisions"].erase(0);
  }
  return report;
}

/// The columns up to `questions` keep their places, and the others their names.
void expect_columns_kept(const std::string& old, const std::string& now) {
  const Words before = lines_of(old), after = lines_of(now);
  ASSERT_EQ(after.size(), before.size());
  const auto columns = [](const std::string& head) {
    return split_at(head.substr(0, head.find('\r')), ",");
  };
  const Words names = columns(after[0]);
  for (const std::string& name : columns(before[0]))
    EXPECT_EQ(std::ranges::count(names, name), name == "questions_cache" ? 0 : 1) << name;
  EXPECT_TRUE(after[0].starts_with(before[0].substr(0, before[0].find(",questions_")))) << after[0];
}

ToolRun in_files(const std::string& commit, const ScratchFolder& out, const std::string& line) {
  return shell("cd '" + (release(commit) / "files").string() + "'; out=" + out.path() + "; " +
               line);
}

void expect_same_end(const json& command, const std::string& commit) {
  const std::string line = command["line"];
  SCOPED_TRACE(line);
  const ScratchFolder out;
  const ToolRun run = in_files(commit, out, line);
  ASSERT_EQ(run.exit_code, command["exit_code"]) << run.out << run.err;
  EXPECT_TRUE(says(run, command.value("says", ""))) << run.out << run.err;
  if (!command.contains("report")) return;
  const std::string name = command["report"];
  const std::string old = stored("reports/" + name, commit);
  if (name.ends_with(".csv"))
    expect_columns_kept(old, run.out);
  else
    expect_kept(corrected(name, json::parse(old)), json::parse(run.out), name, Values::free);
}

/// A checkpoint is bound to its JDK, so with another one it has to be refused. Either way its bytes are kept.
void expect_resumed(const json& command, const std::string& commit) {
  const std::string line = command["line"], file = command["file"];
  SCOPED_TRACE(line);
  const ScratchFolder out;
  const auto run = [&](const std::string& text) { return in_files(commit, out, text); };
  const auto findings_of = [&](const ToolRun& ended) {
    EXPECT_EQ(ended.exit_code, command["exit_code"]) << ended.err;
    json all = json::parse(ended.out).flatten();
    std::erase_if(all.get_ref<json::object_t&>(), [](const auto& entry) {
      return entry.first.ends_with("seconds") || entry.first.ends_with("/peak_memory_bytes");
    });
    return all;
  };
  const json fresh = findings_of(run(line + " --checkpoint $out/fresh"));
  const std::string resume = line + " --checkpoint $out/c --resume --stats";
  const ToolRun first = run("cp " + file + " $out/c; " + resume);
  const std::string jdk = "grep -ao 'a class library of [0-9]* bytes' ";
  if (run(jdk + file).out != run(jdk + "$out/fresh").out) {
    EXPECT_EQ(first.exit_code, 2) << first.err;
    EXPECT_EQ(run("cmp $out/c " + file).exit_code, 0);
    return;
  }
  EXPECT_EQ(findings_of(first), fresh);
  EXPECT_TRUE(says(first, "its units are done again")) << first.err;
  EXPECT_EQ(run("cmp $out/c.old " + file).exit_code, 0);
  const ToolRun second = run(resume);
  EXPECT_EQ(findings_of(second), fresh);
  EXPECT_FALSE(says(second, "its units are done again")) << second.err;
  if (line.starts_with("heapsum run ")) return;  // it prints its units only under MPI
  EXPECT_TRUE(says(second, "rank 0: 0 units")) << second.err;
}

enum class Language : std::uint8_t { javalite, java };

/// Returns how many commands of the list are in that language.
std::size_t try_each(const std::string& commit, const std::string& list, Language language) {
  std::size_t count = 0;
  for (const json& command : json::parse(stored(list, commit))) {
    if (command.contains("needs_jdk") != (language == Language::java)) continue;
    command.contains("file") ? expect_resumed(command, commit) : expect_same_end(command, commit);
    ++count;
  }
  return count;
}

TEST(Compatibility, StoredCommandsGiveTheirExitCodesKeysAndColumns) {
  EXPECT_EQ(try_each(kFirst, "commands.json", Language::javalite), 36U);
  EXPECT_EQ(try_each(kSecond, "commands.json", Language::javalite), 4U);
  EXPECT_EQ(try_each(kThird, "commands.json", Language::javalite), 3U);
  EXPECT_EQ(try_each(kFourth, "commands.json", Language::javalite), 5U);
  EXPECT_EQ(try_each(kFifth, "commands.json", Language::javalite), 5U);
  EXPECT_EQ(try_each(kSixth, "commands.json", Language::javalite), 7U);
  EXPECT_EQ(try_each(kSeventh, "commands.json", Language::javalite), 8U);
  EXPECT_EQ(try_each(kEighth, "commands.json", Language::javalite), 5U);
  EXPECT_EQ(try_each(kNinth, "commands.json", Language::javalite), 5U);
  EXPECT_EQ(try_each(kTenth, "commands.json", Language::javalite), 5U);
}

TEST(Compatibility, StoredCommandsOnJavaDoToo) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kFirst, "commands.json", Language::java), 6U);
}

TEST(Compatibility, StoredScansComparisonsBaselinesAndJavaWitnessesKeepWorking) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kSecond, "commands.json", Language::java), 9U);
}

TEST(Compatibility, StoredGeneratedTestsAreReplacedAndStoredBugsStayKnown) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kThird, "commands.json", Language::java), 6U);
}

TEST(Compatibility, StoredBaselinesOfCheckApplyAndTestsWithoutAChecksumAreKept) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kFourth, "commands.json", Language::java), 7U);
}

TEST(Compatibility, StoredBaselinesExcuseOnlyTheirClauseAndUneditedTestsAreReplaced) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kFifth, "commands.json", Language::java), 13U);
}

TEST(Compatibility, StoredSearchesOfStatesBaselinesAndTestsOfEquivKeepWorking) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kSixth, "commands.json", Language::java), 9U);
}

TEST(Compatibility, StoredReportsAndBaselinesOfBuiltInputsKeepWorking) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kSeventh, "commands.json", Language::java), 11U);
}

TEST(Compatibility, StoredRefusalsAndComparisonsOfBuiltInputsKeepWorking) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kEighth, "commands.json", Language::java), 11U);
}

TEST(Compatibility, StoredBaselinesOfKeptInvariantsExcuseOnlyTheirMethod) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kNinth, "commands.json", Language::java), 10U);
}

TEST(Compatibility, StoredReportsOfProofsForEverySizeKeepTheirKeys) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kTenth, "commands.json", Language::java), 11U);
}

TEST(Compatibility, StoredCertificatesAndNewOnesPassTheSameCheck) {
  for (const std::string& commit : {kSeventh, kEighth, kNinth, kTenth}) {
    const ScratchFolder out;
    const ToolRun written =
        in_files(commit, out,
                 "cp sort.smt2 $out/new.smt2; echo '; stored' >> $out/new.smt2; "
                 "heapsum diff sort.javalite --k 2 --accept unwind --certificate $out/new.smt2 && "
                 "! grep -qx '; stored' $out/new.smt2");
    ASSERT_EQ(written.exit_code, 0) << commit << written.out << written.err;
    for (const std::string solver : {"z3 ", "cvc5 --incremental "})
      for (const std::string file : {"sort.smt2", "$out/new.smt2"})
        EXPECT_EQ(in_files(commit, out, solver + file + " 2>&1 | sort -u").out, "unsat\n")
            << commit << solver << file;
  }
}

TEST(Compatibility, StoredQueriesHaveTheSameAnswersOnAStoredSummaryAndANewOne) {
  const ScratchFolder out;
  for (const std::string summary : {"cat insert.smt2", "heapsum run splice.javalite --format smt2"})
    EXPECT_EQ(in_files(kThird, out, summary + " | cat - queries.smt2 | z3 -in").out,
              stored("reports/answers.txt", kThird))
        << summary;
}

TEST(Compatibility, StoredCheckpointsResumeWithTheFindingsOfAFreshRun) {
  EXPECT_EQ(try_each(kSecond, "checkpoints.json", Language::javalite), 2U);
  EXPECT_EQ(try_each(kSeventh, "checkpoints.json", Language::javalite), 2U);
  EXPECT_EQ(try_each(kEighth, "checkpoints.json", Language::javalite), 1U);
}

TEST(Compatibility, StoredCheckpointsOfJavaDoToo) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kSecond, "checkpoints.json", Language::java), 2U);
}

TEST(Compatibility, StoredCheckpointsOfBuiltInputsAndEquivDoToo) {
  HS_NEEDS_JDK();
  EXPECT_EQ(try_each(kSeventh, "checkpoints.json", Language::java), 2U);
}

const std::map<std::string, Words> kReportsBySchema{
    {"findings.schema.json", {"run", "run-exceptions", "run-heap", "run-witness"}},
    {"check.schema.json", {"check", "check-contracts", "check-jml"}},
    {"comparison.schema.json", {"compare"}},
    {"effects.schema.json", {"effects"}},
    {"probability.schema.json", {"prob-operations", "prob-usage"}}};

void expect_valid(const std::string& commit, const std::map<std::string, Words>& by_schema) {
  for (const auto& [schema, reports] : by_schema)
    for (const std::string& name : reports) {
      const json report = json::parse(stored("reports/" + name + ".json", commit));
      EXPECT_EQ(JsonSchema(schema).complaint(report), "") << commit << ": " << name;
    }
}

TEST(Compatibility, StoredReportsAreValidByTheSchemas) { expect_valid(kFirst, kReportsBySchema); }

TEST(Compatibility, StoredReportsOfLaterCommandsAreValidToo) {
  expect_valid(
      kSeventh,
      {{"findings.schema.json", {"run", "run-any-depth"}},
       {"check.schema.json",
        {"check", "check-built", "check-built-bug", "check-built-excused", "check-excused"}},
       {"comparison.schema.json", {"compare"}},
       {"equiv.schema.json", {"equiv-java"}},
       {"scan.schema.json", {"scan"}}});
  expect_valid(
      kEighth,
      {{"findings.schema.json", {"run", "run-brief"}},
       {"check.schema.json",
        {"check", "check-built", "check-built-excluded", "check-built-excused", "check-excused"}},
       {"equiv.schema.json", {"equiv-built", "equiv-built-different"}},
       {"scan.schema.json", {"scan"}}});
  expect_valid(kNinth, {{"findings.schema.json", {"run"}},
                        {"check.schema.json", {"check", "check-built", "check-excused"}},
                        {"equiv.schema.json", {"equiv-built-different"}},
                        {"scan.schema.json", {"scan"}}});
  expect_valid(kTenth,
               {{"findings.schema.json", {"run"}},
                {"check.schema.json", {"check", "check-built", "check-excused", "check-kept"}},
                {"equiv.schema.json", {"equiv-built-different"}},
                {"scan.schema.json", {"scan"}}});
}

TEST(Compatibility, SchemasAllowFurtherKeysAndOurTestsDoNot) {
  for (const auto& [schema, reports] : kReportsBySchema) {
    const json flat = json::parse(std::ifstream(root() / "docs" / schema)).flatten();
    for (const auto& [path, value] : flat.items())
      EXPECT_FALSE(path.ends_with("/additionalProperties") && value == false) << schema << path;
    EXPECT_NE(flat["/description"].dump().find("keeps schema_version"), std::string::npos);
    json report = json::parse(stored("reports/" + reports[0] + ".json"));
    report["undocumented"] = 1;
    EXPECT_NE(JsonSchema(schema).complaint(report), "") << schema;
  }
}

TEST(Compatibility, TheInputOfAStoredDefectStillFails) {
  const json defects = json::parse(stored("reports/check.json"))["defects"];
  ASSERT_FALSE(defects.empty());
  for (const json& defect : defects) {
    const ScratchFile heap(defect["input"].dump(), ".json");
    const json run = findings((release() / "files/pair.javalite").string(),
                              {"--mode", "concrete", "--heap", heap.name()});
    EXPECT_EQ(run["paths"][0]["outcome"], defect["kind"]);
    EXPECT_EQ(run["paths"][0]["where"], defect["where"]);
  }
}

}  // namespace
}  // namespace heapsum::testing::stored_commands_test
