// SPDX-License-Identifier: Apache-2.0
// Faults that are aimed at the rules of --contents, each with a correct twin. Without a replay, the proof alone must refuse them.
#include <set>
#include <tuple>

#include "java/java_tests.hpp"
#include "tables.hpp"

namespace heapsum::testing::review_test {
namespace {

/// The replacement `=` leaves the class as it is.
std::string edited(const std::string& name, const std::string& from, const std::string& to) {
  return contents_tables::edited("review/" + name + ".java", {from, to == "=" ? from : to});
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
  for (const contents_tables::Row& row :
       contents_tables::rows_of("review/cases.tsv", GetParam(), 1)) {
    ASSERT_EQ(row.size(), 7U) << row[0];
    const std::string &name = row[1], &options = row[2];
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

TEST(AimedFault, AConstructorThatAddsBehindAnotherObjectGetsNoStatement) {
  HS_NEEDS_JDK();
  const std::string text =
      edited("Anchored", "boolean repOK", "public Anchored() { push(0); } boolean repOK");
  const ToolRun run = checked("Anchored", text, "-");
  EXPECT_TRUE(gives(run, 5, "not proved that it makes an empty object"));
  EXPECT_FALSE(says(run, "for every size: it makes")) << run.out;
}

INSTANTIATE_TEST_SUITE_P(Classes, AimedFaults,
                         ::testing::Values("Keys", "Costs", "Jobs", "Urgent", "Pile", "Links",
                                           "Hoop", "Turns", "Items", "Agenda", "Anchored", "Beads",
                                           "Chores", "Crates", "Deadlines", "Lobby", "Marks",
                                           "Notes", "Samples", "Scores", "Series", "Settlements",
                                           "Slots", "Tags", "Trail", "Aliases", "Letters",
                                           "Parcels", "Row", "TaskQueue", "Waiting", "Baskets",
                                           "Errands", "PlateStack", "Ranks", "SmallSet", "Switches",
                                           "Teams"),
                         [](const auto& of) { return of.param; });

}  // namespace
}  // namespace heapsum::testing::review_test
