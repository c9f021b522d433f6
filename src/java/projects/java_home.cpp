// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/java_home.hpp>

#include <cstdlib>
#include <filesystem>

#include <heapsum/base/split.hpp>

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

std::string environment(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

}  // namespace

std::string home_on_path(const std::string& tool) {
  for (const std::string& folder : ended_by(environment("PATH"), ":")) {
    std::error_code missing;
    const fs::path java = fs::canonical(fs::path(folder) / tool, missing);
    if (fs::is_regular_file(java, missing)) return java.parent_path().parent_path().string();
  }
  return {};
}

std::string compiler_home(const std::string& home) {
  const auto has_javac = [](const std::string& at) {
    std::error_code missing;
    return !at.empty() && fs::exists(fs::path(at) / "bin" / "javac", missing);
  };
  if (has_javac(home)) return home;
  const std::string other = home_on_path("javac");
  return has_javac(other) ? other : "";
}

std::string java_home(const std::string& given) {
  const std::string named = given.empty() ? environment("JAVA_HOME") : given;
  if (named.empty()) return home_on_path("java");
  // The JDK's tools start in another working directory.
  std::error_code failed;
  const fs::path whole = fs::absolute(named, failed);
  return failed ? named : whole.string();
}

}  // namespace heapsum::programs
