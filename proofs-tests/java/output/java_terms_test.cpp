// SPDX-License-Identifier: Apache-2.0
// Reports about Java speak Java: values, names, steps, and the line of a failure inside a library.
#include <map>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "java/java_programs.hpp"
#include "java/marked_defects.hpp"
#include "samples.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::java_terms_test {
namespace {

using Json = nlohmann::json;

const char* const kValues = "proofs-tests/java/output/Values.java";

Json checked(const std::string& file, std::vector<std::string> more = {}) {
  more.insert(more.begin(), {"check", file, "--report", "json"});
  const ToolRun run = heapsum(more);
  EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
  return Json::parse(run.out);
}

TEST(JavaTerms, CounterexamplesHaveJavasValues) {
  HS_NEEDS_JDK();
  std::map<std::string, std::string> calls;
  std::map<std::string, Json> conditions;
  const Json found = checked(kValues, {"--bounds", "fixed", "--induction", "off"});
  for (const Json& d : found["defects"]) {
    const std::string call = d["call"];
    calls[call.substr(0, call.find(" with "))] = call.substr(call.find(" with ") + 6);
    conditions[d["entry"]] = d["condition"];
  }
  const std::map<std::string, std::string> expected{
      {"Values.string(s)", R"(s = "a\"")"},
      {"Values.letter(c)", "c = 'é'"},
      {"Values.list(list)", "list = [7]"},
      {"Values.items(items)", "items = [new Item], items.get(0).größe = 4"},
      {"Values.map(map)", "map = {1=2}"},
      {"Values.empty(a)", "a = new int[0]"},
      {"Values.pair(a)", "a = new int[]{3, 4}"},
      {"Values.same(a, b)", "a = new int[1], b = a"},
      {"Values.constant(suit)", "suit = Suit.SPADES"},
      {"Values.sentinel(item)", "item = Values.NONE"},
      {"Values.with$dollar(x$y)", "x$y = new Item, x$y.a$b = 5"},
      {"Values.stub(source)", "source = new SourceStub, call 1 of source.next = 6"}};
  EXPECT_EQ(calls, expected);
  EXPECT_EQ(conditions["Values.string"],
            Json({"s != null", R"(s.length() = 2 and s.charAt(0) = 'a' and s.charAt(1) = '"')"}));
  EXPECT_EQ(conditions["Values.constant"].back(), "suit = Suit.SPADES");
  EXPECT_EQ(conditions["Values.sentinel"].back(), "item = Values.NONE");
}

TEST(JavaTerms, AVoidMethodReturnsNoValueAndItsConstantsAreNoEffects) {
  HS_NEEDS_JDK();
  const std::string run = heapsum({"run", kValues, "--entry", "label"}).out;
  EXPECT_NE(run.find("path 1  returned\n"), std::string::npos) << run;
  EXPECT_NE(run.find(R"(name: "none")"), std::string::npos) << run;
  const std::string effects = heapsum({"effects", kValues, "--entry", "label"}).out;
  EXPECT_NE(effects.find(R"( → "none")"), std::string::npos) << effects;
  EXPECT_EQ(effects.find("Constants"), std::string::npos) << effects;
}

TEST(JavaTerms, AnAllocatedListIsShownByItsElements) {
  HS_NEEDS_JDK();
  const std::string run = heapsum({"run", kValues, "--entry", "made"}).out;
  EXPECT_NE(run.find(R"(size: 2, [0]: "x", [1]: Suit.HEARTS)"), std::string::npos) << run;
}

TEST(JavaTerms, ATraceHasTheUsersStepsWithTheirSubjects) {
  HS_NEEDS_JDK();
  const Json found = checked(kValues, {"--entry", "string", "--replay", "off"});
  std::vector<std::string> steps;
  for (const Json& step : found["defects"][0]["decisions"]) {
    EXPECT_EQ(step["where"]["file"], "Values.java");
    steps.push_back(
        fmt::format("{} {}", step["subject"].get<std::string>(), step["result"].dump()));
  }
  EXPECT_EQ(steps, (std::vector<std::string>{"s == null false", "s false",
                                             R"(s.equals("a\"") true)", "0 true"}));
}

TEST(JavaTerms, AFrameFailureListsOnlyFieldsOfTheSource) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Till.java", std::string_view(R"(class Till {
    private int sum;
    private int[] recent = new int[1];
    //@ requires n == 2 && sum == 0 && recent[0] == 0;
    //@ assignable sum;
    void add(int n) { sum += n; recent[0] = n; }
  })"));
  EXPECT_EQ(checked(file, {"--entry", "add", "--replay", "off"})["defects"][0]["values"],
            Json({"this.sum: 0 → 2", "this.recent[0]: 0 → 2"}));
}

TEST(JavaTerms, AnAssertionOrPostconditionThatHoldsPasses) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Holds.java", std::string_view(R"(class Holds {
    int n;
    //@ ensures n == \old(n) >> 1;
    void down() { n >>= 1; }
    static void either(int x) {
      assert x == x || x > 3;
      if (x != x) {
        assert x > 0;
      }
    }
  })"));
  const Json found = Json::parse(heapsum({"check", file, "--report", "json"}).out);
  std::map<int, std::string> standings;
  for (const Json& p : found["properties"]) {
    EXPECT_NE(p["kind"], "uncaught exception") << p;
    if (p["kind"] != "null dereference") standings[p["where"]["line"]] = p["standing"];
  }
  EXPECT_EQ(standings, (std::map<int, std::string>{{3, "pass"}, {6, "pass"}, {8, "not reached"}}));
}

/// Each line of a defect, and the file in which it is thrown.
std::set<std::pair<int, std::string>> thrown_from(const Json& found) {
  std::set<std::pair<int, std::string>> all;
  std::set<int> lines;
  std::set<int> failing;
  for (const Json& d : found["defects"]) {
    all.emplace(d["where"]["line"], d.value("thrown_at", Json::object()).value("file", ""));
    lines.insert(d["where"]["line"].get<int>());
  }
  for (const Json& p : found["properties"])
    if (p["standing"] == "fail") failing.insert(p["where"]["line"].get<int>());
  EXPECT_EQ(failing, lines);
  EXPECT_EQ(all.size(), found["defects"].size());
  return all;
}

TEST(JavaTerms, EachCallThatFailsInTheJdkIsADefectAndAProperty) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Twice.java", std::string_view(R"(import java.util.Objects;
    class Twice {
      static void both(Object a, Object b) {
        Objects.requireNonNull(a);
        Objects.requireNonNull(b);
      }
      static int second(String s) {
        if (s == null || s.charAt(0) != '+') return 0;
        return s.charAt(1);
      }
    })"));
  EXPECT_EQ(thrown_from(checked(file)),
            (std::set<std::pair<int, std::string>>{{4, "Objects.java"},
                                                   {5, "Objects.java"},
                                                   {8, "StringLatin1.java"},
                                                   {9, "StringLatin1.java"}}));
  const std::string run = heapsum({"run", file, "--entry", "both"}).out;
  EXPECT_NE(run.find("at Twice.java:5  Objects.requireNonNull(b)\n  thrown   at Objects.java:"),
            std::string::npos)
      << run;
}

TEST(JavaTerms, AFailureInAJarIsShownAtTheUsersLineUnlessTheJarIsChecked) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const Compiled library(folder.write("Must.java", std::string_view(R"(package lib;
    public class Must {
      public static int positive(int n) { if (n <= 0) throw new IllegalArgumentException(); return n; }
      public static int even(int n) { assert n % 2 == 0; return n; }
    })")));
  const std::string jar = folder.path("must.jar");
  ASSERT_EQ(
      shell(fmt::format("cd {} && python3 -m zipfile -c {} lib", library.path(), jar)).exit_code,
      0);
  const std::string user = folder.write("User.java", std::string_view(R"(class User {
      static int one(int a) { return lib.Must.positive(a); }
      static int two(int b) { return lib.Must.positive(b - 1); }
      static int three(int c) { return lib.Must.even(c); }
    })"));
  using Thrown = std::set<std::pair<int, std::string>>;
  EXPECT_EQ(thrown_from(checked(user, {"-cp", jar})),
            (Thrown{{2, "Must.java"}, {3, "Must.java"}, {4, "Must.java"}}));
  EXPECT_EQ(thrown_from(checked("lib.Must", {"-cp", jar, "--replay", "off"})),
            (Thrown{{3, ""}, {4, ""}}));
}

TEST(JavaTerms, MessagesHaveTheCharactersLoopsAndSwitchesOfTheSource) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const Json found = checked(folder.write("Words.java", std::string_view(R"(class Words {
      static int space(String s) { return s == null ? 0 : 1 / s.indexOf(' '); }
      static int digit(char c) { return 1 / (c - '0'); }
      static int pick(String s) { switch (s) { case "a": return 1; default: return 0; } }
      static void drain(java.util.ArrayList<String> all) {
        if (all != null) for (String one : all) all.clear();
      }
    })")),
                             {"--max-work", "2000000"});
  std::set<std::string> texts;
  for (const Json& d : found["defects"]) texts.insert(d["where"]["text"].get<std::string>());
  EXPECT_EQ(texts, (std::set<std::string>{"1 / s.indexOf(' ')", "1 / (c - '0')", R"(s.equals("a"))",
                                          "for (... : all)"}));
}

class ExampleOutputs : public ::testing::TestWithParam<const char*> {};

INSTANTIATE_TEST_SUITE_P(Folders, ExampleOutputs,
                         ::testing::Values("examples/java", "examples/java/artemis",
                                           "examples/contracts", "examples/invariants",
                                           "examples/probability", "examples/specifications",
                                           "proofs-tests/java/output"));

TEST_P(ExampleOutputs, HaveNoInternalName) {
  HS_NEEDS_JDK();
  const std::vector<std::string> sources = sample_of(java_sources(GetParam()));
  ASSERT_FALSE(sources.empty());
  const ToolRun run = shell(fmt::format("python3 proofs-tests/java/output/internal_names.py {}",
                                        fmt::join(sources, " ")));
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_EQ(run.out, "");
}

}  // namespace
}  // namespace heapsum::testing::java_terms_test
