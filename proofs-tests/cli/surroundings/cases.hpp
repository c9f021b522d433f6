// SPDX-License-Identifier: Apache-2.0
// A copy of files/, in which a test runs shell lines.
#pragma once

#include <string>

#include "../reading/folder.hpp"
#include "java/java_tools.hpp"

namespace heapsum::testing {

class CopiedCases : public ::testing::Test, public InputFolder {
 public:
  void SetUp() override {
    HS_NEEDS_JDK();
    expect("cp -r '" + (root() / "proofs-tests/cli/surroundings/files").string() + "'/* .", 0);
  }

  /// In the line, `bounded` is heapsum with a limit on work, and `commit` commits the working directory as a repository.
  void expect(const std::string& line, int code, const std::string& words = "") const {
    const std::string functions = R"(
bounded() { heapsum "$@" -j 1 --max-work 3000000; }
commit() { git init -q && git add -A && git -c user.name=n -c user.email=n@example.org commit -qm state; }
)";
    EXPECT_TRUE(ends(run("PATH=" + jdk_home() + "/bin:$PATH" + functions + line), code, words))
        << line;
  }
};

}  // namespace heapsum::testing
