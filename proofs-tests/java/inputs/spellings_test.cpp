// SPDX-License-Identifier: Apache-2.0
// A law on generated Java: run, check and testgen find the same failures, whether the program is given as a source, a class
// file, a class name or a jar.
#include <array>
#include <filesystem>
#include <random>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "java/java_tests.hpp"

namespace heapsum::testing::spellings_test {
namespace {

using Lines = std::set<int>;

/// A parameter `x`, and a number that is 0 for only some of its objects. Whether there is one depends on the classes of the input.
struct Probe {
  const char *type, *number;
};
constexpr auto kProbes = std::to_array<Probe>({
    {"Base", "x.value()"},
    {"Base[]", "x.length == 0 || x[0] == null ? 1 : x[0].value()"},
    {"Optional<Base>", "x.isPresent() ? x.get().value() : 1"},
    {"Shape", "x.area()"},
    {"Sink<Integer>", "x.take()"},
    {"Sink<String>", "x.take()"},
    {"Queue<Integer>", "x instanceof LinkedList || x instanceof ArrayDeque ? 1 : 0"},
    {"List<Integer>", "x instanceof RandomAccess ? 1 : 0"},
    {"Iterable<Base>", "x instanceof Collection ? 1 : 0"},
    {"java.time.temporal.Temporal", "x instanceof java.time.Year ? 1 : 0"},
    {"java.util.function.IntSupplier", "x.getAsInt()"},
    {"Metal", "x.ordinal()"},
    {"Counter", "x.count() + 1"},
});

/// Writes a package whose method Entry.m has a division on each of some lines. The other classes are in files of their own.
void generate(std::mt19937& random, const ScratchFolder& folder) {
  const auto write = [&](const std::string& name, const std::string& text) {
    folder.write("src/p/" + name + ".java", "package p; import java.util.*; public " + text + "\n");
  };
  const auto bit = [&] { return random() % 2; };
  write("Base", "class Base { int value() { return 1; } }");
  write("Derived",
        fmt::format("class Derived extends Base {{ int value() {{ return {}; }} }}", bit()));
  write("Shape", "interface Shape { int area(); int sides(); }");
  if (bit() == 1)
    write("Dot", fmt::format("class Dot implements Shape {{ public int area() {{ return {}; }} "
                             "public int sides() {{ return 0; }} }}",
                             bit()));
  write("Sink", "interface Sink<E> { int take(); void put(E e); }");
  for (const char* of : {"Integer", "String"})
    write(fmt::format("Of{}", of),
          fmt::format("class Of{0} implements Sink<{0}> {{ public int take() {{ return {1}; }} "
                      "public void put({0} e) {{}} }}",
                      of, bit()));
  write("Metal", "enum Metal { GOLD, SILVER }");
  write("Counter", fmt::format("class Counter {{ private int n; int count() {{ return n; }} public "
                               "void step() {{ if (n < 9 && n > -9) n{}; }} }}",
                               bit() == 1 ? "++" : "--"));
  std::string parameters, body;
  for (int n = 0; n < 5; ++n) {
    const Probe& probe = kProbes.at(random() % kProbes.size());
    parameters += fmt::format(", {} x{}", probe.type, n);
    body += fmt::format("if (which == {0} && x{0} != null) {{ {1} x = x{0}; return 1 / ({2}); }}\n",
                        n, probe.type, probe.number);
  }
  write("Entry",
        fmt::format("class Entry {{ public static int m(int which{}) {{\n{}return 0; }} }}",
                    parameters, body));
}

class Spellings : public ::testing::TestWithParam<unsigned> {
 protected:
  ToolRun run(const std::string& command, const std::string& program,
              const std::string& more) const {
    return shell(fmt::format("cd {} && heapsum {} {} --entry p.Entry.m --k 3 --unwind 4 {}",
                             folder_.path(), command, program, more));
  }

  [[nodiscard]] Lines by_run(const std::string& program) const {
    Lines all;
    const auto report = nlohmann::json::parse(run("run", program, "--format json").out);
    for (const nlohmann::json& path : report["paths"])
      if (path["outcome"] != "returned") all.insert(path["where"]["line"].get<int>());
    return all;
  }

  [[nodiscard]] Lines by_check(const std::string& program) const {
    Lines all;
    const auto report = nlohmann::json::parse(
        run("check", program, "--bounds fixed --second-opinion off --report json").out);
    EXPECT_TRUE(report["unconfirmed"].empty()) << report["unconfirmed"].dump(1);
    for (const nlohmann::json& defect : report["defects"])
      all.insert(defect["where"]["line"].get<int>());
    return all;
  }

  /// The test of a defect says where it fails.
  [[nodiscard]] Lines by_testgen(const std::string& program) const {
    std::filesystem::remove_all(folder_.path("tests"));
    const ToolRun ran = run("testgen", program, "--cover paths -o tests");
    EXPECT_FALSE(says(ran, "left out:")) << ran.out;
    const std::string text = shell("cat " + folder_.path("tests/p/*.java")).out;
    const std::regex place(R"(Exception at Entry\.java:(\d+))");
    Lines all;
    for (auto at = std::sregex_iterator(text.begin(), text.end(), place);
         at != std::sregex_iterator(); ++at)
      all.insert(std::stoi((*at)[1]));
    return all;
  }

  ScratchFolder folder_;
};

TEST_P(Spellings, GiveEachCommandTheSameFailures) {
  HS_NEEDS_JUNIT();
  std::mt19937 random(GetParam());
  generate(random, folder_);
  ASSERT_EQ(
      shell("cd " + folder_.path() + " && javac -g -d out src/p/*.java && jar cf p.jar -C out .")
          .exit_code,
      0);
  const Lines expected = by_check("src/p/Entry.java");
  EXPECT_FALSE(expected.empty());
  for (const char* program :
       {"src/p/Entry.java", "out/p/Entry.class", "p.Entry -cp out", "p.Entry -cp p.jar"}) {
    SCOPED_TRACE(program + ("\n" + content(folder_.path("src/p/Entry.java"))));
    EXPECT_EQ(by_run(program), expected);
    EXPECT_EQ(by_check(program), expected);
    EXPECT_EQ(by_testgen(program), expected);
  }
}

INSTANTIATE_TEST_SUITE_P(Java, Spellings, ::testing::Range(1U, 7U));

}  // namespace
}  // namespace heapsum::testing::spellings_test
