// SPDX-License-Identifier: Apache-2.0
// The program that `heapsum lower` prints is the program that runs: read back, it has the same paths.
#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/programs/text.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/print.hpp>
#include <heapsum/task/settings.hpp>

#include "exploring.hpp"
#include "java/java_programs.hpp"
#include "judge/judge.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::printed_program_test {
namespace {

using Paths = std::vector<std::string>;

programs::Wanted wanted(const std::string& program) {
  programs::Wanted what;
  what.program = program;
  java_options(what).all_classes = true;
  return what;
}

/// The first paths, each with its outcome, steps, decisions and number of input objects.
Paths paths_of(const syntax::Program& program) {
  task::Settings settings;
  settings.limits.k = 2;
  const Explored found =
      explored(program, semantics::PolicyName::summary, task::bounds_of(settings, program).value(),
               {.most_paths = 20, .most_steps = 20'000, .most_work = 100'000});
  Paths all;
  for (const semantics::Config& c : found.ended) {
    std::string decided = decisions(c);
    std::erase_if(decided, [](char x) { return x >= '0' && x <= '9'; });  // numbers of methods
    all.push_back(fmt::format("{} after {} steps with {} objects: {}", word(c.outcome().kind),
                              c.steps, c.heap.input_count(), decided));
  }
  return all;
}

/// The search takes the targets of a call in the order of their numbers, and the parser numbers
/// methods class by class. With the same numbers, the first paths of both programs are the same ones.
syntax::Program numbered_by_class(syntax::Program program) {
  std::vector<syntax::Method> methods;
  for (syntax::Class& c : program.classes)
    for (syntax::MethodId& id : c.methods) {
      methods.push_back(program[id]);
      id = syntax::MethodId(methods.size() - 1);
    }
  program.methods = std::move(methods);
  return syntax::check_types(std::move(program)).value();
}

/// Returns the number of paths that were compared.
std::size_t expect_same_paths(const programs::Target& java) {
  const auto printed = programs::read_text(syntax::print(java.program), wanted("printed"));
  EXPECT_TRUE(printed.ok()) << printed.error();
  if (!printed.ok()) return 0;
  const Paths paths = paths_of(numbered_by_class(java.program));
  EXPECT_EQ(paths_of(printed.value().program), paths) << syntax::entry_name(java.program);
  return paths.size();
}

class PrintedProgram : public ::testing::TestWithParam<const char*> {};

// One run of javac for each group. Two groups of one folder have classes of the same name.
INSTANTIATE_TEST_SUITE_P(Examples, PrintedProgram,
                         ::testing::Values("contracts/*", "invariants/[!T]*", "invariants/T*",
                                           "java/*", "{java/artemis/*,probability/[!S]*}",
                                           "{specifications/*,probability/S*}"));

TEST_P(PrintedProgram, HasThePathsOfEachMethod) {
  HS_NEEDS_JDK();
  const Compiled classes(fmt::format("examples/{}.java", GetParam()));
  std::size_t methods = 0, paths = 0;
  for (const auto& file : std::filesystem::recursive_directory_iterator(classes.path())) {
    const bool is_nested = file.path().stem().string().contains('$');
    if (file.path().extension() != ".class" || is_nested) continue;  // all_classes has nested ones
    const auto targets = programs::targets_of(wanted(file.path()), {}, 0);
    ASSERT_TRUE(targets.ok()) << targets.error();
    methods += targets.value().methods.size();
    for (const programs::Target& method : targets.value().methods)
      paths += expect_same_paths(method);
  }
  EXPECT_GT(methods, 0U);
  EXPECT_GT(paths, methods);
  RecordProperty("methods", std::to_string(methods));
  RecordProperty("paths", std::to_string(paths));
}

TEST(PrintedPatches, HaveThePathsOfTheJdkMethodsUnderTheirInvariants) {
  HS_NEEDS_JDK();
  const Compiled patches(
      "examples/patches/java/util/Lists.java examples/patches/java/util/Maps.java "
      "examples/patches/java/util/Trees.java",
      "-g -XDsuppressNotes --patch-module java.base=examples/patches");
  const std::vector<std::vector<std::string>> subjects{
      {"java.util.LinkedList", "remove(Ljava/lang/Object;)Z", "java.util.Lists.isList"},
      {"java.util.HashMap", "containsKey", "java.util.Maps.isSmall"},
      {"java.util.TreeMap", "containsKey", "java.util.Trees.isTree"},
      {"java.util.TreeSet", "contains", "java.util.Trees.isSet"}};
  for (const auto& s : subjects) {
    programs::Wanted what = wanted(s[0]);
    what.entry = s[1];
    what.assumed = {s[2]};
    java_options(what).class_path = patches.path();
    const auto java = programs::read(what, 0);
    ASSERT_TRUE(java.ok()) << java.error();
    EXPECT_GT(expect_same_paths(java.value()), 1U) << s[0];
  }
}

Paths outcomes(const nlohmann::json& found) {
  Paths all;
  for (const auto& path : found["paths"]) all.push_back(path["outcome"].dump());
  // A report on Java omits the decisions of generated code, so the totals stand for them.
  all.push_back(fmt::format("{} steps, {} states", found["stats"].at("steps").dump(),
                            found["stats"].at("states").dump()));
  return all;
}

// It has a ghost field (of a string), a stream, a counted loop, a constructor and calls of the JDK.
TEST(PrintedText, RunsFromStandardInputAsTheJavaProgramDoes) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Dice.java", R"(class Dice {
    static int roll() { return 0; }
    static int thrown;
    Dice(String name) {
      int sum = 0;
      for (int i = 0; i < 6; i++) sum += roll();
      thrown = Math.abs(sum) / name.concat("s").length();
    } })");
  const std::vector<std::string> java{file, "--entry", "Dice", "--unknown", "Dice.roll"};
  std::vector<std::string> lower{"lower"};
  lower.insert(lower.end(), java.begin(), java.end());
  const ToolRun lowered = heapsum(lower);
  for (const char* attribute : {":ghost", ":stream", ":constructor", ":wrapper", ":library",
                                ":independent-iterations 10000", ":stack 10000", ":shown-as Dice"})
    EXPECT_TRUE(says(lowered, attribute)) << attribute << lowered.err;
  const ToolRun printed =
      heapsum({"run", "-", "--format", "json", "--call-depth", "1"}, lowered.out);
  ASSERT_EQ(printed.exit_code, 0) << printed.err;
  const nlohmann::json direct =
      findings(file, {"--entry", "Dice", "--unknown", "Dice.roll", "--call-depth", "1"});
  EXPECT_GT(direct["stats"]["paths"]["by_outcome"].value("returned", 0), 0);
  EXPECT_EQ(outcomes(nlohmann::json::parse(printed.out)), outcomes(direct));
}

}  // namespace
}  // namespace heapsum::testing::printed_program_test
