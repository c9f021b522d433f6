// SPDX-License-Identifier: Apache-2.0
// No verdict of --keeps depends on the names of fields and private methods, or on a method that nothing calls.
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <heapsum/base/split.hpp>

#include "../reading/folder.hpp"
#include "java/java_tests.hpp"
#include "samples.hpp"

namespace heapsum::testing::renaming_test {
namespace {

struct Row {
  std::string source, invariant, options;
};

/// Returns every n-th row of the review's tables that checks one Java source with --keeps.
std::vector<Row> rows_of_review(std::size_t stride) {
  const std::regex command(
      R"(heapsum check (\S+\.java) ((?:--entry \w+ )?--assume-method (?:\w+\.)?(\w+) --keeps(?: --(?:accept|max-work|timeout|k|unwind) \S+| -j 1)*)\t.*)");
  const std::filesystem::directory_iterator listed(root() / "proofs-tests/cli/review");
  std::vector<Row> rows;
  std::size_t count = 0;
  for (const std::filesystem::path& folder :
       std::set<std::filesystem::path>(begin(listed), end(listed))) {
    std::ifstream table(folder / "cases.tsv");
    std::smatch parts;
    for (std::string line; std::getline(table, line);)
      if (std::regex_match(line, parts, command) && count++ % stride == 0)
        rows.push_back({folder.filename() / parts.str(1), parts.str(3), parts.str(2)});
  }
  return rows;
}

/// Returns the verdict and the reasons of each method, without the names.
std::string verdicts_of(const ToolRun& run, const std::regex& names) {
  std::string all = fmt::format("exit code {}\n", run.exit_code);
  if (run.out.empty()) return all;
  for (const nlohmann::json report = nlohmann::json::parse(run.out);
       const nlohmann::json& m : report.at("methods"))
    all +=
        fmt::format("{} {}\n", m.at("verdict").dump(), m.value("reasons", nlohmann::json()).dump());
  // Quoted code is cut at a fixed length.
  const std::regex code(R"((\.java:\d+) [^"]*)");
  return std::regex_replace(std::regex_replace(all, code, "$1"), names, "_");
}

void expect_same_verdicts(const std::vector<Row>& rows) {
  ASSERT_GT(rows.size(), 5U);
  const InputFolder folder;
  std::string sources;
  for (const Row& row : rows) sources += fmt::format(" {} {}", row.source, row.invariant);
  const ToolRun renaming =
      folder.run(fmt::format("cp -r '{0}/review'/* . && java '{0}/ownership/Rename.java'{1}",
                             (root() / "proofs-tests/cli").string(), sources));
  ASSERT_EQ(renaming.exit_code, 0) << renaming.err;
  const std::vector<std::string> names = split_at(renaming.out, "\n");
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const auto checked = [&](const char* form) {
      return folder.run(fmt::format("cd {} && heapsum check {} {} --replay off --format json", form,
                                    rows[i].source, rows[i].options));
    };
    const std::regex any_name(fmt::format(R"(\b({})\b)", names.at(i)));
    const ToolRun original = checked(".");
    for (const char* form : {"distinct", "alike"})
      EXPECT_EQ(verdicts_of(checked(form), any_name), verdicts_of(original, any_name))
          << form << " " << rows[i].source << " " << rows[i].options;
    EXPECT_EQ(checked("more").exit_code == 0, original.exit_code == 0)
        << rows[i].source << " " << rows[i].options;
  }
}

TEST(Renaming, ChangesNoVerdictOfASample) {
  HS_NEEDS_JDK();
  expect_same_verdicts(rows_of_review(is_full_run() ? 17 : 151));
}

}  // namespace
}  // namespace heapsum::testing::renaming_test
