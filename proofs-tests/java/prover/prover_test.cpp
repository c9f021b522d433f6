// SPDX-License-Identifier: Apache-2.0
// The prover alone on Java, with no search and no JVM to correct it; and what `check` makes of its results.
#include <algorithm>
#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/prover/targets.hpp>

#include "java/java_tests.hpp"

namespace heapsum::testing::prover_test {
namespace {

using Proofs = std::map<std::string, prover::Proof>;

#define HS_NEEDS_MODELLED_JDK() \
  HS_NEEDS_JDK();               \
  if (!says(shell("javac -version"), "javac 17")) GTEST_SKIP() << "javac is not of Java 17"

/// Returns those of the class's own methods, by their names.
Proofs proofs_of(const ScratchFolder& classes, const std::string& name) {
  programs::Wanted wanted;
  wanted.program = name;
  java_options(wanted).class_path = classes.path();
  wanted.purpose = programs::Purpose::judge;
  const auto list = programs::list_targets(wanted, "", 0);
  EXPECT_TRUE(list) << list.error();
  Proofs all;
  for (std::size_t at = 0; list && at < list.value().methods.size(); ++at)
    if (const programs::Entry& entry = list.value().methods[at];
        entry.owner == name && !entry.method.starts_with("lambda$"))
      all[entry.method.substr(0, entry.method.find('('))] =
          prover::prove(list.value(), at, {}).proof;
  return all;
}

void compile(const std::string& source, const ScratchFolder& into) {
  const ToolRun run = shell(jdk_tool("javac") + " -g -d " + into.path() + " " + source);
  ASSERT_EQ(run.exit_code, 0) << run.err;
}

std::size_t count_open(const prover::Proof& proof, const std::string& what) {
  return static_cast<std::size_t>(std::ranges::count(proof.open, what, &prover::Obligation::what));
}

TEST(ProverAlone, ProvesEverydayMethods) {
  HS_NEEDS_MODELLED_JDK();
  const ScratchFolder classes;
  compile("proofs-tests/java/prover/Everyday.java", classes);
  const Proofs all = proofs_of(classes, "Everyday");
  EXPECT_EQ(all.size(), 14U);
  for (const auto& [name, proof] : all)
    EXPECT_TRUE(proof.is_complete())
        << name << ": " << (proof.why_not ? *proof.why_not : proof.open[0].what);
}

TEST(ProverAlone, ProvesNoTrapAndEachFailsOnAJvm) {
  HS_NEEDS_MODELLED_JDK();
  const ScratchFolder classes;
  compile("proofs-tests/java/prover/Traps.java", classes);
  const ToolRun run = shell(jdk_tool("java") + " -ea -cp " + classes.path() + " TrapRunner");
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_EQ(run.out, "");
  const Proofs all = proofs_of(classes, "Traps");
  EXPECT_EQ(all.size(), 35U);
  for (const auto& [name, proof] : all) {
    EXPECT_FALSE(proof.is_complete()) << name;
  }
  const auto has_given_up = [](const auto& one) { return one.second.why_not.has_value(); };
  EXPECT_LE(std::ranges::count_if(all, has_given_up), 4) << "a doubt hides the traps";
}

TEST(ProverAlone, ProvesNothingOfObjectsThatItDoesNotModel) {
  HS_NEEDS_MODELLED_JDK();
  const ScratchFolder classes;
  compile("proofs-tests/java/prover/Doubts.java", classes);
  EXPECT_EQ(shell(jdk_tool("java") + " -ea -cp " + classes.path() + " Doubts").out, "10");
  Proofs all = proofs_of(classes, "Doubts");
  all.erase("main");
  EXPECT_EQ(all.size(), 10U);
  for (const auto& [name, proof] : all) {
    std::string why = proof.why_not.value_or("");
    for (const prover::Obligation& o : proof.open) why += o.what + "; ";
    const char* reason = name.ends_with("class") ? "superclass" : "AssertionError";
    if (name.starts_with("callback")) reason = "a call of an unknown";
    if (name.starts_with("immutable")) reason = "tags";
    EXPECT_NE(why.find(reason), std::string::npos) << name << ": " << why;
  }
}

void expect_all_proved_but_the_wrong(const Proofs& all) {
  for (const auto& [name, proof] : all) {
    EXPECT_EQ(proof.open.empty(), proof.is_complete())
        << name << ": " << proof.why_not.value_or("");
    EXPECT_EQ(proof.is_complete(), !name.ends_with("Wrong")) << name;
  }
}

TEST(ProverAlone, ProvesChoresAndNoneOfTheirFaultyTwins) {
  HS_NEEDS_MODELLED_JDK();
  const ScratchFolder classes;
  compile("proofs-tests/java/prover/Chores.java", classes);
  Proofs all = proofs_of(classes, "Chores");
  EXPECT_EQ(all.size(), 41U);
  EXPECT_EQ(count_open(all.at("shortestFirst"), "a sort with a comparator"), 1U);
  all.erase("shortestFirst");
  expect_all_proved_but_the_wrong(all);
}

TEST(ProverAlone, ProvesRecursionsAndNoneThatFailsOnAJvm) {
  HS_NEEDS_MODELLED_JDK();
  const ScratchFolder classes;
  compile("proofs-tests/java/prover/Recursions.java", classes);
  const ToolRun run = shell(jdk_tool("java") + " -ea -cp " + classes.path() + " RecursionRunner");
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_EQ(run.out, "");
  const Proofs all = proofs_of(classes, "Recursions");
  EXPECT_EQ(all.size(), 28U);
  expect_all_proved_but_the_wrong(all);
  EXPECT_EQ(count_open(all.at("depthWrong"), "the depth of the recursion of Recursions.count"), 1U);
}

TEST(ProverAlone, LeavesAFailureOpenInEachFaultyProgram) {
  HS_NEEDS_MODELLED_JDK();
  const std::string folder = "proofs-tests/java/prover/faulty";
  const ScratchFolder classes;
  compile(folder + "/*.java", classes);
  for (const auto& file : std::filesystem::directory_iterator(root() / folder))
    EXPECT_FALSE(proofs_of(classes, file.path().stem().string()).at("of").open.empty())
        << file.path();
}

void expect_planted_failures_open(int first_seed, std::size_t count,
                                  const std::string& in = "loops", std::size_t least_percent = 95) {
  const ScratchFolder classes;
  const ToolRun run = shell(fmt::format("python3 tools/prover/plant.py {} {} {} {}", classes.path(),
                                        first_seed, count, in));
  ASSERT_EQ(run.exit_code, 0) << run.err;
  std::size_t seen = 0, open = 0;
  for (int n = 0; seen < count && !::testing::Test::HasFailure(); ++n)
    for (const auto& [name, proof] : proofs_of(classes, fmt::format("Planted{}", n))) {
      ++seen;
      const bool is_open = count_open(proof, "IllegalMonitorStateException") == 1;
      const bool is_refused = std::ranges::count(proof.open, semantics::OutcomeKind::unsupported,
                                                 &prover::Obligation::kind) > 0;
      open += is_open ? 1 : 0;
      EXPECT_TRUE(is_open || is_refused || proof.why_not) << name;
      EXPECT_NE(proof.why_not, "no run of it ends") << name;
    }
  EXPECT_GE(open, count * least_percent / 100)
      << "the prover gives up too often for this to be a test";
}

TEST(ProverAlone, LeavesPlantedFailuresOpen) {
  HS_NEEDS_MODELLED_JDK();
  expect_planted_failures_open(0, 500);
}

TEST(ProverAlone, LeavesPlantedFailuresOfRecursionsOpen) {
  HS_NEEDS_MODELLED_JDK();
  expect_planted_failures_open(0, 100, "recursions", 90);
}

class ManyPlantedFailures : public ::testing::TestWithParam<int> {};

TEST_P(ManyPlantedFailures, StayOpen) {
  HS_NEEDS_MODELLED_JDK();
  expect_planted_failures_open(1000 * GetParam(), 500);
}

INSTANTIATE_TEST_SUITE_P(ProverAlone, ManyPlantedFailures, ::testing::Range(1, 10));

Proofs proofs_of_source(const std::string& members) {
  const ScratchFolder classes;
  compile(classes.write("T.java", "import java.util.*;\npublic class T {\n" + members + "\n}"),
          classes);
  return proofs_of(classes, "T");
}

TEST(ProverAlone, KeepsFailuresApartThatAFinallyThrowsAgain) {
  HS_NEEDS_MODELLED_JDK();
  const Proofs all = proofs_of_source(R"(
    public static void m(String a, String b, int[] calls) {
      if (calls == null || calls.length == 0) return;
      try { a.length(); b.length(); } finally { calls[0]++; }
    })");
  EXPECT_EQ(count_open(all.at("m"), "NullPointerException"), 2U);
  EXPECT_EQ(all.at("m").open.size(), 2U);
}

TEST(ProverAlone, FollowsAnExceptionOutOfARecursiveCall) {
  HS_NEEDS_MODELLED_JDK();
  const Proofs all = proofs_of_source(R"(
    private static int find(int n, int[] seen) {
      if (n <= 0) throw new IllegalStateException();
      try { return find(n - 1, seen); } finally { if (n == 30) seen[0] = 1; }
    }
    public static void caught(int n) { try { if (n < 99) find(n, new int[1]); } catch (IllegalStateException e) { } }
    public static void otherWrong(int n) { try { if (n == 90) find(n, new int[0]); } catch (IllegalStateException e) { } }
    public static void deepWrong(int n) { try { find(n, new int[1]); } catch (IllegalStateException e) { } }
    public static void writtenWrong(int n) {
      int[] seen = {0};
      try { if (n == 90) find(n, seen); } catch (IllegalStateException e) { assert seen[0] == 0; }
    })");
  EXPECT_EQ(all.size(), 4U);
  expect_all_proved_but_the_wrong(all);
  EXPECT_EQ(count_open(all.at("otherWrong"), "ArrayIndexOutOfBoundsException"), 2U)
      << "javac copies the finally";
  EXPECT_EQ(count_open(all.at("writtenWrong"), "AssertionError"), 1U);
}

TEST(ProverAlone, KnowsTheSignsAndZerosOfBitOperations) {
  HS_NEEDS_MODELLED_JDK();
  expect_all_proved_but_the_wrong(proofs_of_source(R"(
    public static void and(int a, int b) { if (a < 0 && b < 0) assert (a & b) < 0; }
    public static void andWrong(int a, int b) { if (a < 0) assert (a & b) < 0; }
    public static void or(int a, int b) { if (a != 0) assert (a | b) != 0; }
    public static void orWrong(int a, int b) { if (a == b) assert (a | b) == 0; }
    public static void xor(int a, int b) { if (a != b) assert (a ^ b) != 0; }
    public static void xorWrong(int a, int b) { if (a != 0) assert (a ^ b) != 0; })"));
}

TEST(ProverAlone, RefusesOnlyTheObjectsOfASubclassThatOverridesAModel) {
  HS_NEEDS_MODELLED_JDK();
  const Proofs all = proofs_of_source(R"(
    static class Plain extends HashSet<Integer> {}
    static class Blind extends HashSet<Integer> { public boolean contains(Object o) { return false; } }
    static class Bounded extends LinkedHashMap<Integer, Integer> {
      protected boolean removeEldestEntry(Map.Entry<Integer, Integer> e) { return true; }
    }
    public static void plain(int n) { Set<Integer> s = new Plain(); s.add(n); assert !s.add(n); }
    public static void blind(int n) { Set<Integer> s = new Blind(); s.add(n); assert s.add(n); }
    public static void given(Blind s) { if (s != null) assert s.add(1); }
    public static void bounded(int n) { Bounded m = new Bounded(); m.put(n, n); assert !m.isEmpty(); })");
  EXPECT_TRUE(all.at("plain").is_complete());
  EXPECT_EQ(count_open(all.at("blind"), "a subclass that overrides a method of HashSet"), 1U);
  EXPECT_EQ(count_open(all.at("given"), "a subclass that overrides a method of HashSet"), 1U);
  EXPECT_EQ(count_open(all.at("bounded"), "a subclass that overrides a method of LinkedHashMap"),
            1U);
}

TEST(ProverAlone, AdmitsFewerNestedCallsOfALargeFrame) {
  HS_NEEDS_MODELLED_JDK();
  std::string variables = "long v = 0";
  for (int i = 0; i < 200; ++i) variables += fmt::format(", v{} = 0", i);
  const Proofs all = proofs_of_source("private static void down(int n) { " + variables +
                                      R"(; if (n > 0) down(n - 1); }
    public static void shallow(int n) { if (n < 50) down(n); }
    public static void deepWrong(int n) { if (n < 900) down(n); })");
  EXPECT_TRUE(all.at("shallow").is_complete());
  EXPECT_EQ(count_open(all.at("deepWrong"), "the depth of the recursion of T.down"), 1U);
}

TEST(ProverAlone, RunsAnInitializerLateIfItReadsWhatMainWrites) {
  HS_NEEDS_MODELLED_JDK();
  const auto is_proved = [](const std::string& claim) {
    return proofs_of_source(fmt::format(R"(
      private static int count;
      private static class Late {{ static final int SEEN = count; }}
      public static void main(String[] words) {{ count = 7; assert Late.SEEN == {}; }})",
                                        claim))
        .at("main")
        .is_complete();
  };
  EXPECT_FALSE(is_proved("0"));
  EXPECT_TRUE(is_proved("7"));
}

nlohmann::json checked_loop(const std::string& before, const std::string& inside,
                            const std::vector<std::string>& more = {}) {
  std::vector<std::string> options{"--entry", "m", "--max-work", "2000000"};
  options.insert(options.end(), more.begin(), more.end());
  return checked_java(fmt::format("import java.util.*;\n"
                                  "class T {{ static int m(List<String> all) {{ int n = 0; {}\n"
                                  "for (String s : all)\n"
                                  "{{ {} }} return n; }} }}",
                                  before, inside),
                      options);
}

const std::string kNotNull = "if (all == null) return 0;";
const std::string kCounts = "if (s != null) n += s.trim().length();";

TEST(ProverInCheck, AProofMakesAMethodOnListsSafeUnlessInductionIsOff) {
  HS_NEEDS_MODELLED_JDK();
  const nlohmann::json found = checked_loop(kNotNull, kCounts);
  EXPECT_EQ(found["verdict"], "safe");
  EXPECT_EQ(found["methods"][0]["proof"]["result"], "proved");
  EXPECT_TRUE(found["assumptions"].dump().contains("type-arguments"));
  const nlohmann::json without = checked_loop(kNotNull, kCounts, {"--induction", "off"});
  EXPECT_EQ(without["verdict"], "inconclusive");
  EXPECT_FALSE(without["methods"][0].contains("proof"));
}

TEST(ProverInCheck, EachCorrectProgramIsSafeWithLittleWork) {
  HS_NEEDS_MODELLED_JDK();
  for (const auto& file :
       std::filesystem::directory_iterator(root() / "proofs-tests/java/prover/correct")) {
    const ToolRun run = heapsum(
        {"check", file.path().string(), "--entry", "of", "-j", "1", "--max-work", "2000000"});
    EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  }
}

TEST(ProverInCheck, AFailureBeyondTheBoundsIsNamedAsNotProved) {
  HS_NEEDS_MODELLED_JDK();
  const nlohmann::json found =
      checked_loop(kNotNull, "assert ++n != 100000;", {"--bounds", "fixed"});
  EXPECT_EQ(found["verdict"], "inconclusive");
  const nlohmann::json& open = found["methods"][0]["proof"]["open"];
  ASSERT_EQ(open.size(), 1U);
  EXPECT_EQ(open[0]["failure"], "AssertionError");
  EXPECT_EQ(open[0]["where"]["line"], 4);
}

TEST(ProverInCheck, ARemovalFromAnEmptyMapHidesNoLaterFailure) {
  HS_NEEDS_JDK();
  const nlohmann::json found = checked_java(R"(
    class T { static void m(int n) {
      new java.util.HashMap<String, String>().remove("a");
      for (int i = 0; i < n; i++) assert i != 70; } })",
                                            {"--bounds", "fixed"});
  EXPECT_TRUE(std::ranges::any_of(found["properties"], [](const nlohmann::json& p) {
    return p["kind"] == "assertion failure" && p["standing"] == "open";
  }));
}

TEST(ProverInCheck, ConfirmedDefectsDecideAMethodOnlyIfTheyAreAllThatIsOpen) {
  HS_NEEDS_MODELLED_JDK();
  const auto has_reasons = [](const std::string& inside) {
    const nlohmann::json found = checked_loop("", inside, {"--bounds", "fixed"});
    EXPECT_EQ(found["verdict"], "violation");
    return !found["methods"][0]["reasons"].empty();
  };
  EXPECT_FALSE(has_reasons(kCounts));
  EXPECT_FALSE(has_reasons("n += s.length();"));
  EXPECT_TRUE(has_reasons("n += s.length(); String t = n == 100000 ? null : s; t.isEmpty();"));
}

TEST(ProverInCheck, AnExcusedDefectDoesNotStandForItsLineAtAllSizes) {
  HS_NEEDS_MODELLED_JDK();
  const nlohmann::json found =
      checked_java(R"(
    class T { static void m(String s) {
      String t = s != null && s.length() > 100000 ? null : s;
      t.trim(); } })",
                   {"--entry", "m", "--fail-on", "bug", "--bounds", "fixed"});
  EXPECT_EQ(found["excused"]["verdict_of_rest"], "inconclusive");
}

}  // namespace
}  // namespace heapsum::testing::prover_test
