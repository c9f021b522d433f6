// SPDX-License-Identifier: Apache-2.0
// ./dev says what it does: which packages it wants, how far a build is. Its tools are stand-ins in a scratch folder.
#include <gtest/gtest.h>

#include <fmt/format.h>

#include "java/java_tools.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::dev_test {
namespace {

bool says(const std::string& text, const std::string& words) {
  return text.find(words) != std::string::npos;
}

constexpr std::string_view kInstalled = "#!/bin/sh\necho 'Status: install ok installed'\n";
constexpr std::string_view kMissing = "#!/bin/sh\nexit 1\n";
constexpr std::string_view kUser = "#!/bin/sh\necho 1000\n";
constexpr std::string_view kConfigures =
    "#!/bin/sh\nmkdir -p build/release && touch build/release/build.ninja\n";
/// Sixty files, and what BUILD_SAYS says after the last of them.
constexpr std::string_view kBuilds =
    "#!/bin/bash\n"
    "echo 'ninja: Entering directory'; echo '[0/2] 0.010 Re-checking globbed directories...'\n"
    "for i in $(seq 60); do echo \"[$i/60] 1.500 Building a$i.o\"; done\n"
    "echo -n \"$BUILD_SAYS\"; [ -z \"$BUILD_SAYS\" ]\n";
constexpr std::string_view kHasBuilt =
    "#!/bin/sh\n"
    "echo 'ninja: Entering directory'; echo '[0/2] 0.010 Re-checking globbed directories...'\n"
    "echo 'ninja: no work to do.'\n";

/// A copy of ./dev, and programs that it finds instead of the real ones.
class Dev {
 public:
  Dev() {
    shell("cp dev " + folder_.path());
    for (const char* tool : {"bash", "dirname", "nproc", "grep", "mktemp", "flock", "cat", "rm",
                             "mkdir", "touch", "seq", "sh", "ln", "chmod"})
      shell(fmt::format("mkdir -p {0}/bin && ln -s $(command -v {1}) {0}/bin/{1}", folder_.path(),
                        tool));
    put("id", kUser);
    put_toolchain("16.2.0", "4.4.4");
  }

  /// `put("cmake", …)` says what this CMake does besides printing its version.
  void put_toolchain(std::string_view gcc, std::string_view cmake) {
    put("c++", fmt::format("#!/bin/sh\necho {}\n", gcc));
    write("cmake", fmt::format("#!/bin/sh\n[ $1 = --version ] || exec cmake-work \"$@\"\n"
                               "echo cmake version {}\n",
                               cmake));
  }

  void put(const std::string& tool, std::string_view script) {
    write(tool == "cmake" ? "cmake-work" : tool, script);
  }

  ToolRun run(const std::string& arguments, const std::string& says = {},
              const std::string& setting = {}) {
    return shell(
        fmt::format("cd {0} && export BUILD_SAYS='{1}' HEAPSUM_PROGRESS_SECONDS=86400 && "
                    "CONDA_PREFIX= CXX= PATH={0}/bin {3} ./dev {2}",
                    folder_.path(), says, arguments, setting));
  }

 private:
  void write(const std::string& tool, std::string_view script) {
    folder_.write("bin/" + tool, script);
    shell("chmod +x " + folder_.path("bin/" + tool));
  }

  ScratchFolder folder_;
};

TEST(CompilerCache, PrecompilesAHeaderAgainWhenOnlyACommentChanges) {
  ScratchFolder folder;
  shell("cp cmake/cached.sh " + folder.path());
  folder.write("all.hxx", "#include \"once.hpp\"\n");
  folder.write("user.cpp", "#include \"once.hpp\"\n");
  for (const char* comment : {"short", "longer"}) {
    folder.write("once.hpp", fmt::format("// {}\n#pragma once\nstruct Once {{}};\n", comment));
    const ToolRun run = shell(
        fmt::format("cd {0} && CCACHE_DIR={0}/cache sh cached.sh {0} ccache "
                    "c++ -fpch-preprocess -MD -MF all.d -x c++-header -o all.hxx.gch -c all.hxx && "
                    "c++ -Winvalid-pch -include all.hxx -fsyntax-only user.cpp",
                    folder.path()));
    EXPECT_EQ(run.exit_code, 0) << comment << run.err;
  }
}

TEST(Dev, NamesThePackagesThatItCannotInstall) {
  Dev dev;
  dev.put("dpkg", kMissing);
  const ToolRun run = dev.run("build");
  EXPECT_EQ(run.exit_code, 1);
  EXPECT_TRUE(says(run.err, "dev: error: Debian packages are missing")) << run.err;
  EXPECT_TRUE(says(run.err, "hint: apt-get install libc6-dev binutils ninja-build")) << run.err;
}

TEST(Dev, NamesThePackagesWhereThereIsNoDebian) {
  Dev dev;
  dev.put("cmake", kConfigures);
  dev.put("ninja", kBuilds);
  const ToolRun run = dev.run("build");
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_TRUE(says(run.err, "this is no Debian; what is needed has these names there: libc6-dev"))
      << run.err;
}

TEST(Tiers, SplitsTheSlowCasesIntoTwentyPartsOfTheSameCost) {
  const ToolRun run = shell(R"py(cd tools/testing && python3 -B -c '
from tiers import Path, Tiers
costs = {f"a_test:A.B{n}": n for n in range(1, 41)}
labels = Tiers([], costs).labels(dict.fromkeys(costs, Path("java")))
print(*(sum(costs[c] for c in costs if labels[c] == ["tier-slow", f"part-{n}"]) for n in range(20)))')py");
  EXPECT_EQ(run.out, "41 41 41 41 41 41 41 41 41 41 41 41 41 41 41 41 41 41 41 41\n") << run.err;
}

TEST(Dev, InstallsTheFirstAlternativeThatTheSystemOffers) {
  Dev dev;
  dev.put("id", "#!/bin/sh\necho 0\n");
  dev.put("dpkg", "#!/bin/bash\n[[ $2 != chromium* ]] && echo 'Status: install ok installed'\n");
  dev.put("apt-get", "#!/bin/sh\n");
  dev.put("env", "#!/bin/sh\necho \"$@\"; exit 1\n");
  dev.put("apt-cache", "#!/bin/bash\n[[ $2 =~ $BUILD_SAYS ]] && echo '  Candidate: 1:1.0'\n");
  EXPECT_TRUE(says(dev.run("docs", "chromium").err, "recommends chromium\n"));
  EXPECT_TRUE(says(dev.run("docs", "browser").err, "recommends chromium-browser\n"));
}

TEST(Dev, RefusesAnOldCompilerOrCMakeWithoutMicromamba) {
  for (const auto& [gcc, cmake, missing] :
       {std::tuple{"12", "4.4.4", "GCC 16"}, std::tuple{"16.2.0", "3.25.1", "CMake 4.4"},
        std::tuple{"12", "4.3.9", "GCC 16 and CMake 4.4"}, std::tuple{"17", "5.0.0", ""}}) {
    Dev dev;
    dev.put("dpkg", kInstalled);
    dev.put_toolchain(gcc, cmake);
    dev.put("cmake", kConfigures);
    dev.put("ninja", kHasBuilt);
    const ToolRun run = dev.run("build");
    const bool is_refused = !std::string_view(missing).empty();
    EXPECT_EQ(run.exit_code, is_refused ? 1 : 0) << gcc << " " << cmake;
    EXPECT_EQ(says(run.err, fmt::format("needs {}, or later", missing)), is_refused) << run.err;
  }
}

TEST(Dev, UsesTheNewCompilerOfADistribution) {
  Dev dev;
  dev.put("dpkg", kInstalled);
  dev.put_toolchain("12", "4.4.4");
  dev.put("g++-16", "#!/bin/sh\necho 16.1.0 \"$@\"\n");
  dev.put("cmake", "#!/bin/sh\nc++ \"$@\"; exit 3\n");
  const ToolRun run = dev.run("build");
  EXPECT_EQ(run.exit_code, 3);
  EXPECT_TRUE(says(run.err, "16.1.0 --preset release\n")) << run.err;
}

TEST(Dev, ConfiguresWithTheToolchainThatMicromambaInstalls) {
  Dev dev;
  dev.put("dpkg", kInstalled);
  dev.put_toolchain("12", "3.25.1");
  dev.put("micromamba", R"sh(#!/bin/sh
mkdir -p $4/bin && cd $4/bin && case $7 in
  cmake*) printf '#!/bin/sh\nc++ "$@"; exit 3' > cmake ;;
  *) printf '#!/bin/sh\necho new compiler "$@"' > $(bash -c 'echo $HOSTTYPE')-conda-linux-gnu-g++ ;;
esac && chmod +x *
)sh");
  const ToolRun run = dev.run("build");
  EXPECT_EQ(run.exit_code, 3);
  EXPECT_TRUE(says(run.err, "new compiler --sysroot=/ --preset release\n")) << run.err;
}

/// Returns the run of a build that lacks all packages. `apt` is the body of apt-get, and waiting takes no time.
ToolRun built_with_apt(const std::string& apt) {
  Dev dev;
  dev.put("id", "#!/bin/sh\necho 0\n");
  dev.put("dpkg", kMissing);
  dev.put("env", "#!/bin/sh\nshift; exec \"$@\"\n");
  dev.put("sleep", "#!/bin/sh\necho slept\n");
  dev.put("apt-get", "#!/bin/sh\n" + apt);
  dev.put("cmake", kConfigures);
  dev.put("ninja", kHasBuilt);
  return dev.run("build");
}

constexpr std::string_view kLocked =
    "echo 'E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7' >&2; exit 100";

TEST(Dev, WaitsForAptsLockBeforeUpdatingAndBeforeInstalling) {
  const ToolRun run = built_with_apt(fmt::format("[ -e $1 ] && exit 0; touch $1; {}", kLocked));
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_EQ(run.out, "slept\nslept\n");
  EXPECT_TRUE(says(run.err, "dev: another program is using apt; waiting")) << run.err;
  EXPECT_FALSE(says(run.err, "E: ")) << run.err;
}

TEST(Dev, ShowsWhoHoldsAptsLockIfItIsNeverReleased) {
  const ToolRun run = built_with_apt(std::string(kLocked));
  EXPECT_EQ(run.exit_code, 1);
  EXPECT_TRUE(says(run.err, "It is held by process 7")) << run.err;
}

TEST(Dev, DoesNotWaitAfterAnotherErrorOfApt) {
  const ToolRun run = built_with_apt("echo 'E: Unable to locate package g++' >&2; exit 100");
  EXPECT_EQ(run.exit_code, 1);
  EXPECT_EQ(run.out, "");
  EXPECT_TRUE(says(run.err, "E: Unable to locate package g++")) << run.err;
}

TEST(Dev, AWarningFailsOnlyAStrictBuild) {
  Dev dev;
  dev.put("dpkg", kInstalled);
  dev.put("cmake", kConfigures);
  dev.put("ninja", "#!/bin/sh\necho 'a.cpp:1:1: warning: unused'\n");
  EXPECT_EQ(dev.run("build", "", "HEAPSUM_STRICT=").exit_code, 0);
  EXPECT_NE(dev.run("build", "", "HEAPSUM_STRICT=1").exit_code, 0);
}

TEST(Dev, SaysHowFarABuildIs) {
  Dev dev;
  dev.put("dpkg", kInstalled);
  dev.put("cmake", kConfigures);
  dev.put("ninja", kBuilds);
  const ToolRun run = dev.run("build");
  EXPECT_EQ(run.exit_code, 0) << run.err;
  EXPECT_TRUE(
      says(run.err, "dev: configuring the release build\ndev: building 60 files (release, "))
      << run.err;
  EXPECT_TRUE(says(run.err, "dev: 25 of 60 files\ndev: 50 of 60 files\n")) << run.err;
  EXPECT_FALSE(says(run.err, "Building a")) << run.err;
}

// The awk of a fresh Debian is mawk, which reads a pipe in blocks. This build goes on only when its first line has been shown.
TEST(Dev, ShowsProgressWhileTheBuildRunsWhereAwkIsMawk) {
  Dev dev;
  dev.put("dpkg", kInstalled);
  dev.put("cmake", kConfigures);
  ASSERT_EQ(shell("test -x /usr/bin/mawk").exit_code, 0);
  dev.put("awk", "#!/bin/sh\nexec /usr/bin/mawk \"$@\"\n");
  dev.put("ninja",
          "#!/bin/bash\necho '[1/60] 1.500 Building a.o'\n"
          "for i in $(seq 3000); do grep -q 'building 60 files' shown && exit 0; /bin/sleep 0.02; "
          "done\nexit 1\n");
  EXPECT_EQ(dev.run("build 2> shown").exit_code, 0);
}

/// Runs ./dev test with `script` as one of its tools. There, `await WORDS` is silent until ./dev has printed the words.
ToolRun tested_with_silent(const std::string& tool, const std::string& script) {
  Dev dev;
  dev.put("id", "#!/bin/sh\necho 0\n");
  dev.put("dpkg", kMissing);
  dev.put("cmake", kConfigures);
  for (const char* idle : {"apt-get", "env", "ninja", "ctest", "python3"})
    dev.put(idle, "#!/bin/sh\n");
  dev.put("await",
          "#!/bin/sh\n"
          "for i in $(seq 600); do grep -q \"$1\" shown && exit 0; /bin/sleep 0.1; done; exit 1\n");
  dev.put(tool, "#!/bin/sh\nset -e\n" + script);
  return dev.run("test > shown 2>&1; code=$?; cat shown; exit $code", "",
                 "HEAPSUM_PROGRESS_SECONDS=1");
}

TEST(DevProgress, ASilentBuildReportsItsCountAndKeepsAnUnfinishedLineWhole) {
  const ToolRun run = tested_with_silent("ninja",
                                         "await 'dev: building the first files, [0-9]* seconds'\n"
                                         "printf '[1/9] 1.5 Building a.o\\na.cpp:1:1: '\n"
                                         "await 'dev: 1 of 9 files, [0-9]* seconds'\n"
                                         "echo 'error: wrong'; exit 3\n");
  EXPECT_EQ(run.exit_code, 3) << run.out;
  EXPECT_TRUE(says(run.out, "\na.cpp:1:1: error: wrong\n")) << run.out;
}

TEST(DevProgress, SilentCasesReportTheirCountAndAFailureKeepsItsExitCode) {
  const ToolRun run = tested_with_silent("ctest",
                                         "await 'dev: running the first cases, [0-9]* seconds'\n"
                                         "echo '1/2 Test #1: quick ...   Passed   1 sec'\n"
                                         "await 'dev: 1 of 2 cases, [0-9]* seconds'\n"
                                         "echo '2/2 Test #2: long ...***Failed   9 sec'; exit 8\n");
  EXPECT_EQ(run.exit_code, 8) << run.out;
  EXPECT_TRUE(says(run.out, "long ...***Failed")) << run.out;
  EXPECT_FALSE(says(run.out, "quick")) << run.out;
}

TEST(DevProgress, InstallingAndConfiguringReportProgressAndHideTheirOutput) {
  for (const auto& [tool, state] : {std::pair{"apt-get", "installing packages"},
                                    std::pair{"cmake", "running cmake --preset core-test"}}) {
    const ToolRun run = tested_with_silent(
        tool, fmt::format("echo chatter; await 'dev: {}, [0-9]* seconds'\n", state));
    EXPECT_EQ(run.exit_code, 0) << run.out;
    EXPECT_FALSE(says(run.out, "chatter")) << run.out;
  }
}

TEST(Dev, TestsTheCoreWithoutAJdkAndPrintsItsResultBeforeItGoesOn) {
  Dev dev;
  dev.put("id", "#!/bin/sh\necho 0\n");
  dev.put("dpkg", kMissing);
  for (const char* idle : {"apt-get", "env", "cmake", "python3"}) dev.put(idle, "#!/bin/sh\n");
  for (const char* tool : {"ninja", "ctest"}) dev.put(tool, "#!/bin/sh\necho \"$@\"\n");
  const ToolRun core = dev.run("test --core 2>&1"), both = dev.run("test 2>&1");
  EXPECT_EQ(core.exit_code, 0) << core.out;
  EXPECT_TRUE(says(core.out, "/core_tests ") && says(core.out, "the core has passed")) << core.out;
  EXPECT_FALSE(says(core.out, "jdk") || says(core.out, "tests_listed")) << core.out;
  EXPECT_TRUE(both.out.starts_with(core.out)) << both.out;
  EXPECT_TRUE(says(both.out, "jdk") && says(both.out, "-L ^tier-fast$ -LE ^core$")) << both.out;
}

TEST(Dev, SaysNothingOfABuildThatIsDone) {
  Dev dev;
  dev.put("dpkg", kInstalled);
  dev.put("cmake", kConfigures);
  dev.put("ninja", kHasBuilt);
  dev.run("build");
  const ToolRun run = dev.run("build");
  EXPECT_EQ(run.exit_code, 0);
  EXPECT_EQ(run.err, "");
}

TEST(Dev, ShowsWhatACompilerSays) {
  Dev dev;
  dev.put("dpkg", kInstalled);
  dev.put("cmake", kConfigures);
  dev.put("ninja", kBuilds);
  const ToolRun run = dev.run("build", "a.cpp:1:1: error: wrong");
  EXPECT_NE(run.exit_code, 0);
  EXPECT_TRUE(says(run.err, "a.cpp:1:1: error: wrong")) << run.err;
}

}  // namespace
}  // namespace heapsum::testing::dev_test
