// SPDX-License-Identifier: Apache-2.0
// The replay helper is compiled once, runs in one JVM, and is out of the reach of the programs that it replays.
#include <filesystem>
#include <set>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/cage/command.hpp>

#include "java/java_tests.hpp"

namespace heapsum::testing::replay_helper_test {
namespace {

namespace fs = std::filesystem;

class ReplayHelper : public ::testing::Test {
 protected:
  void SetUp() override {
    HS_NEEDS_JDK();
    if (const std::string lacks = cage::why_no_cage(); !lacks.empty()) GTEST_SKIP() << lacks;
  }

  /// A method that divides by zero. heapsum reports the path with the hash 7; a JVM takes the other one, and runs `code`.
  static std::string on_jvm_only(const std::string& name, const std::string& code) {
    return fmt::format(
        "  public int {}(int i) throws Exception {{ if (hashCode() != 7) {{ Jvm.{}; }} return 1 / "
        "i; }}\n",
        name, code);
  }
  /// `jvm` are the members of a class that only a JVM gets into.
  static std::string program(const std::string& methods, const std::string& jvm) {
    return "import java.nio.file.*;\nclass T {\n" + methods +
           "}\nfinal class Jvm { private Jvm() {}\n" + jvm + "}\n";
  }

  static void expect_confirmed(const nlohmann::json& found, std::size_t defects) {
    std::size_t divisions = 0;
    for (const auto& defect : found["defects"])
      if (defect["entry"].get<std::string>().starts_with("T.") &&
          defect["replayed_on"] == "the concrete machine and a Java virtual machine")
        ++divisions;
    EXPECT_EQ(divisions, defects) << found.dump(1);
  }

  ScratchFolder folder_;
};

TEST_F(ReplayHelper, SaysThatARecordCannotContainItself) {
  const std::string file =
      folder_.write("R.java", std::string("record R(R next) { R(R next) { this.next = next == null "
                                          "? this : next; } void f() { assert next != this; } }"));
  const ToolRun run = heapsum({"check", file, "--entry", "f", "--second-opinion", "off"});
  EXPECT_NE(run.out.find("record cannot contain itself"), std::string::npos) << run.out;
}

TEST_F(ReplayHelper, AColdAWarmADamagedAndNoCacheGiveTheSameBytes) {
  const std::string file =
      folder_.write("T.java", std::string("class T { static int f(int i) { return 1 / i; } }"));
  const auto check = [&](const std::string& cache) {
    const ToolRun run = shell(fmt::format("cd {} && XDG_CACHE_HOME={} heapsum check -v {}",
                                          folder_.path(""), cache, file));
    return run.out.substr(0, run.out.find("\n\n"));
  };
  const std::string cache = folder_.path("cache");
  const auto inodes = [&] { return shell("ls -i " + cache + "/heapsum").out; };
  const std::string cold = check(cache);
  EXPECT_NE(cold.find("reproduced on a JVM"), std::string::npos) << cold;
  const std::string stored = inodes();
  EXPECT_EQ(lines_of(stored).size(), 3U) << "the helper, javac's archive and T";
  EXPECT_EQ(check(cache), cold);
  EXPECT_EQ(inodes(), stored) << "something was compiled again";
  for (const auto& entry : fs::directory_iterator(cache + "/heapsum"))
    fs::resize_file(entry.path(), entry.file_size() / 2);
  EXPECT_EQ(check(cache), cold);
  EXPECT_EQ(lines_of(inodes()).size(), 3U);
  EXPECT_EQ(check("/dev/null"), cold);
}

TEST_F(ReplayHelper, WithoutACacheAllJvmsShareOneCompilation) {
  folder_.write("T.java", std::string("class T { static int f(int i) { return 1 / i; } }"));
  const ToolRun run = shell(fmt::format(
      "cd {} && HEAPSUM_SECOND_OPINION=on XDG_CACHE_HOME=/dev/null ASAN_OPTIONS=detect_leaks=0 "
      "strace --seccomp-bpf -f -s 999 -e trace=execve -o log heapsum check T.java --timeout 0",
      folder_.path("")));
  EXPECT_TRUE(says(run, "reproduced on a JVM")) << run.out << run.err;
  const auto starts = [&](const std::string& pattern) {
    return std::stoi(shell(fmt::format("grep -c '{}' {}", pattern, folder_.path("log"))).out);
  };
  EXPECT_EQ(starts("objectweb.*/Replay.java"), 1);
  EXPECT_GE(starts(R"("Fuzzer")"), 1);
  EXPECT_EQ(starts(R"("Replay")"), 1) << "seeded calls and paths are replayed in one JVM";
}

TEST_F(ReplayHelper, OneJvmServesMethodsAndCallSequencesWithFreshStaticFields) {
  const std::string log = folder_.path("log");
  const std::string jvm = fmt::format(R"(private static int calls;
    static void log() throws Exception {{
      Files.writeString(Path.of("{}"), ProcessHandle.current().pid() + " " + ++calls + "\n",
                        StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }})",
                                      log);
  const nlohmann::json found =
      checked_java(program(on_jvm_only("f", "log()") + on_jvm_only("g", "log()"), jvm),
                   {"--replay", "trusted", "--calls", "0"});
  expect_confirmed(found, 2);
  for (const auto& defect : found["defects"]) EXPECT_TRUE(defect.contains("made_by")) << defect;
  const auto lines = lines_of(content(log));
  ASSERT_GE(lines.size(), 4U) << "each method by itself, and after a constructor";
  EXPECT_EQ(std::set(lines.begin(), lines.end()).size(), 1U) << content(log);
  EXPECT_TRUE(lines[0].ends_with(" 1")) << lines[0];
}

TEST_F(ReplayHelper, TheSandboxedJvmCanReadTheClassesOfCallSequences) {
  const nlohmann::json found =
      checked_java("class T { public int f(int i) { return 1 / i; } }", {"--calls", "0"});
  expect_confirmed(found, 1);
  EXPECT_TRUE(found["defects"][0].contains("made_by")) << found.dump(1);
}

/// The failure of `plain` starts the JVM before the solver finds the calls for the other methods.
TEST_F(ReplayHelper, ARunningJvmReadsTheCallsThatAreFoundLater) {
  const nlohmann::json found = checked_java(R"(class T {
    private int a = 1, b = 1, c = 1;
    public void setA(int x) { if (x * 3 + 7 == 370378) a = 0; }
    public void setB(int x) { if (x * 5 + 1 == 493826) b = 0; }
    public void setC(int x) { if (x * 7 + 2 == 388887) c = 0; }
    public int byA() { return 10 / a; }
    public int byB() { return 10 / b; }
    public int byC() { return 10 / c; }
    public static int plain(int i) { return 1 / i; }
  })",
                                            {"--second-opinion", "on", "--timeout", "0"});
  expect_confirmed(found, 4);
  for (const auto& defect : found["defects"]) EXPECT_EQ(defect["label"], "bug") << defect["entry"];
}

TEST_F(ReplayHelper, AReplayedProgramCanWriteNeitherToTheCacheNorToTheHelper) {
  const std::string cache = folder_.path("cache");
  const std::string file = folder_.write(
      "T.java",
      program(on_jvm_only("f", "write()"), R"(
    static void write() {
      for (String folder : new String[] {")" + cache +
                                               R"(/heapsum", System.getProperty("java.class.path")})
        try {
          Files.writeString(Path.of(folder, "planted"), "");
        } catch (java.io.IOException refused) {}
    })"));
  const ToolRun run =
      shell(fmt::format("XDG_CACHE_HOME={} heapsum check {} --entry f", cache, file));
  EXPECT_TRUE(says(run, "to write " + cache + "/heapsum/planted")) << run.out << run.err;
  EXPECT_TRUE(says(run, "/helper/planted")) << run.out;
  EXPECT_FALSE(fs::exists(cache + "/heapsum/planted"));
}

TEST_F(ReplayHelper, ConcurrentRunsWaitForOneCompilation) {
  folder_.write("T.java", std::string("class T { static int f(int i) { return 1 / i; } }"));
  const ToolRun run = shell(fmt::format(
      "cd {} && export XDG_CACHE_HOME=$PWD/cache ASAN_OPTIONS=detect_leaks=0 && for n in 1 2 3; do "
      "strace --seccomp-bpf -f -s 999 -e trace=execve -o $n.log heapsum check T.java --timeout 0 "
      ">$n.out & done; wait; grep -l 'reproduced on a JVM' *.out | wc -l; "
      "cat *.log | grep -c 'objectweb.*/Replay.java'",
      folder_.path("")));
  EXPECT_EQ(run.out, "3\n1\n") << run.err;
}

TEST_F(ReplayHelper, ARunDoesNotWaitForASuspendedCompilationOfTheHelper) {
  folder_.write("T.java", std::string("class T { static int f(int i) { return 1 / i; } }"));
  // flock holds the lock until heapsum ends, and shows no progress.
  const ToolRun run = shell(fmt::format(
      "cd {} && mkdir -p -m 700 cache/heapsum && XDG_CACHE_HOME=$PWD/cache flock -o cache/heapsum "
      "heapsum check T.java --timeout 100",
      folder_.path("")));
  EXPECT_TRUE(says(run, "reproduced on a JVM")) << run.out << run.err;
}

TEST_F(ReplayHelper, TheReportNamesTheLimitThatCutsAWaitingReplay) {
  const std::string file = folder_.write(
      "T.java", program(on_jvm_only("f", "rest()"),
                        "static void rest() throws Exception { Thread.sleep(3_600_000); }"));
  const ToolRun run = heapsum({"check", file, "--entry", "f", "--timeout", "0"});
  EXPECT_TRUE(says(run, "note: the time limit for a call that sleeps or waits cut a replay short"))
      << run.out;
}

}  // namespace
}  // namespace heapsum::testing::replay_helper_test
