// SPDX-License-Identifier: Apache-2.0
// No file is lost: a failed write is an error, and leaves the old file whole.
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "../reading/folder.hpp"
#include "java/java_tools.hpp"

namespace heapsum::testing::failed_writes_test {
namespace {

constexpr const char* kFullDisk = "trap '' XFSZ; ulimit -f 1; ";

class Writes : public ::testing::Test, public InputFolder {
 public:
  Writes() {
    write("p.javalite", "(((class N ([N next]) ((bool ok ((this $ next) = null))))) (N ok))");
    write("list.javalite", shell("cat examples/lists/contains.javalite").out);
    write("Div.java", "public class Div { public static int of(int n) { return 6 / n; } }");
    write("a/Id.java", "class Id { static int of(int n) { return n; } }");
    write("b/Id.java", "class Id { static int of(int n) { return n + 0; } }");
    write("Pos.java",
          "class Pos {\n  //@ ensures \\result > 0;\n  static int one() { return 1; } }");
  }

  /// strace makes each of these system calls of the main thread fail in turn. The command writes below .out, where each old file
  /// but a generated test has a last line that a new one lacks. The folders are hidden from javac, so that its results come from the cache.
  void fail_each(const std::vector<std::string>& calls, const std::string& command) const {
    SCOPED_TRACE(command);
    const std::string heapsum = fmt::format(" heapsum {} > printed", command);
    ASSERT_TRUE(ends(
        run("rm -rf .out .old; mkdir .out;" + heapsum + " && cp -r .out .old && " +
            R"(find .old -type f ! -name '*.java' ! -name '*.javalite' -exec sed -i '$aOLD' {} +)"),
        0, ""));
    int failures = 0;
    for (const std::string& call : calls) {
      const std::string strace =
          "rm -r .out; cp -r .old .out; ASAN_OPTIONS=detect_leaks=0 strace -qq -y -s0 -o log -e "
          "signal=none -e trace=" +
          call;
      const auto log = lines_of(
          run(fmt::format("{}{}; rm -rf .new; cp -r .out .new; cat log", strace, heapsum)).out);
      for (std::size_t n = 0; n < log.size(); ++n) {
        if (!is_needed(log[n])) continue;
        SCOPED_TRACE(log[n]);
        const ToolRun failed = run(
            fmt::format("{} -e inject={}:error=ENOSPC:when={}{}", strace, call, n + 1, heapsum));
        if (!is_needed(run("grep INJECTED log").out)) continue;
        ++failures;
        EXPECT_TRUE(failed.exit_code == 1 || failed.exit_code == 2 || failed.exit_code == 5)
            << failed.exit_code << failed.err;
        EXPECT_EQ(damaged_files(), "");
      }
    }
    EXPECT_GT(failures, 0);
  }

 private:
  /// The logged call is about a file, and not about the cache.
  static bool is_needed(const std::string& call) {
    const auto has = [&](const char* part) { return call.contains(part); };
    return has("/") && !has("cache") && !call.starts_with("write(2<");
  }

  /// Each file is the old one, or a new one with all its lines. Its times may differ, as do all bytes of a jar.
  [[nodiscard]] std::string damaged_files() const {
    return run(R"sh(for f in $(find .old .out -type f -printf '%P\n'); do cmp -s .old/$f .out/$f ||
      { test -s .out/$f && test -e .new/$f && test $(wc -l < .out/$f) = $(wc -l < .new/$f); } ||
      python3 -m zipfile -t .out/$f > /dev/null || echo $f; done)sh")
        .out;
  }
};

using EachWrite = Writes;

TEST_F(EachWrite, OfAJavaliteCommandFailsInTurn) {
  if (run("strace -o log true").exit_code != 0) GTEST_SKIP() << "strace cannot run";
  for (const char* command :
       {"run p.javalite -j 1 -o .out/r --report html=.out/h", "run p.javalite -j 2 -o .out/r",
        "diff p.javalite -o .out/r", "compare p.javalite --k 1 -o .out/r",
        "check p.javalite -j 1 --report sarif=.out/s --report json=.out/j",
        "view list.javalite --k 1 -j 1 -o .out/h --dot .out",
        "equiv p.javalite p.javalite -o .out/r", "testgen p.javalite -o .out",
        "enumerate p.javalite --assume-method N.ok --scope N=2 -o .out/r",
        "sample p.javalite --scope N=2 -o .out/r", "prob p.javalite --scope N=2 -o .out/r",
        "effects p.javalite -o .out/r", "completion bash -o .out/r", "man -o .out/r", "help run"})
    fail_each({"write", "linkat", "/^rename"}, command);
}

TEST_F(EachWrite, OfAJavaCommandFailsInTurn) {
  HS_NEEDS_JDK();
  if (run("strace -o log true").exit_code != 0) GTEST_SKIP() << "strace cannot run";
  for (const char* command :
       {"scan Div.java -j 1 --max-work 1000000 -o .out --write-baseline .out/b",
        "check Pos.java -j 1 --timeout 0 -o .out/r", "equiv a b -j 1 --timeout 0 -o .out/r",
        "testgen a/Id.java --timeout 0 -o .out", "contract a/Id.java -o .out/r",
        "lower a/Id.java --entry of -o .out/r", "show java.lang.Void -o .out/r",
        "weave Pos.java -o .out", "java-library .out"})
    fail_each({"write"}, command);
}

TEST_F(Writes, ARefusedFailedOrKilledRunLeavesOnlyTheOldFile) {
  write("out/r", "old");
  const std::string line = "heapsum run list.javalite --mode lazy -o out/r ";
  EXPECT_TRUE(ends(run(line + "--report json=missing/r"), 1, "missing/r"));
  EXPECT_TRUE(ends(run(line + "--path 99999"), 1, "no path"));
  EXPECT_TRUE(ends(run(kFullDisk + line + "-j 1"), 1, "out/r: File too large"));
  EXPECT_TRUE(ends(run(kFullDisk + line + "-j 2"), 1, "cannot write to TMPDIR"));
  EXPECT_TRUE(ends(run(kFullDisk + line + "--checkpoint c"), 1, "c: File too large"));
  EXPECT_EQ(run("ls -A out").out, "r\n");
  EXPECT_EQ(run(": > err; " + line +
                "-q --k 40 --timeout 0 --progress always 2> err & await paths err; kill -KILL $!; "
                "wait $!")
                .exit_code,
            137);
  EXPECT_EQ(run("cat out/r").out, "old");
  EXPECT_TRUE(ends(run(line + "--checkpoint c --resume && cat out/r"), 0, "complete paths"));
}

TEST_F(Writes, GoThroughLinksPipesAndDescriptorsAndKeepTheMode) {
  write("out/r", "old");
  ASSERT_EQ(run("chmod 640 out/r && ln -s r out/l").exit_code, 0);
  for (const char* line : {"to out/l && test -L out/l -a $(stat -c %a out/r) = 640 && cat out/r",
                           "ln -s later dangling; to dangling && cat later",
                           "mkfifo f; to f & cat f; wait $! && test -p f", "to /dev/stdout | cat",
                           "echo first > log; to /dev/stdout >> log && grep -A99 first log"})
    EXPECT_TRUE(ends(run(std::string("to() { heapsum run p.javalite -o $1; }; ") + line), 0,
                     "complete path"))
        << line;
}

TEST_F(Writes, OfScanReplaceOnlyTestsThatNobodyEdited) {
  HS_NEEDS_JDK();
  const std::string scan = "heapsum scan Div.java --replay off --max-work 1000000 -o out";
  EXPECT_EQ(run(scan).exit_code, 10);
  EXPECT_EQ(run("sed -i s/6/7/ Div.java;" + scan).err, "");
  EXPECT_TRUE(ends(run("cat out/DivBugTest.java"), 0, "Div.of(0)"));
  for (const std::string edit : {"sed -i s/Throwable/Exception/", "echo 'class Mine {}' >"}) {
    EXPECT_TRUE(ends(run(fmt::format("{} out/DivBugTest.java; cp out/*.java mine; {}", edit, scan)),
                     10, "is not overwritten"));
    EXPECT_EQ(run("cmp mine out/DivBugTest.java").exit_code, 0);
  }
}

TEST_F(Writes, AScanWithoutACallIsInconclusiveAndKeepsTheBaseline) {
  HS_NEEDS_JDK();
  ASSERT_EQ(run("heapsum scan Div.java --write-baseline known --max-work 1000000; cp known old")
                .exit_code,
            0);
  write("Shut.java", "public class Shut { private Shut() {} public int one() { return 1; } }");
  const std::string scan = "heapsum scan --write-baseline known --max-work ";
  write("Slow.java", "class Slow { static void spin() { for (int i = 0; i < 9999; i++) {} } }");
  EXPECT_TRUE(ends(run(scan + "1 Slow.java"), 5, "known is not written"));
  EXPECT_TRUE(ends(run(scan + "1000000 Shut.java"), 5, "calls build: 0 of 1"));
  EXPECT_TRUE(
      ends(run(jdk_tool("javac") +
               " -d new Div.java && printf Z | dd of=new/Div.class bs=1 seek=7 conv=notrunc && " +
               scan + "1000000 new"),
           5, "Div needs Java 46"));
  EXPECT_EQ(run("cmp known old").exit_code, 0);
}

}  // namespace
}  // namespace heapsum::testing::failed_writes_test
