// SPDX-License-Identifier: Apache-2.0
// A path is printed in its own simplest terms. theorems/export/printed_path_test.cpp checks that such texts are true.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::simple_paths_test {
namespace {

using Texts = std::vector<std::string>;

std::string program_of(const std::string& type, const std::string& body) {
  return fmt::format(
      "(((class N ([N next] [int n]) (({} m [N a] [N b] [int i] [int j] (begin {}))))) (N m))",
      type, body);
}

/// Returns the tests, writes and result of the only path that returns.
Texts returning(const std::string& type, const std::string& body, const Texts& options = {}) {
  const ScratchFile program(program_of(type, body));
  const nlohmann::json found = findings(program.name(), options);
  Texts all;
  for (const nlohmann::json& path : found["paths"]) {
    if (path["outcome"] != "returned") continue;
    for (const std::string test : path["condition"]) all.push_back(test);
    for (const nlohmann::json& write : path.value("writes", nlohmann::json::array()))
      all.push_back(write["field"].get<std::string>() + " := " + write["value"].get<std::string>());
    all.push_back("returned " + path.value("result", path["value"].get<std::string>()));
  }
  return all;
}

TEST(SimplePaths, AValueHasTheShortestNameThatTheTestsGiveIt) {
  EXPECT_EQ(returning("N", "(assume (((this $ next) $ next) = this)) ((this $ next) $ next)"),
            (Texts{"this.next != null", "this.next.next = this", "returned this"}));
  EXPECT_EQ(returning("int", "(assume ((this $ n) = i)) (this $ n)"),
            (Texts{"i = this.n", "returned i"}));
}

TEST(SimplePaths, AnEquationAlsoSimplifiesWhatCameBeforeIt) {
  EXPECT_EQ(returning("int",
                      "(var N x := (this $ next) in (begin (assume (0 < (x $ n))) (x $ n := i)"
                      " (assume (x = this)) (this $ n)))"),
            (Texts{"0 < this.n", "this.next = this", "this.n := i", "returned i"}));
}

TEST(SimplePaths, AWriteThatChangesNothingIsLeftOut) {
  EXPECT_EQ(returning("int", "(a $ next := (a $ next)) 0"), (Texts{"a != null", "returned 0"}));
  EXPECT_EQ(returning("int", "(a $ n := ((a $ n) + 1)) (a $ n := ((a $ n) - 1)) 0"),
            (Texts{"a != null", "returned 0"}));
}

TEST(SimplePaths, AWriteThatRestoresAFieldBehindAPossibleAliasStays) {
  EXPECT_EQ(
      returning("int", "(var int old := (this $ n) in (begin (a $ n := 1) (this $ n := old) 0))"),
      (Texts{"a != null", "a.n := 1", "this.n := this.n", "returned 0"}));
}

TEST(SimplePaths, ATestBehindAWriteIsShownAsTheAliasThatItMeans) {
  const std::string writes = "(this $ n := 1) (a $ n := 2) ";
  EXPECT_EQ(returning("int", writes + "(assume ((this $ n) = 1)) 0"),
            (Texts{"a != null", "a != this", "this.n := 1", "a.n := 2", "returned 0"}));
  EXPECT_EQ(returning("int", writes + "(assume ((this $ n) != 1)) 0"),
            (Texts{"a = this", "this.n := 2", "returned 0"}));
}

TEST(SimplePaths, ATestThatIsShownAsAnAliasDoesNotKeepAnOverwrittenWrite) {
  EXPECT_EQ(returning("int", "(a $ n := 0) (assume (0 < (this $ n))) (a $ n := 1) 0"),
            (Texts{"a != null", "a != this", "0 < this.n", "a.n := 1", "returned 0"}));
}

TEST(SimplePaths, ConstantsAreCollectedAlsoWithoutDeferredSets) {
  for (const Texts& options : {Texts{}, Texts{"--sets", "listed"}, Texts{"--mode", "lazier#"}}) {
    EXPECT_EQ(returning("int", "(assume ((-1 + i) = -1)) ((1 + j) - 3)", options),
              (Texts{"i = 0", "returned j - 2"}));
    EXPECT_EQ(returning("int", "(assume (0 < i)) (assume (0 < (i - 1))) 0", options),
              (Texts{"1 < i", "returned 0"}));
    EXPECT_EQ(returning("int", "(assume ((i + j) != (i + (j - i)))) 0", options),
              (Texts{"i != 0", "returned 0"}));
  }
}

TEST(SimplePaths, AnOrderKeepsAnOffsetThatMayOverflow) {
  EXPECT_EQ(returning("int", "(assume (0 < (i - 1))) 0"), (Texts{"0 < (i - 1)", "returned 0"}));
}

const std::string kIndices =
    "(assume (i >= 0)) (assume (i < 3)) (assume (j >= 0)) (assume (j < 3)) ";

TEST(SimplePaths, AWriteToAnAllocatedArrayIsOneWrite) {
  for (const auto& [type, value] : {std::pair("int", "7"), {"bool", "true"}, {"N", "a"}}) {
    const std::string array = fmt::format("(array {})", type), name = "new " + array + " #1";
    const Texts found =
        returning(array, fmt::format("{0} (var {1} e := (new {1} 3) in (begin (e at i := {2}) e))",
                                     kIndices, array, value));
    EXPECT_EQ(Texts(found.begin() + 4, found.end()),
              (Texts{name + ".length := 3", name + "[i] := " + value, "returned " + name}));
  }
}

TEST(SimplePaths, ElementsThatLookLikeAWriteAtANegativeIndexAreListed) {
  for (const char* index : {"i", "(i & j)"}) {
    const Texts found = returning(
        "(array bool)",
        fmt::format("(assume (i < 2)) (assume ((i & j) < 2)) (var (array bool) e := (new (array "
                    "bool) 2) in (begin (e at 0 := ({0} = 0)) (e at 1 := ({0} = 1)) e))",
                    index));
    EXPECT_TRUE(found.at(3).starts_with("new (array bool) #1[0] := ")) << found.at(3);
  }
}

TEST(SimplePaths, ALaterEquationSimplifiesAWrittenValue) {
  const auto last_write = [](const std::string& body) {
    return returning("int", body + " 0").end()[-2];
  };
  const std::string copy =
      "(a $ next := (b $ next)) (var N r := (this $ next) in (begin (b $ next := r) ";
  EXPECT_EQ(last_write(copy + "(assume (r = null))))"), "b.next := null");
  EXPECT_EQ(last_write(copy + "(assume (r = a))))"), "b.next := a");
  EXPECT_EQ(
      last_write("(a $ n := i) (var int r := (this $ n) in (begin (b $ n := r) (assume (r = 7))))"),
      "b.n := 7");
}

TEST(SimplePaths, ALongTermIsNamedAfterItsVariable) {
  const ScratchFile program(program_of("int", R"((a $ next := b)
      (var N tail := (((this $ next) $ next) $ next) in (var int rest := (((i - j) - (a $ n)) - (b $ n)) in
        (if (rest > 0) (tail $ n := (rest - (tail $ n))) else 0))))"));
  const ToolRun run = heapsum({"run", program.name()});
  for (const char* text : {"tail1.n := rest1 - tail1.n", "rest1 = ((i - j) - a.n) - b.n"})
    EXPECT_TRUE(says(run, text)) << run.out;
}

TEST(SimplePaths, AnAliasThatKForcesIsPointedOut) {
  const ScratchFile program(program_of("int", "(((a $ next) $ next) $ n)"));
  EXPECT_TRUE(says(heapsum({"run", program.name(), "--k", "2"}),
                   "--k forces an alias at or before a.next.next\n"));
  EXPECT_FALSE(says(heapsum({"run", program.name(), "--k", "3"}), "forces"));
}

TEST(SimplePaths, AReadOfAnAllocatedArrayHasACaseForEachWrite) {
  const std::string counted =
      "(var (array int) e := (new (array int) 3) in (begin (e at i := 7) (e at j)))";
  EXPECT_EQ(returning("int", kIndices + counted).back(), "returned if i = j then 7 else 0");
  const std::string marked =
      "(var (array bool) e := (new (array bool) 3) in (begin (e at i := true) (e at j)))";
  EXPECT_EQ(returning("bool", kIndices + marked).back(), "returned i = j");
}

TEST(SimplePaths, OnlyVerboseTextRepeatsAWriteForEachElement) {
  const ScratchFile program(
      "(((class A () ((static int m [(array int) a] [int i] (a at i := 7))))) (A m))");
  const ToolRun run = heapsum({"run", program.name()});
  EXPECT_TRUE(says(run, "a[i] := 7")) << run.out;
  EXPECT_FALSE(says(run, "if i = 0")) << run.out;
  EXPECT_TRUE(says(heapsum({"run", program.name(), "-v"}), "if i = 0 then 7 else a[0]"));
}

TEST(SimplePaths, TheObjectsOfAReversedListHaveTheirNamesInTheInput) {
  std::size_t objects = 0;
  const nlohmann::json found = findings("examples/lists/reverse.javalite", {"--k", "5"});
  for (const nlohmann::json& path : found["paths"]) {
    for (const nlohmann::json& object : path["heap"]["objects"]) {
      const std::string name = object["name"];
      EXPECT_TRUE(name.starts_with("this") && !name.contains('@')) << name;
      ++objects;
    }
  }
  EXPECT_GT(objects, 20U);
}

TEST(SimplePaths, ADefectHasItsTestsApartFromTheWritesThatTheyReadBehind) {
  const ScratchFile program(
      program_of("bool", "(assume (a != null)) (a $ n := i) (assert ((this $ n) < j))"));
  const ToolRun run = heapsum({"check", program.name()});
  EXPECT_TRUE(says(run,
                   "  when    a != null\n"
                   "          this.n@1 >= j\n"
                   "  where   @1 is after a.n := i\n"))
      << run.out;
}

}  // namespace
}  // namespace heapsum::testing::simple_paths_test
