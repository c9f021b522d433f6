// SPDX-License-Identifier: Apache-2.0
// The concrete pass of heapsum scan, the prefixes that it leaves to the symbolic search, and the labels that both give.
#include <map>
#include <set>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <heapsum/cage/command.hpp>

#include "java/java_tests.hpp"

namespace heapsum::testing::passes_test {
namespace {

using nlohmann::json;
using Lines = std::set<int>;

std::string source(const std::string& name) {
  return "proofs-tests/java/scan/concrete/" + name + ".java";
}

json scanned(const std::string& file, const std::string& options) {
  return json::parse(
      shell(fmt::format("heapsum scan {} --max-work 6000000 --format json {}", file, options)).out);
}

Lines marked(const std::string& file) {
  Lines all;
  int number = 0;
  for (const std::string& line : lines_of(content(root() / file)))
    if (++number; line.ends_with("// bug")) all.insert(number);
  return all;
}

Lines bugs(const json& found) {
  Lines all;
  for (const json& f : found["findings"]) all.insert(f["where"]["line"].get<int>());
  return all;
}

json of_entry(const json& all, const std::string& method) {
  for (const json& one : all)
    if (one["entry"].get<std::string>().ends_with("." + method)) return one;
  return {};
}

class ScanPasses : public ::testing::Test {
 protected:
  void SetUp() override {
    HS_NEEDS_JDK();
    if (const std::string lacks = cage::why_no_cage(); !lacks.empty()) GTEST_SKIP() << lacks;
  }

  ScratchFolder folder_;
};

TEST_F(ScanPasses, TheConcreteOneBuildsAndShrinksInputsAlikeForEveryNumberOfJobs) {
  const json found =
      scanned(source("Inputs"), "--search concrete -j 1 -o " + folder_.path("tests"));
  EXPECT_EQ(bugs(found), marked(source("Inputs")));
  EXPECT_EQ(of_entry(found["findings"], "fields")["call"], "Inputs.fields(\";\");");
  EXPECT_EQ(of_entry(found["findings"], "digits")["java"][0],
            "Inputs.Host host = new Inputs.Host(\"1.1.1.1\");");
  EXPECT_EQ(scanned(source("Inputs"), "--search concrete -j 3")["findings"], found["findings"]);
  HS_NEEDS_JUNIT();
  const ToolRun compiled =
      shell(fmt::format("{} -cp /usr/share/java/junit4.jar -d {} {} {}/*.java", jdk_tool("javac"),
                        folder_.path("classes"), source("Inputs"), folder_.path("tests")));
  EXPECT_EQ(compiled.exit_code, 0) << compiled.err;
}

TEST_F(ScanPasses, TheConcreteOneSurvivesUnrulyMethodsAndShowsOnlyWhatFailsAlone) {
  const json found = scanned(source("Unruly"), "--search concrete -j 1");
  EXPECT_EQ(bugs(found), marked(source("Unruly")));
  EXPECT_EQ(found["counts"]["unconfirmed"], 1);
  EXPECT_EQ(of_entry(found["methods"], "exit")["because"], "a call ends the JVM");
  EXPECT_EQ(of_entry(found["methods"], "sleep")["because"], "a call sleeps or waits");
}

TEST_F(ScanPasses, TheConcreteOneLeavesTheSandboxOnlyWhenReplaysAreTrusted) {
  const std::string kept = folder_.write("kept", std::string("mine"));
  const std::string file =
      folder_.write("Tidy.java", "class Tidy { static int run(int n) { new java.io.File(\"" + kept +
                                     "\").delete(); return 1 / n; } }");
  EXPECT_EQ(of_entry(scanned(file, "--search concrete")["methods"], "run")["called"], true);
  EXPECT_EQ(content(kept), "mine");
  EXPECT_EQ(bugs(scanned(file, "--search concrete --replay trusted")), Lines({1}));
  EXPECT_FALSE(std::filesystem::exists(kept));
  EXPECT_EQ(heapsum({"scan", file, "--search", "concrete", "--replay", "off"}).exit_code, 1);
}

TEST_F(ScanPasses, AMainMethodThatRunsLongIsNoEndlessLoop) {
  const std::string file = folder_.write(
      "Bench.java",
      std::string(
          "public class Bench { static double sum; public static void main(String[] a) { "
          "for (long i = 0; i < 90_000_000_000L; i++) sum += i; }\n"
          "public static void again() { for (long i = 0; i < 90_000_000_000L; i++) sum += i; } }"));
  const json found = scanned(file, "--search concrete -j 1");
  EXPECT_EQ(of_entry(found["methods"], "main")["called"], true);
  EXPECT_EQ(bugs(found), Lines());
}

TEST_F(ScanPasses, ALoopOverAllPermutationsIsNoEndlessLoop) {
  const std::string file = folder_.write(
      "Orders.java",
      std::string("public class Orders { public long all() { return count(18); }\n"
                  "private static long count(int left) { long n = 1;\n"
                  "for (int i = 0; i < left; i++) n += count(left - 1);\nreturn n; } }"));
  const json found = scanned(file, "--search concrete -j 1");
  EXPECT_EQ(of_entry(found["methods"], "all")["called"], true);
  EXPECT_EQ(bugs(found), Lines());
}

TEST_F(ScanPasses, TheConcreteOneKeepsAnInfiniteArgumentAndTheStringsOfOtherSearches) {
  const json found = scanned(source("Carried"), "--search concrete -j 1");
  EXPECT_EQ(bugs(found), marked(source("Carried")));
  EXPECT_EQ(of_entry(found["findings"], "climb")["call"],
            "Carried.climb(Double.NEGATIVE_INFINITY);");
}

TEST_F(ScanPasses, TheConcreteOneChangesNumbersInAStringAlsoBesideTheSymbolicOne) {
  for (const std::string passes : {"--search concrete", ""}) {
    const ToolRun run =
        shell("heapsum scan --timeout 0 --format json " + source("Stamp") + " " + passes);
    EXPECT_EQ(bugs(json::parse(run.out)), marked(source("Stamp"))) << passes;
  }
}

TEST_F(ScanPasses, EachPassesArgumentsThatFitEachOther) {
  for (const std::string pass : {"concrete", "symbolic"}) {
    const json found = scanned(source("Fitting"), "-j 1 --search " + pass);
    EXPECT_EQ(bugs(found), marked(source("Fitting"))) << pass;
    EXPECT_EQ(of_entry(found["findings"], "shifted")["call"],
              "Fitting.shifted(new int[] {0}, new int[] {0});")
        << pass;
  }
}

TEST_F(ScanPasses, EachReportsAPositionThatLeavesTheArrayForAnArgumentInsideIt) {
  for (const std::string pass : {"concrete", "symbolic"})
    EXPECT_EQ(bugs(scanned(source("Positions"), "-j 1 --search " + pass)),
              marked(source("Positions")))
        << pass;
}

TEST_F(ScanPasses, EachExcusesAnEndlessLoopOnlyByALambdaWithAResult) {
  for (const std::string pass : {"concrete", "symbolic"}) {
    const json all =
        scanned(source("Pump"), "-j 1 --show bug,rejected --search " + pass)["findings"];
    // The symbolic pass replays no failure that the code itself excuses.
    const json excused = pass == "concrete" ? json("rejected argument") : json();
    EXPECT_EQ(of_entry(all, "await")["label"], excused) << pass;
    EXPECT_EQ(of_entry(all, "skipBlanks")["label"], excused) << pass;
    EXPECT_EQ(of_entry(all, "each")["label"], "bug") << pass;
  }
}

TEST_F(ScanPasses, BothTogetherFindWhatNeitherDoesAlone) {
  EXPECT_EQ(bugs(scanned(source("Vault"), "--include Vault.open")), marked(source("Vault")));
  for (const std::string pass : {"concrete", "symbolic"})
    EXPECT_EQ(bugs(scanned(source("Vault"), "--include Vault.open --search " + pass)), Lines())
        << pass;
}

TEST_F(ScanPasses, EachGivesTheSameLabelsGroupsAndFingerprints) {
  std::map<std::string, json> fingerprints;
  for (const std::string pass : {"concrete", "symbolic"}) {
    const json found = scanned(source("Evidence"), "-j 1 --show bug --search " + pass);
    const json& all = found["findings"];
    EXPECT_EQ(bugs(found), marked(source("Evidence"))) << pass;
    EXPECT_EQ(of_entry(all, "size")["group"], of_entry(all, "addAll")["group"]);
    EXPECT_NE(of_entry(all, "size")["group"], of_entry(all, "width")["group"]);
    for (const json& f : all) fingerprints[pass].push_back(f["fingerprint"]);
  }
  EXPECT_EQ(fingerprints["concrete"], fingerprints["symbolic"]);
}

TEST_F(ScanPasses, AnOverridingStepRunsThroughTheInheritedMethodsThatAreNotExcluded) {
  const std::string file = source("Filters");
  EXPECT_EQ(bugs(scanned(file, "--include Unquote.step")), marked(file));
  for (const std::string pass : {"concrete", "symbolic"}) {
    const json found = scanned(file, "--include Unquote --exclude Base.twice --search " + pass);
    EXPECT_EQ(bugs(found), marked(file)) << pass;
    EXPECT_EQ(of_entry(found["methods"], "apply")["called"], true) << pass;
    EXPECT_TRUE(of_entry(found["methods"], "twice").is_null()) << pass;
  }
}

TEST_F(ScanPasses, APublicClassRunsTheMethodsOfASuperclassThatIsNotPublic) {
  const std::string file = folder_.write(
      "Tray.java", std::string("public class Tray extends Holder { public Tray() {} }\n"
                               "abstract class Holder { private int[] cells; public int size() { "
                               "return cells.length; } }"));
  EXPECT_EQ(bugs(scanned(file, "--include Tray")), Lines({2}));
}

TEST_F(ScanPasses, ObjectsComeFromClassesThatAreNotIncluded) {
  EXPECT_EQ(bugs(scanned(source("Evidence"), "--replay off --include Evidence.density")).size(),
            1U);
}

TEST_F(ScanPasses, AGroupIsListedTogetherWithItsMostOrdinaryInputFirst) {
  const std::string out =
      shell("heapsum scan --replay off --max-work 2000000 " + source("Evidence")).out;
  EXPECT_LT(out.find("log.size()"), out.find("log.addAll(")) << out;
  EXPECT_NE(out.find("probably the same as at", out.find("log.addAll(")), std::string::npos) << out;
}

TEST_F(ScanPasses, AKnownFindingStaysKnownWithAnotherLabel) {
  const auto with = [&](const std::string& clause, const std::string& option) {
    const std::string file =
        folder_.write("T.java", "class T { static int f(int n) " + clause + " { return 1 / n; } }");
    return scanned(file,
                   "--replay off --show all " + option + " " + folder_.path("known"))["counts"];
  };
  EXPECT_EQ(with("throws ArithmeticException", "--write-baseline")["rejected_argument"], 1);
  EXPECT_EQ(with("", "--baseline")["known"], 1);
}

}  // namespace
}  // namespace heapsum::testing::passes_test
