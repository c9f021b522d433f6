// SPDX-License-Identifier: Apache-2.0
#include "corpora/stored_verdicts.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <vector>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing {

namespace {

using Rows = std::vector<std::string>;

constexpr std::string_view kCorpora = "proofs-tests/java/";
constexpr std::string_view kHeading =
    "# file\tmethod\tverdict\tlines of confirmed defects\tlines of unconfirmed defects";

std::string lines_of_defects(const nlohmann::json& defects, const nlohmann::json& method) {
  std::multiset<int> lines;
  for (const nlohmann::json& defect : defects)
    if (defect["entry"] == method["entry"]) lines.insert(defect["where"]["line"].get<int>());
  return lines.empty() ? "-" : fmt::format("{}", fmt::join(lines, " "));
}

Rows rows_of(const std::string& name, const nlohmann::json& report) {
  Rows rows;
  for (const nlohmann::json& method : report["methods"])
    rows.push_back(fmt::format("{}\t{}\t{}\t{}\t{}", name, method["entry"].get<std::string>(),
                               method["verdict"].get<std::string>(),
                               lines_of_defects(report["defects"], method),
                               lines_of_defects(report["unconfirmed"], method)));
  std::ranges::sort(rows);
  return rows;
}

Rows read_rows(const std::filesystem::path& table) {
  Rows rows;
  std::ifstream in(table);
  for (std::string row; std::getline(in, row);)
    if (!row.starts_with('#')) rows.push_back(row);
  return rows;
}

/// The cases of a corpus run in parallel and share its table, so they lock its folder.
void replace_rows(const std::filesystem::path& table, const std::string& name, const Rows& rows) {
  const int folder = open(table.parent_path().c_str(), O_RDONLY | O_DIRECTORY);
  ASSERT_EQ(flock(folder, LOCK_EX), 0) << table;
  Rows all = read_rows(table);
  std::erase_if(all, [&](const std::string& row) {
    const std::string source = row.substr(0, row.find('\t'));
    return source == name || !std::filesystem::exists(table.parent_path() / source);
  });
  all.insert(all.end(), rows.begin(), rows.end());
  std::ranges::sort(all);
  std::ofstream(table) << fmt::format("{}\n{}\n", kHeading, fmt::join(all, "\n"));
  close(folder);
}

}  // namespace

void expect_stored_verdicts(const std::string& file, const nlohmann::json& report) {
  ASSERT_TRUE(file.starts_with(kCorpora)) << file;
  const std::size_t end_of_corpus = file.find('/', kCorpora.size());
  const std::filesystem::path table = root() / file.substr(0, end_of_corpus) / "verdicts.tsv";
  const std::string name = file.substr(end_of_corpus + 1);
  const Rows found = rows_of(name, report);
  ASSERT_FALSE(found.empty()) << file;
  if (std::getenv("HEAPSUM_ACCEPT") != nullptr) {
    replace_rows(table, name, found);
    return;
  }
  Rows stored = read_rows(table);
  std::erase_if(stored, [&](const std::string& row) { return !row.starts_with(name + "\t"); });
  EXPECT_EQ(fmt::format("{}\n", fmt::join(stored, "\n")),
            fmt::format("{}\n", fmt::join(found, "\n")))
      << "If the new verdicts are right, ./dev test --accept stores them in " << table;
}

}  // namespace heapsum::testing
