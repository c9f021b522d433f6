// SPDX-License-Identifier: Apache-2.0
// Faults that are aimed at the rules of --contents, each with a correct twin. Without a replay, the proof alone must refuse them.
#include <fstream>
#include <set>
#include <sstream>
#include <tuple>

#include <boost/algorithm/string/replace.hpp>

#include <heapsum/base/split.hpp>

#include "../ownership/outputs.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::review_test {
namespace {

std::string text_of(const std::string& file) {
  std::ostringstream all;
  all << std::ifstream(root() / "proofs-tests/cli/contents/review" / file).rdbuf();
  return all.str();
}

/// The replacement `=` leaves the class as it is.
std::string edited(const std::string& name, std::string from, std::string to) {
  std::string text = text_of(name + ".java");
  for (std::string* part : {&from, &to}) boost::replace_all(*part, "\\n", "\n");
  EXPECT_TRUE(text.contains(from)) << from;
  if (to != "=") boost::replace_first(text, from, to);
  return text;
}

/// The bounds only keep the search short.
ToolRun checked(const std::string& name, const std::string& text, const std::string& options) {
  const InputFolder folder;
  folder.write(name + ".java", text);
  return folder.run("heapsum check " + name +
                    ".java --contents --k 2 --unwind 2 --accept unwind --replay off -j 1"
                    " --timeout 0 " +
                    (options == "-" ? "" : options));
}

class AimedFaults : public ::testing::TestWithParam<std::string> {};

TEST_P(AimedFaults, AFaultyClassDoesNotPassAndItsTwinKeepsItsExitCode) {
  HS_NEEDS_JDK();
  std::set<std::tuple<std::string, std::string, std::string>> twins;
  for (const std::string& line : ended_by(text_of("cases.tsv"), "\n")) {
    if (line.starts_with('#')) continue;
    const std::vector<std::string> row = split_at(line, "\t");
    ASSERT_EQ(row.size(), 7U) << line;
    const std::string &name = row[1], &options = row[2];
    if (name != GetParam()) continue;
    SCOPED_TRACE(row[0]);
    const ToolRun faulty = checked(name, edited(name, row[3], row[4]), options);
    EXPECT_TRUE(gives(faulty, 5, "contents") || gives(faulty, 10, "contents")) << faulty.out;
    if (const std::string twin = edited(name, row[3], row[5]);
        twins.emplace(twin, options, row[6]).second) {
      EXPECT_TRUE(gives(checked(name, twin, options), std::stoi(row[6]), "contents"));
    }
  }
  EXPECT_FALSE(twins.empty());
}

INSTANTIATE_TEST_SUITE_P(Classes, AimedFaults,
                         ::testing::Values("Keys", "Costs", "Jobs", "Urgent", "Pile", "Links",
                                           "Hoop", "Turns", "Items"),
                         [](const auto& of) { return of.param; });

}  // namespace
}  // namespace heapsum::testing::review_test
