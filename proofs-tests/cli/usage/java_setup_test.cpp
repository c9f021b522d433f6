// SPDX-License-Identifier: Apache-2.0
// Java projects and machines as people have them: class paths, names of classes, the JDK's folder, and a seccomp listener.
#include <cerrno>
#include <string>
#include <thread>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "java/archive_bytes.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::java_setup_test {
namespace {

class JavaSetup : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  [[nodiscard]] ToolRun there(const std::string& line) const {
    return shell(fmt::format("cd '{}' && {}", folder_.path(), line));
  }
  void write(const std::string& name, const std::string& text) const { folder_.write(name, text); }

  /// The folder's name makes the source new to the cache, so that javac really runs.
  void write_uncached_division() const {
    write("Div.java",
          fmt::format("// {}\nclass Div {{ static int of(int n) {{ return 1 / n; }} }}\n",
                      folder_.path()));
  }

  /// Writes a jar with one class of the folder `out`, or with none.
  void write_jar(const std::string& file, const std::string& of_class, const std::string& manifest,
                 const std::string& script = {}) const {
    const std::string text = "Manifest-Version: 1.0\r\n" + manifest + "\r\n";
    std::vector<NamedBytes> entries{{"META-INF/MANIFEST.MF", {text.begin(), text.end()}}};
    if (!of_class.empty())
      entries.push_back(
          {of_class + ".class", bytes_of_file(folder_.path("out/" + of_class + ".class"))});
    const ByteList zip = zip_of(entries);
    write(file, script + std::string(zip.begin(), zip.end()));
  }

  /// Compiles Lib, whose method fails, and writes Use.java, which calls it.
  void write_library() const {
    write("src/Lib.java", "public class Lib { public static int half(int n) { return 8 / n; } }\n");
    write("app/Use.java", "class Use { static int of(int n) { return Lib.half(n); } }\n");
    const ToolRun javac = there(jdk_tool("javac") + " -g -d out src/Lib.java");
    ASSERT_EQ(javac.exit_code, 0) << javac.err;
  }

  /// javac, the analysis and the replay all find what they need.
  static void expect_reproduced(const ToolRun& run) {
    EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
    EXPECT_TRUE(says(run, "division by zero")) << run.out << run.err;
  }

 private:
  ScratchFolder folder_;
};

TEST_F(JavaSetup, AWildcardStandsForTheJarsOfAFolder) {
  write_library();
  write_jar("lib/a.jar", "", "");
  write_jar("lib/b.JAR", "Lib", "");
  write("lib/notes.txt", "not a jar");
  write_jar("deep/er/c.jar", "Lib", "");
  write_jar("whole/c.jar", "Lib", "");
  expect_reproduced(there("heapsum check app/Use.java -cp 'none/*:deep/*:whole/*'"));
  EXPECT_EQ(there("heapsum show Lib -cp 'lib/*'").exit_code, 0);
  EXPECT_EQ(there("cd lib && heapsum show Lib -cp '*'").exit_code, 0);
  EXPECT_TRUE(says(there("heapsum show Lib -cp 'deep/*'"), "no class Lib"));
}

TEST_F(JavaSetup, TheClassPathOfAManifestIsFollowed) {
  write_library();
  write_jar("lib/first.jar", "",
            "Class-Path: missing.jar first.jar ../src/Lib.java ../two%20words/sec\r\n ond.jar\r\n");
  write_jar("two words/second.jar", "", "class-path: ../lib/first.jar third.jar\r\n");
  write_jar("two words/third.jar", "Lib", "");
  write_jar("lib/plain.jar", "", "Class-Path: ../two%20words/second.jar\r\n");
  EXPECT_EQ(there("heapsum show Lib -cp lib/first.jar").exit_code, 0);
  expect_reproduced(there("heapsum check app/Use.java -cp lib/plain.jar"));
  // Java searches what a manifest names before the next entry.
  write("later/Lib.class", "damaged");
  EXPECT_EQ(there("heapsum show Lib -cp lib/first.jar:later").exit_code, 0);
  EXPECT_EQ(there("heapsum show Lib -cp later:lib/first.jar").exit_code, 2);
}

TEST_F(JavaSetup, AManifestOpensTheSandboxOnlyToFoldersNearItsJar) {
  write_library();
  write_jar("near.jar", "", "Class-Path: out/\r\n");
  write_jar("lib/far.jar", "", "Class-Path: ../out/\r\n");
  write_jar("slashless.jar", "", "Class-Path: out\r\n");
  expect_reproduced(there("heapsum check Lib -cp near.jar"));
  const ToolRun far = there("heapsum check Lib -cp lib/far.jar");
  EXPECT_EQ(far.exit_code, 5) << far.out << far.err;
  EXPECT_TRUE(says(far, "unconfirmed")) << far.out;
  EXPECT_EQ(there("heapsum show Lib -cp slashless.jar").exit_code, 2);
}

TEST_F(JavaSetup, AJarMayStandBehindAStartScript) {
  write_library();
  write_jar("tool.jar", "Lib", "", "#!/bin/sh\nexec java -jar \"$0\" \"$@\"\n");
  expect_reproduced(there("heapsum check app/Use.java -cp tool.jar"));
  write("script.jar", "#!/bin/sh\nexec java -jar \"$0\" \"$@\"\n");
  EXPECT_TRUE(says(there("heapsum show Lib -cp script.jar"), "expected an archive"));
}

TEST_F(JavaSetup, TheFolderOfTheJdkMayBeRelative) {
  write_uncached_division();
  ASSERT_EQ(there("ln -s " + jdk_home() + " jdk").exit_code, 0);
  expect_reproduced(there("heapsum check Div.java --jdk jdk"));
  expect_reproduced(there("JAVA_HOME=./jdk heapsum check Div.java"));
}

TEST_F(JavaSetup, AMethodMayHaveTheNameOfItsClass) {
  write("Half.java",
        "public class Half {\n  Half(long n) { n = 1 / n; }\n  int Half(int n) { return n / 2; "
        "}\n}\n");
  EXPECT_EQ(there("heapsum check Half.java --entry Half").exit_code, 0);
  expect_reproduced(there("heapsum check Half.java --entry 'Half(J)V'"));
  expect_reproduced(there("heapsum check Half.java"));
}

TEST_F(JavaSetup, AClassCalledTestIsNotHiddenByJUnit) {
  HS_NEEDS_JUNIT();
  write("Test.java",
        "public class Test { static int one(int n) { if (n == 0) return 1; return n; } }\n");
  write("p/Exam.java",
        "package p;\nclass Test { int n; }\npublic class Exam { static int of(Test t) { return t "
        "== null ? 0 : t.n; } }\n");
  for (const char* line :
       {"heapsum testgen Test.java -o a", "heapsum testgen p/Exam.java --junit 5 -o b"}) {
    const ToolRun run = there(line);
    EXPECT_TRUE(says(run, "2 tests generated, 2 compiled, 2 passed")) << run.out << run.err;
  }
}

/// Runs `work` on a thread with a seccomp listener, which the processes that it starts inherit. The filter allows every call.
void under_a_listener(const auto& work) {
  std::thread([&] {
    sock_filter allow_all{BPF_RET | BPF_K, 0, 0, SECCOMP_RET_ALLOW};
    const sock_fprog filter{1, &allow_all};
    ASSERT_EQ(prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0), 0);
    const long listener =
        syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &filter);
    ASSERT_TRUE(listener >= 0 || errno == EBUSY);
    work();
    close(static_cast<int>(listener));
  }).join();
}

TEST_F(JavaSetup, UnderAnotherSeccompListenerJavacRunsAndReplaysSayWhyNot) {
  write_uncached_division();
  under_a_listener([&] {
    const ToolRun sandboxed = there("heapsum check Div.java --format json");
    EXPECT_NE(sandboxed.exit_code, 0);
    for (const char* words : {"division by zero", "another seccomp listener", "--replay trusted"})
      EXPECT_TRUE(says(sandboxed, words)) << words << sandboxed.out << sandboxed.err;
    expect_reproduced(there("heapsum check Div.java --replay trusted"));
    if (!has_junit()) return;
    const ToolRun tests = there("heapsum testgen Div.java");
    EXPECT_EQ(tests.exit_code, 5);
    EXPECT_TRUE(says(tests, "another seccomp listener")) << tests.out << tests.err;
  });
}

}  // namespace
}  // namespace heapsum::testing::java_setup_test
