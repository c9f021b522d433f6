// SPDX-License-Identifier: Apache-2.0
// A folder of files that a test writes, and commands that run in it.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing {

class InputFolder {
 public:
  InputFolder() : path_(std::filesystem::temp_directory_path() / "heapsum-reading-XXXXXX") {
    EXPECT_NE(mkdtemp(path_.data()), nullptr);
  }
  ~InputFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  InputFolder(const InputFolder&) = delete;
  InputFolder& operator=(const InputFolder&) = delete;

  void write(const std::string& name, const std::string& bytes) const {
    const std::filesystem::path file = std::filesystem::path(path_) / name;
    std::filesystem::create_directories(file.parent_path());
    std::ofstream(file, std::ios::binary) << bytes;
  }
  [[nodiscard]] ToolRun run(const std::string& line) const {
    return shell("cd '" + path_ + "' && " + line);
  }

 private:
  std::string path_;
};

/// The run has this exit code, and the words on its standard output or error.
inline ::testing::AssertionResult ends(const ToolRun& run, int code, const std::string& words) {
  if (run.exit_code == code && says(run, words)) return ::testing::AssertionSuccess();
  return ::testing::AssertionFailure()
         << "wanted exit " << code << " and '" << words << "', got exit " << run.exit_code << "\n"
         << run.out << run.err;
}

}  // namespace heapsum::testing
