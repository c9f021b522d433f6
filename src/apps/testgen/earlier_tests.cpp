// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/testgen/earlier_tests.hpp>

#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/backup.hpp>
#include <heapsum/base/files.hpp>

#include "writing.hpp"

namespace heapsum::testgen {

namespace {

/// The name of a test is that of its method, and then its outcome.
std::multiset<std::string> tested_methods(const std::string& text) {
  std::multiset<std::string> all;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    if (line.find("() throws Throwable {") == std::string::npos &&
        line.find("(static bool ") == std::string::npos)
      continue;
    const std::size_t end =
        std::min({line.find("_returns"), line.find("_throws"), line.find("_fails")});
    const std::size_t begin = line.rfind(' ', end) + 1;
    if (end != std::string::npos) all.insert(line.substr(begin, end - begin));
  }
  return all;
}

}  // namespace

void keep_earlier_tests(const std::vector<GeneratedFile>& files) {
  std::set<std::string> tested;
  for (const GeneratedFile& file : files) tested.merge(tested_methods(file.text));
  for (const GeneratedFile& file : files) {
    if (std::error_code missing; !std::filesystem::is_regular_file(file.path, missing)) continue;
    const auto old = read_file(file.path);
    // Writing keeps a file without a checksum anyway.
    if (!old || without_checksum(old.value()) == old.value()) continue;
    std::set<std::string> lost;
    lost.merge(tested_methods(old.value()));
    std::erase_if(lost, [&](const std::string& method) { return tested.contains(method); });
    if (!lost.empty())
      keep_beside(file.path,
                  fmt::format("has tests of {}, and this run has none", fmt::join(lost, ", ")));
  }
}

bool drops_tests(const GeneratedFile& file) {
  const auto old = read_file(file.path);
  return old && !std::ranges::includes(tested_methods(file.text), tested_methods(old.value()));
}

}  // namespace heapsum::testgen
