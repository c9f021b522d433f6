// SPDX-License-Identifier: Apache-2.0
#include "writing.hpp"

#include <filesystem>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>

namespace heapsum::testgen {

namespace fs = std::filesystem;

namespace {
constexpr std::string_view kMark = "Made by heapsum testgen";
}

std::string refusal_to_replace(const std::string& file) {
  std::error_code failed;
  if (fs::exists(file, failed)) {
    const auto old = read_file(file);
    if (!old || old.value().substr(0, 200).find(kMark) == std::string::npos)
      return fmt::format(
          "heapsum: error: {} exists, and testgen did not generate it\n  hint: choose another "
          "folder with -o DIR\n",
          file);
  }
  return {};
}

void drop(std::vector<MethodTests>& methods, const std::map<std::string, std::string>& named,
          const std::function<std::string(std::size_t, const Test&)>& name) {
  for (std::size_t m = 0; m < methods.size(); ++m)
    std::erase_if(methods[m].tests, [&](const Test& t) { return named.contains(name(m, t)); });
}

Result<WrittenTests, std::string> written(const programs::Targets& targets,
                                          std::vector<MethodTests>& methods,
                                          const Settings& settings, CallTests* calls) {
  return targets.java ? write_java_tests(targets, methods, settings, calls)
                      : write_javalite_tests(targets, methods, settings);
}

}  // namespace heapsum::testgen
