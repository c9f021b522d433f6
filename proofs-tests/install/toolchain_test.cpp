// SPDX-License-Identifier: Apache-2.0
// `./dev` finds or installs its compiler and CMake. mocked_dev.sh runs it among mock programs.
#include <string>

#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::toolchain_test {
namespace {

std::string steps_on(const std::string& machine) {
  return shell("proofs-tests/install/mocked_dev.sh " + machine).out;
}

TEST(Toolchain, ThatIsThereIsUsed) {
  for (const char* machine : {"c++=16 cmake=4.4.1 micromamba", "c++=12 g++-16=16 cmake=4.4.1"})
    EXPECT_EQ(steps_on(machine), "apt ccache,cmake 4.4.1 with GCC 16,exit 0\n") << machine;
}

TEST(Toolchain, GetsOnlyWhatIsMissing) {
  EXPECT_EQ(steps_on("c++=12 g++-16=16 cmake=3.25.1 micromamba"),
            "apt ccache,conda cmake,cmake 4.4.9 with GCC 16,exit 0\n");
  EXPECT_EQ(steps_on("c++=12 g++-17=17 CXX=g++-17 cmake=3.25.1 micromamba"),
            "apt ccache,conda cmake,cmake 4.4.9 with GCC 17,exit 0\n");
  EXPECT_EQ(steps_on("c++=12 cmake=5.0.0 micromamba"),
            "apt ccache,conda gcc,cmake 5.0.0 with GCC 16.9,exit 0\n");
}

TEST(Toolchain, ComesFromAptIfThatHasTheVersions) {
  EXPECT_EQ(steps_on("c++=12 cmake=4.3.2 apt:g++-16=16.1 apt:cmake=4.4.2"),
            "apt ccache,apt g++-16,apt cmake,cmake 4.4.2 with GCC 16.1,exit 0\n");
  EXPECT_EQ(steps_on("apt:cmake=3.25.1 micromamba"),
            "apt ccache,conda gcc,conda cmake,cmake 4.4.9 with GCC 16.9,exit 0\n");
}

TEST(Toolchain, ThatCannotBeHadIsRefusedBeforeAnythingIsInstalled) {
  for (const char* machine : {"c++=12 cmake=4.4.1", "c++=12 cmake=3.25.1 apt:g++-16=16.1",
                              "c++=16 g++-12=12 CXX=g++-12 cmake=3.25.1 micromamba"})
    EXPECT_EQ(steps_on(machine), "exit 1\n") << machine;
}

}  // namespace
}  // namespace heapsum::testing::toolchain_test
