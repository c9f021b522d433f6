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

struct WrittenTest {
  std::string method, statements{};
  auto operator<=>(const WrittenTest&) const = default;
};

/// The name of a test is that of its method, and then its outcome. Only those of Java get their statements.
std::vector<WrittenTest> tests_in(const std::string& text) {
  std::vector<WrittenTest> all;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const bool is_java = line.contains("() throws Throwable {");
    if (!is_java && !line.contains("(static bool ")) continue;
    const std::size_t end =
        std::min({line.find("_returns"), line.find("_throws"), line.find("_fails")});
    if (end == std::string::npos) continue;
    const std::size_t begin = line.rfind(' ', end) + 1;
    all.push_back({line.substr(begin, end - begin)});
    while (is_java && std::getline(lines, line) && line != "  }") all.back().statements += line;
  }
  return all;
}

std::multiset<std::string> tested_methods(const std::string& text) {
  std::multiset<std::string> all;
  for (const WrittenTest& test : tests_in(text)) all.insert(test.method);
  return all;
}

}  // namespace

void keep_earlier_tests(const std::vector<GeneratedFile>& files,
                        const std::set<std::string>& partly_tested) {
  std::set<std::string> tested;
  std::set<WrittenTest> written;
  for (const GeneratedFile& file : files)
    for (const WrittenTest& test : tests_in(file.text)) {
      tested.insert(test.method);
      written.insert(test);
    }
  for (const GeneratedFile& file : files) {
    if (std::error_code missing; !std::filesystem::is_regular_file(file.path, missing)) continue;
    const auto old = read_file(file.path);
    // Writing keeps a file without a checksum anyway.
    if (!old || without_checksum(old.value()) == old.value()) continue;
    std::set<std::string> lost, overloaded;
    for (const WrittenTest& test : tests_in(old.value()))
      if (!tested.contains(test.method))
        lost.insert(test.method);
      else if (partly_tested.contains(test.method) && !written.contains(test))
        overloaded.insert(test.method);
    if (!lost.empty())
      keep_beside(file.path,
                  fmt::format("has tests of {}, and this run has none", fmt::join(lost, ", ")));
    else if (!overloaded.empty())
      keep_beside(file.path,
                  fmt::format("has other tests of {}, and this run leaves an overload out",
                              fmt::join(overloaded, ", ")));
  }
}

bool drops_tests(const GeneratedFile& file) {
  const auto old = read_file(file.path);
  return old && !std::ranges::includes(tested_methods(file.text), tested_methods(old.value()));
}

}  // namespace heapsum::testgen
