// SPDX-License-Identifier: Apache-2.0
// The cache serves javac's output exactly while everything that javac can read is unchanged.
#include <chrono>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include "java/java_tests.hpp"

namespace heapsum::testing::javac_cache_test {
namespace {

namespace fs = std::filesystem;

constexpr int kSafe = 0;
constexpr const char* kDivides = "class T { static int f() { return 1 / p.D.N; } }";

class JavacCache : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  /// Runs a shell line in the work folder, with a cache of the test's own.
  [[nodiscard]] ToolRun there(const std::string& line) const {
    return shell(
        fmt::format("cd {} && export XDG_CACHE_HOME={} && {}", work_.path(), base_.path(), line));
  }
  [[nodiscard]] ToolRun check(const std::string& more = "") const {
    return there("heapsum check T.java --replay off " + more);
  }
  [[nodiscard]] bool divides_by_zero(const std::string& more = "") const {
    const ToolRun run = check(more);
    EXPECT_TRUE(run.exit_code == kSafe || says(run, "division by zero")) << run.out << run.err;
    return run.exit_code != kSafe;
  }

  /// The inode of each entry: an entry that was compiled again is a new file.
  [[nodiscard]] std::map<std::string, ino_t> entries() const {
    std::map<std::string, ino_t> all;
    for (const auto& entry : fs::directory_iterator(base_.path("heapsum"))) {
      struct stat about {};
      EXPECT_EQ(stat(entry.path().c_str(), &about), 0);
      all[entry.path().string()] = about.st_ino;
    }
    return all;
  }

  /// javac copies the constant into the class that uses it, so stale output shows in the verdict.
  void write_divisor(const std::string& folder, int value) const {
    work_.write(
        folder + "/p/D.java",
        fmt::format("package p; public class D {{ public static final int N = {}; }}", value));
  }
  void compile_divisor(const std::string& into, int value) const {
    write_divisor("no-package", value);
    ASSERT_EQ(there(jdk_tool("javac") + " -d " + into + " no-package/p/D.java").exit_code, 0);
  }
  void write_program(const std::string& text) const { work_.write("T.java", text); }
  void write_simple(int divisor) const {
    write_program(
        fmt::format("class T {{ static int f() {{ int n = {}; return 1 / n; }} }}", divisor));
  }

  ScratchFolder work_, base_;
};

TEST_F(JavacCache, TheSameSourceInAnotherFolderIsAHitAndAnEditIsAMiss) {
  write_simple(0);
  const ToolRun first = check();
  const auto stored = entries();
  ASSERT_EQ(stored.size(), 1U);
  EXPECT_EQ(fs::status(base_.path("heapsum")).permissions(), fs::perms::owner_all);
  EXPECT_EQ(fs::status(stored.begin()->first).permissions(),
            fs::perms::owner_read | fs::perms::owner_write);
  const ToolRun moved =
      there("mkdir a-b && cp T.java a-b && cd a-b && heapsum check T.java --replay off");
  EXPECT_TRUE(says(first, "division by zero")) << first.out << first.err;
  EXPECT_EQ(moved.out, first.out);
  EXPECT_EQ(entries(), stored);

  const auto written = fs::last_write_time(work_.path("T.java"));
  write_simple(1);
  fs::last_write_time(work_.path("T.java"), written);
  EXPECT_FALSE(divides_by_zero());
}

TEST_F(JavacCache, ASourceThatJavacFindsByItselfCounts) {
  write_program(kDivides);
  write_divisor(".", 1);
  EXPECT_FALSE(divides_by_zero());
  write_divisor(".", 0);
  EXPECT_TRUE(divides_by_zero());
  fs::remove(work_.path("p/D.java"));
  EXPECT_TRUE(says(check(), "javac refuses it"));
}

TEST_F(JavacCache, AClassFileCountsAndSoDoesWhetherItsSourceIsNewer) {
  write_program(kDivides);
  compile_divisor("lib", 1);
  EXPECT_FALSE(divides_by_zero("-cp lib"));
  compile_divisor("lib", 0);
  EXPECT_TRUE(divides_by_zero("-cp lib"));
  write_divisor("lib", 1);
  const auto compiled = fs::last_write_time(work_.path("lib/p/D.class"));
  fs::last_write_time(work_.path("lib/p/D.java"), compiled + std::chrono::hours(1));
  EXPECT_FALSE(divides_by_zero("-cp lib"));
  fs::last_write_time(work_.path("lib/p/D.java"), compiled - std::chrono::hours(1));
  EXPECT_TRUE(divides_by_zero("-cp lib"));
}

TEST_F(JavacCache, AJarThatAManifestNamesCounts) {
  write_program(kDivides);
  work_.write("manifest", std::string("Class-Path: in\n ner.jar\n"));
  ASSERT_EQ(there(jdk_tool("jar") + " cfm outer.jar manifest").exit_code, 0);
  for (const int divisor : {1, 0}) {
    compile_divisor("not-a-package", divisor);
    ASSERT_EQ(there(jdk_tool("jar") + " cf inner.jar -C not-a-package p").exit_code, 0);
    EXPECT_EQ(divides_by_zero("-cp .:outer.jar"), divisor == 0);
  }
  EXPECT_EQ(entries().size(), 2U);
}

TEST_F(JavacCache, NotesArePrintedAgainWithTheRightPath) {
  write_program("class T { static void f() { new java.util.ArrayList().add(1); } }");
  const ToolRun first = check();
  ASSERT_TRUE(says(first, "Note: T.java uses unchecked")) << first.err;
  const auto stored = entries();
  EXPECT_EQ(stored.size(), 1U);
  EXPECT_EQ(check().err, first.err);
  EXPECT_EQ(entries(), stored);
  EXPECT_EQ(there("mkdir a-b && cp T.java a-b && cd a-b && heapsum check T.java --replay off").err,
            first.err);
}

TEST_F(JavacCache, ADamagedEntryIsBuiltAgain) {
  write_simple(0);
  const ToolRun first = check();
  ASSERT_TRUE(says(first, "division by zero")) << first.err;
  const std::string entry = entries().begin()->first;
  const std::string whole = content(entry);
  std::string flipped = whole;
  flipped.back() = static_cast<char>(~flipped.back());
  for (const std::string& damaged : {std::string(), whole.substr(0, whole.size() / 2), flipped}) {
    std::ofstream(entry, std::ios::binary) << damaged;
    const ToolRun again = check();
    EXPECT_EQ(again.out + again.err, first.out + first.err);
    EXPECT_EQ(content(entry), whole);
  }
}

TEST_F(JavacCache, ConcurrentRunsAgreeAndLeaveOneEntry) {
  write_simple(0);
  const ToolRun all =
      there("for i in 1 2 3; do heapsum check T.java --replay off > out$i 2>&1 & done; wait");
  EXPECT_EQ(all.exit_code, 0);
  EXPECT_EQ(entries().size(), 1U);
  const std::string alone = check().out;
  for (const char* out : {"out1", "out2", "out3"}) EXPECT_EQ(content(work_.path(out)), alone);
}

TEST_F(JavacCache, TheLeastRecentlyUsedEntriesGoAndForeignFilesStay) {
  constexpr std::size_t kDigits = 64;
  constexpr std::uintmax_t kThirdOfLimit = std::uintmax_t{90} << 20;
  write_simple(0);
  EXPECT_TRUE(divides_by_zero());
  const std::string used = entries().begin()->first;
  const auto now = fs::last_write_time(used);
  const auto sparse = [&](const std::string& name, int hours_old) {
    std::string file = base_.write("heapsum/" + name, std::string());
    fs::resize_file(file, kThirdOfLimit);
    fs::last_write_time(file, now - std::chrono::hours(hours_old));
    return file;
  };
  const std::string newer = sparse(std::string(kDigits, 'a'), 1);
  const std::string older = sparse(std::string(kDigits, 'b'), 2);
  const std::string oldest = sparse(std::string(kDigits, 'c'), 3);
  const std::string foreign = sparse("notes.txt", 4);
  fs::last_write_time(used, now - std::chrono::days(1));
  EXPECT_TRUE(divides_by_zero());
  write_simple(1);
  EXPECT_FALSE(divides_by_zero());
  for (const std::string& kept : {used, newer, older, foreign})
    EXPECT_TRUE(fs::exists(kept)) << kept;
  EXPECT_FALSE(fs::exists(oldest));
}

TEST_F(JavacCache, AFolderThatOthersCanWriteToIsNotUsed) {
  write_simple(0);
  fs::create_directory(base_.path("heapsum"));
  fs::permissions(base_.path("heapsum"), fs::perms::all);
  EXPECT_TRUE(divides_by_zero());
  EXPECT_TRUE(entries().empty());
}

TEST_F(JavacCache, ARelativeCacheHomeIsIgnoredInFavourOfHome) {
  write_simple(0);
  const ToolRun run = there("HOME=$PWD XDG_CACHE_HOME=relative heapsum check T.java --replay off");
  EXPECT_TRUE(says(run, "division by zero")) << run.err;
  EXPECT_FALSE(fs::is_empty(work_.path(".cache/heapsum")));
  EXPECT_FALSE(fs::exists(work_.path("relative")));
}

TEST_F(JavacCache, AFolderNamedJavaOnPathIsNotTakenForTheJdk) {
  write_simple(0);
  const ToolRun run = there(
      "mkdir -p bin/java && JAVA_HOME= PATH=$PWD/bin:$PATH heapsum check T.java --replay off");
  EXPECT_TRUE(says(run, "division by zero")) << run.err;
}

}  // namespace
}  // namespace heapsum::testing::javac_cache_test
