// SPDX-License-Identifier: Apache-2.0
// `heapsum equiv` on Java: the pairs of this folder against their labels, the seeded faults, and each way to name versions.
#include <map>
#include <regex>

#include <fmt/format.h>

#include "java/java_tests.hpp"
#include "json_schema.hpp"

namespace heapsum::testing::equiv_test {
namespace {

using Json = nlohmann::json;
using Verdicts = std::map<std::string, std::string>;

const std::string kHere = "proofs-tests/java/equivalence/";
const std::string kOld = "examples/versions/old", kNew = "examples/versions/new";

Json compared(const std::string& before, const std::string& after,
              std::vector<std::string> more = {}) {
  more.insert(more.begin(), {"equiv", before, after, "--timeout", "0", "--second-opinion", "off",
                             "--format", "json"});
  const ToolRun run = heapsum(more);
  Json found = Json::parse(run.out, nullptr, false);
  if (!found.is_object()) {
    ADD_FAILURE() << run.err;
    return Json::object();
  }
  EXPECT_EQ(JsonSchema("equiv.schema.json").complaint(found), "");
  const Json& verdict = found["verdict"];
  EXPECT_EQ(run.exit_code, verdict == "different" ? 10 : verdict == "inconclusive" ? 5 : 0);
  return found;
}

Json compared_case(const std::string& name, const std::vector<std::string>& more = {}) {
  return compared(kHere + "cases/old/" + name + ".java", kHere + "cases/new/" + name + ".java",
                  more);
}

/// By method, the first word of its verdict.
Verdicts verdicts(const Json& found) {
  Verdicts all;
  for (const Json& m : found.at("methods")) {
    const std::string verdict = m["verdict"];
    all[m["entry"]] = verdict.substr(0, verdict.find(' '));
  }
  return all;
}

TEST(Equiv, ARefactoringThatIsWrongOnlyUnderAliasingIsDifferent) {
  HS_NEEDS_JDK();
  const Json difference = compared_case("Move").at("methods").at(0).at("differences").at(0);
  EXPECT_TRUE(std::regex_search(difference["condition"].dump(), std::regex("to = from|from = to")))
      << difference["condition"];
  EXPECT_EQ(difference["likely_fix"], false);
}

TEST(Equiv, TheOrderOfAllocationMakesNoDifference) {
  HS_NEEDS_JDK();
  EXPECT_EQ(compared_case("Two")["verdict"], "equivalent");
}

TEST(Equiv, AConditionMayComeFromAnArrayThatOnlyTheOldVersionAllocates) {
  HS_NEEDS_JDK();
  const ScratchFolder before, after;
  const auto source = [](const std::string& index) {
    return "class Last { static int of(int[] a) { int i = a[" + index +
           "]; return (new int[1])[i]; } }";
  };
  const ToolRun run = heapsum({"equiv", before.write("Last.java", source("a.length - 1")),
                               after.write("Last.java", source("a.length"))});
  EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
}

TEST(Equiv, ALoopAndARecursionAreEquivalentOnlyWithinAcceptedBounds) {
  HS_NEEDS_JDK();
  EXPECT_EQ(compared_case("Turn", {"--accept", "k,unwind"})["verdict"], "equivalent within bounds");
  EXPECT_EQ(compared_case("Turn", {"--k", "2"})["verdict"], "inconclusive");
}

TEST(Equiv, TheTimeoutEndsTheAnalysisOfTheClasses) {
  HS_NEEDS_JDK();
  const ToolRun run = heapsum({"equiv", kHere + "cases/old/Move.java",
                               kHere + "cases/new/Move.java", "--timeout", "0.000000001"});
  EXPECT_EQ(run.exit_code, 5) << run.out << run.err;
  EXPECT_NE(run.out.find("stopped the analysis of the classes"), std::string::npos) << run.out;
}

TEST(Equiv, OfFortyPairsAllButOneGetTheVerdictOfTheirLabel) {
  HS_NEEDS_JDK();
  const std::regex labelled(R"(// (equivalent|different).*\n[^(]* (\w+)\()");
  Verdicts labels;
  for (const std::string name : {"Bag", "Chain", "Table", "Tree"}) {
    const std::string text = content(root() / kHere / "pairs/new" / (name + ".java"));
    for (std::sregex_iterator m(text.begin(), text.end(), labelled), end; m != end; ++m)
      labels[name + "." + m->str(2)] = m->str(1);
  }
  EXPECT_EQ(labels.size(), 40U);
  labels["Bag.two"] = "inconclusive";  // a TreeMap can call a stub of Comparator
  EXPECT_EQ(
      verdicts(compared(kHere + "pairs/old", kHere + "pairs/new", {"--accept", "k,unwind,arrays"})),
      labels);
}

TEST(Equiv, ADifferenceIsFoundWhereverItHidesOrTheMethodIsInconclusive) {
  HS_NEEDS_JDK();
  Verdicts found = verdicts(
      compared(kHere + "features/old", kHere + "features/new",
               {"--accept", "k,unwind,arrays,calls", "--calls", "3", "--max-array-length", "2"}));
  for (const char* name : {"Caller.fail",   "Caller.outer",     "Counter.reset",
                           "Derived.rank",  "Fault.raise",      "Holder.Holder",
                           "Holder.has",    "Lazy.lower",       "Latest (call sequences)",
                           "Named.equals",  "Named$1.toString", "Seed.<clinit>",
                           "Shape.corners", "Shared.wipe",      "Texts.greet",
                           "Texts.mark",    "Texts.ordered",    "Texts.pick",
                           "Texts.tick",    "Texts.zero"})
    EXPECT_EQ(found[name], "different") << name;
  for (const char* name : {"Caller.choose", "Caller.deref", "Caller.guarded", "Copy.rank",
                           "Lazy.twice", "Light.next", "Tally (call sequences)", "Texts.boxed"})
    EXPECT_EQ(found[name], "equivalent") << name;
  for (const char* name :
       {"Marked", "Unclear.hash", "Unclear.local", "Unclear.newHash", "Unclear.sine",
        "Unclear.start", "Unclear.supplier", "Unclear.tell", "Unclear.wide(int)"})
    EXPECT_TRUE(found[name] == "inconclusive" || found[name] == "different") << name;
}

/// Compares a file of the folder `ledger` with the flags of the manual's CI job. Its comments have the verdicts.
void expect_as_labelled(const std::string& name, std::vector<std::string> flags = {}) {
  flags.insert(flags.end(), {"--accept", "k,unwind,arrays,calls"});
  const std::string after = kHere + "ledger/new/" + name, text = content(root() / after);
  const std::regex labelled(R"(// (.*): (\w+))");
  Verdicts labels;
  for (std::sregex_iterator m(text.begin(), text.end(), labelled), end; m != end; ++m)
    labels[m->str(1)] = m->str(2);
  EXPECT_EQ(verdicts(compared(kHere + "ledger/old/" + name, after, flags)), labels);
}

TEST(EquivLedger, NoAcceptedBoundHidesChangedCodeOrARunThatDoesNotEnd) {
  HS_NEEDS_JDK();
  // Raised bounds would reach the changed code.
  expect_as_labelled("Bounds.java", {"--bounds", "fixed"});
}

TEST(EquivLedger, CallSequencesCompareFieldsOutliveExceptionsAndConstructSubclasses) {
  HS_NEEDS_JDK();
  expect_as_labelled("Sequences.java");
}

TEST(EquivLedger, EachMemberAndFlagThatDiffersIsDecidedOrOpen) {
  HS_NEEDS_JDK();
  expect_as_labelled("Members.java");
}

TEST(EquivLedger, TheObjectsOfACallerHaveTheirOwnEqualsAndSeeCalls) {
  HS_NEEDS_JDK();
  expect_as_labelled("Callers.java");
}

TEST(EquivLedger, AModelKeepsItsStateOrIsNotCompared) {
  HS_NEEDS_JDK();
  expect_as_labelled("Models.java");
}

TEST(EquivLedger, NoShortcutAtTheBorderToTheJdkHidesOrInventsADifference) {
  HS_NEEDS_JDK();
  expect_as_labelled("Border.java");
}

TEST(EquivEdits, TheSecondOpinionSetsARenamedComponentOfARecord) {
  HS_NEEDS_JDK();
  const ScratchFolder before, after;
  const auto source = [](const std::string& name) {
    return "class Spans { private record Span(int " + name +
           ") { public String toString() { return null; } }"
           " static int of(int a) { return new Span(a)." +
           name + "(); } }";
  };
  const ToolRun run = heapsum({"equiv", before.write("Spans.java", source("lo")),
                               after.write("Spans.java", source("low")), "--second-opinion", "on",
                               "--timeout", "0"});
  EXPECT_TRUE(run.exit_code == 0 || run.exit_code == 5) << run.out << run.err;
}

TEST(EquivEdits, BodiesInLockstepNeedNoModelsAndAnyOtherOperationIsExplored) {
  HS_NEEDS_JDK();
  expect_as_labelled("Steps.java");
}

TEST(EquivEdits, AProofCoversTheCallersUnlessTheySeeWhatItLeftOut) {
  HS_NEEDS_JDK();
  // Raised bounds would show the difference in isLong itself.
  expect_as_labelled("Outward.java", {"--bounds", "fixed"});
}

TEST(EquivEdits, LambdasAndPrivateMembersArePairedByContent) {
  HS_NEEDS_JDK();
  expect_as_labelled("Names.java");
}

TEST(EquivEdits, StatesThatOnlyConstructorsBuildAreCompared) {
  HS_NEEDS_JDK();
  expect_as_labelled("States.java");
}

TEST(Equiv, AWrongImplementationIsAnErrorOfUsage) {
  HS_NEEDS_JDK();
  EXPECT_EQ(heapsum({"equiv", kOld, kNew, "--implementation", "List=String"}).exit_code, 1);
}

TEST(EquivLedger, AMethodOfAnotherFileCountsIfItIsInheritedOrItsObjectIsReturned) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  for (const std::string n : {"1", "2"}) {
    folder.write(n + "/p/Car.java",
                 "package p; class Car extends Vehicle { Wheel spare() { return new Wheel(); } }");
    folder.write(n + "/p/Vehicle.java",
                 "package p; class Vehicle { int seats() { return " + n + "; } }");
    folder.write(n + "/p/Wheel.java",
                 "package p; class Wheel { int size() { return " + n + "; } }");
  }
  EXPECT_EQ(verdicts(compared(folder.path("1/p/Car.java"), folder.path("2/p/Car.java"))),
            (Verdicts{{"p.Vehicle.seats", "different"}, {"p.Wheel.size", "different"}}));
}

TEST(EquivLedger, AnInventedResultOfMathIsNoDifferenceWithoutAJvm) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Wave.java", R"(class Wave {
      static boolean tested() { return Math.exp(0.5) == StrictMath.exp(0.5); }
      static boolean known() { Math.exp(0.5); return true; } })");
  EXPECT_EQ(heapsum({"equiv", file, "--entry", "tested=known", "--replay", "off"}).exit_code, 5);
}

TEST(Equiv, EachSeededFaultDiffersFromItsOriginal) {
  HS_NEEDS_JDK();
  for (const auto& [original, fault, method] :
       std::vector<std::array<std::string, 3>>{{"SearchTree", "Twice", "remove"},
                                               {"AvlTree", "Leaning", "insert"},
                                               {"RedBlackTree", "Orphan", "put"},
                                               {"RedBlackTree", "Black", "put"},
                                               {"SortedList", "Gap", "insert"},
                                               {"LinkedStack", "Empty", "pop"},
                                               {"BinaryHeap", "Up", "insert"},
                                               {"BinaryHeap", "Down", "takeLeast"}})
    EXPECT_EQ(compared("examples/java/" + original + ".java",
                       fmt::format("proofs-tests/java/faults/{}{}.java", original, fault),
                       {"--entry", method, "--assume-method", "repOK"})["verdict"],
              "different")
        << original << fault;
}

TEST(Equiv, ADifferenceHasATestThatPassesOnlyOnTheOldVersion) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  EXPECT_NE(compared(kOld, kNew, {"--tests", folder.path()})["tests"].dump().find(
                "passes on the old version and fails on the new"),
            std::string::npos);
}

TEST(Equiv, EachFormatShowsTheDifference) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::vector<std::string> formats{"text", "sarif", "junit-xml", "dot", "html"};
  std::vector<std::string> words{"equiv", kOld, kNew, "-q"};
  for (const std::string& format : formats)
    words.insert(words.end(), {"--report", format + "=" + folder.path(format)});
  const ToolRun run = heapsum(words);
  EXPECT_EQ(run.exit_code, 10) << run.err;
  for (const std::string& format : formats)
    EXPECT_NE(content(folder.path(format)).find("this.balance"), std::string::npos) << format;
}

TEST(Equiv, TheOldVersionMayBeAGitRevision) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const ToolRun run = shell(fmt::format(
      "tree=$PWD; cd {} && cp -r $tree/{} src && git init -q && git add src && "
      "git -c user.name=n -c user.email=n@example.org commit -qm old && cp $tree/{}/* src && "
      "heapsum equiv --git HEAD src",
      folder.path(), kOld, kNew));
  EXPECT_EQ(run.exit_code, 10) << run.err;
  EXPECT_TRUE(says(run, "src/Account.java:")) << run.out;
}

TEST(Equiv, WhatIsIgnoredIsNotCompared) {
  HS_NEEDS_JDK();
  EXPECT_EQ(compared(kOld, kNew, {"--ignore-field", "Account.balance"})["verdict"], "equivalent");
  EXPECT_EQ(compared(kOld, kNew, {"--compare", "result"})["verdict"], "equivalent");
}

TEST(Equiv, TwoMethodsOfOneProgramAreCompared) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Half.java", R"(class Half {
      static int divided(int x) { return x / 2; }
      static int shifted(int x) { return x >> 1; }
      static int rounded(int x) { return (x + (x >>> 31)) >> 1; } })");
  EXPECT_EQ(heapsum({"equiv", file, "--entry", "divided=shifted"}).exit_code, 10);
  EXPECT_EQ(heapsum({"equiv", file, "--entry", "divided=rounded"}).exit_code, 0);
}

TEST(Equiv, JavaliteProgramsWithNothingInCommonAreNotEquivalent) {
  const Json found =
      compared("examples/aliasing/swap.javalite", "examples/contracts/stack.javalite");
  EXPECT_EQ(found["verdict"], "inconclusive");
}

TEST(Equiv, OfTwoJarsOnlyTheChangedMethodsAndTheirCallersAreExplored) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  for (const std::string side : {"old", "new"}) {
    for (int i = 0; i < 50; ++i)
      folder.write(fmt::format("{}/C{}.java", side, i),
                   fmt::format("public class C{} {{ static int leaf(int x) {{ return {}; }}"
                               " static int caller(int x) {{ return leaf(x) - 1; }}"
                               " static int other(int x) {{ return x; }} }}",
                               i, side == "new" && i < 3 ? "x + x" : "2 * x"));
    ASSERT_EQ(shell(fmt::format("cd {} && {} *.java && {} cf ../{}.jar *.class", folder.path(side),
                                jdk_tool("javac"), jdk_tool("jar"), side))
                  .exit_code,
              0);
  }
  Verdicts wanted;
  for (const std::string name : {"C0", "C1", "C2"})
    wanted[name + ".leaf"] = wanted[name + ".caller"] = "equivalent";
  EXPECT_EQ(verdicts(compared(folder.path("old.jar"), folder.path("new.jar"))), wanted);
}

TEST(Equiv, TheLowestBoundsShowADifferenceBehindManyPaths) {
  HS_NEEDS_JDK();
  const ScratchFolder before, after;
  const auto source = [](const std::string& result) {
    return "class Chain { Chain next; int v; static int count(Chain c) { int n = 0, k = 0;"
           " for (; c != null; c = c.next) { k++; if ((c.v & 1) != 0) n++;"
           " if ((c.v & 2) != 0) n++; if ((c.v & 4) != 0) n++; if ((c.v & 8) != 0) n++; }"
           " return k == 1 && n == 4 ? " +
           result + " : n; } }";
  };
  const Json found = compared(before.write("Chain.java", source("n + 0")),
                              after.write("Chain.java", source("n + 1")), {"--max-work", "200000"});
  EXPECT_EQ(found["verdict"], "different");
}

TEST(EquivEdits, TheLimitOnWorkLeavesOutTheFarthestCallersForEveryNumberOfJobs) {
  HS_NEEDS_JDK();
  constexpr int kFar = 600;
  const ScratchFolder folder;
  for (const std::string side : {"old", "new"}) {
    std::string text = "class Many {\n";
    for (int i = 0; i < kFar; ++i)
      text += fmt::format("static int far{0}() {{ return near() + {0}; }}\n", i);
    text += "static int near() { return value() & 1; }\n";
    text += fmt::format("static int value() {{ return {}; }}\n", side == "old" ? 2 : 4);
    folder.write(side + "/Many.java", text + "}");
  }
  const auto methods = [&](const std::string& jobs) {
    std::map<std::string, std::string> all;
    const Json found =
        compared(folder.path("old"), folder.path("new"), {"--max-work", "10000", "-j", jobs});
    for (const Json& m : found.at("methods"))
      all[m["entry"]] = m["verdict"].dump() + m["reasons"].dump();
    return all;
  };
  const std::string left_out =
      R"("inconclusive"["--max-work ran out before its code was lowered"])";
  const auto all = methods("1");
  EXPECT_EQ(all.size(), kFar + 2U);
  EXPECT_EQ(all.at("Many.value"), R"("different"[])");
  EXPECT_NE(all.at("Many.near"), left_out);
  EXPECT_NE(all.at("Many.far0"), left_out);
  EXPECT_EQ(all.at("Many.far99"), left_out);
  EXPECT_EQ(methods("3"), all);
}

}  // namespace
}  // namespace heapsum::testing::equiv_test
