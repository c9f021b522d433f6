// SPDX-License-Identifier: Apache-2.0
// Runs the real binary, or a shell line, and says how it ended.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

namespace heapsum::testing {

struct ToolRun {
  int exit_code = -1;  // 128 + n where signal n ended it
  std::string out, err;
};

/// On its standard output or its standard error.
bool says(const ToolRun& run, const std::string& words);
std::vector<std::string> lines_of(const std::string& text);

/// heapsum ARGUMENTS, in the root of the tree.
ToolRun heapsum(const std::vector<std::string>& arguments, const std::string& input = {});
/// The same with `--progress always`, and SIGINT as soon as the progress matches a regular expression.
ToolRun heapsum_interrupted(std::vector<std::string> arguments, const std::string& progress = ".");
/// A line for bash, in the root of the tree, with the binary's folder in front of PATH. In it, `await REGEX FILE [N]` returns
/// when N lines of the file match (one by default), or fails when the last background job has ended before that.
ToolRun shell(const std::string& line);

/// Options that halve the time of a short-lived JVM, each after a space and the prefix.
std::string short_jvm_options(const std::string& prefix);
/// Those options, and the build's class data archive of javac. `javac` in a shell line has them.
std::string javac_options();
/// `run PROGRAM --format json MORE`, parsed. Fails the test if it does not end with 0.
nlohmann::json findings(const std::string& program, std::vector<std::string> more = {});

std::filesystem::path root();
/// True if the binary under test was built with the sanitizers.
bool is_sanitized();
/// A file that is gone after the test.
class ScratchFile {
 public:
  explicit ScratchFile(const std::string& content, const std::string& suffix = ".javalite");
  ~ScratchFile();
  ScratchFile(const ScratchFile&) = delete;
  ScratchFile& operator=(const ScratchFile&) = delete;
  [[nodiscard]] std::string name() const { return path_.string(); }

 private:
  std::filesystem::path path_;
};

/// examples/**/*.javalite, relative to the root, sorted.
std::vector<std::string> example_programs();
/// The largest --k, up to 3, at which lazy has so few paths that both policies are compared quickly.
std::uint32_t quick_k(const std::string& example);

}  // namespace heapsum::testing
