// SPDX-License-Identifier: Apache-2.0
// A JVM judges the call graph and the effects: each call and each write that it sees is in the answer, or the answer is incomplete.
#include <filesystem>
#include <iostream>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/classfile/class_path.hpp>

#include "java/java_tests.hpp"

namespace heapsum::testing::seen_calls_test {
namespace {

namespace fs = std::filesystem;

class SeenCalls : public ::testing::Test {
 protected:
  void generate(int programs) {
    ASSERT_EQ(shell(fmt::format("python3 -B tools/judge/spellings.py --programs {} --write {}",
                                programs, folder_.path("src")))
                  .exit_code,
              0);
  }

  /// Each file gets a package, so that one javac compiles all.
  void add_corpus(const std::string& name) {
    for (const auto& file : fs::recursive_directory_iterator(root() / "proofs-tests/java" / name)) {
      if (file.path().extension() != ".java") continue;
      const std::string stem = file.path().stem(),
                        package = file.path().parent_path().filename().string() + stem;
      folder_.write(fmt::format("src/{}/{}.java", package, stem),
                    fmt::format("package {};{}", package, content(file.path())));
    }
  }

  /// Less than one in so many answers may be incomplete.
  void judge(std::size_t one_in = 10) {
    const ToolRun run =
        shell(fmt::format("{0} {3} -d {2}/judge "
                          "proofs-tests/java/{{analysis/SeenCalls,input_classes/"
                          "SeededArguments}}.java && cd {2}/src && "
                          "{0} -nowarn -proc:none -d ../classes */*.java && {1} {3} -ea -Xmx256m "
                          "-cp ../judge SeenCalls ../classes $(ls */*.java | sed s/.java$//)",
                          jdk_tool("javac"), jdk_tool("java"), folder_.path(),
                          "--add-exports java.base/jdk.internal.org.objectweb.asm=ALL-UNNAMED"));
    ASSERT_EQ(run.exit_code, 0) << run.err;
    auto path = classfile::ClassPath::open(folder_.path("classes"), jdk_home()).value();
    classfile::Hierarchy hierarchy(path, analysis::no_built_in);
    std::map<std::string, analysis::CallGraph> graphs;  // by package
    for (const auto& package : fs::directory_iterator(folder_.path("classes"))) {
      std::vector<std::string> classes;
      for (const auto& file : fs::directory_iterator(package))
        classes.push_back(package.path().filename() / file.path().stem());
      graphs.try_emplace(package.path().filename(), hierarchy, classes);
    }
    std::size_t seen = 0, incomplete = 0;
    for (const std::string& line : lines_of(run.out)) {
      std::istringstream in(line);
      const std::vector<std::string> words(std::istream_iterator<std::string>(in), {});
      const analysis::Answer<bool> has =
          answer(graphs.at(words.at(1).substr(0, words[1].find('/'))), words);
      EXPECT_TRUE(has.found || !has.is_complete) << line;
      ++seen;
      incomplete += has.is_complete ? 0 : 1;
    }
    std::cout << fmt::format("{} programs: {} calls and writes, {} with an incomplete answer\n",
                             graphs.size(), seen, incomplete);
    EXPECT_GT(seen, 2 * graphs.size());
    EXPECT_LT(one_in * incomplete, seen);  // doubting everything is no answer
  }

 private:
  static analysis::Answer<bool> answer(analysis::CallGraph& code,
                                       const std::vector<std::string>& words) {
    classfile::Hierarchy& hierarchy = code.hierarchy();
    const auto points = analysis::points_of(hierarchy.method(words[1], words[2], words[3]).value());
    if (words[0] == "write") {
      const classfile::Field* field = hierarchy.field(words[4], words[5], words[6]).value().field;
      const auto all = analysis::effects(code, points);
      return {std::ranges::any_of(all.found.writes,
                                  [&](const auto& w) { return w.place.field == field; }),
              all.is_complete};
    }
    const classfile::Method* callee = hierarchy.method(words[4], words[5], words[6]).value().method;
    analysis::Answer<bool> has;
    for (const analysis::Point& at : points) {
      const auto all = code.targets(at, analysis::kAllEdges);
      has.found |= std::ranges::any_of(
          all.found, [&](const analysis::Target& t) { return t.to.method == callee; });
      has.is_complete &= all.is_complete;
    }
    return has;
  }

  ScratchFolder folder_;
};

TEST_F(SeenCalls, OfASampleAreInTheAnswer) {
  HS_NEEDS_JDK();
  generate(6);
  add_corpus("analysis/routes");
  judge(5);  // the routes are written to be hard to follow
}

TEST_F(SeenCalls, OfGeneratedClassesAreInTheAnswer) {
  HS_NEEDS_JDK();
  generate(60);
  judge();
}

TEST_F(SeenCalls, OfTheCorporaAreInTheAnswer) {
  HS_NEEDS_JDK();
  for (const char* name : {"collection", "kinds", "loops", "strings", "prover/correct", "closure"})
    add_corpus(name);
  judge();
}

TEST(Spellings, OfOneCallGetTheSameRowsAndTheSameBug) {
  HS_NEEDS_JDK();
  const ToolRun run = shell("python3 -B tools/judge/spellings.py --programs 4");
  EXPECT_TRUE(says(run, "4 programs in 5 spellings, 0 wrong answers")) << run.out << run.err;
}

}  // namespace
}  // namespace heapsum::testing::seen_calls_test
