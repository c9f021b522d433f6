// SPDX-License-Identifier: Apache-2.0
// The rules by which closed states excuse a failure in the table of evidence.
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/verdict/table.hpp>

namespace heapsum::testing::built_states_test {
namespace {

using report::Verdict;
using Kind = report::Gap::Kind;

/// Has one excused failure that the closed states do not have.
verdict::Table closed(std::vector<report::Gap> gaps = {}) {
  verdict::Table table;
  table.add(verdict::Searched{.gaps = std::move(gaps)});
  verdict::Confirmed failure;
  failure.defect.label = report::Label::unreached_state;
  failure.defect.is_warning = failure.defect.is_outside_states = true;
  table.add(std::move(failure));
  table.add(verdict::Built{.is_accepted = true, .are_arguments_excused = true});
  return table;
}

TEST(ClosedStates, PassTheGateOnlyWithinBoundsAndLeaveTheVerdict) {
  EXPECT_EQ(closed().gate(), Verdict::within_bounds);
  EXPECT_EQ(closed().verdict(), Verdict::violation);
}

TEST(ClosedStates, MustBeAcceptedMeetEveryRuleAndLackTheFailure) {
  std::vector all(3, closed());
  all[0].add(verdict::Built{.are_arguments_excused = true});
  verdict::Built unmet = *all[1].built();
  unmet.search.unmet = report::StateSearch::Rule::only_size_cuts;
  all[1].add(unmet);
  all[2].defects()[0]->is_outside_states = false;
  for (const verdict::Table& table : all) EXPECT_EQ(table.gate(), Verdict::inconclusive);
}

TEST(ClosedStates, CoverAStoppedSearchUnlessFailuresOfArgumentsCount) {
  verdict::Table table = closed({{Kind::limit}, {Kind::stub}});
  EXPECT_EQ(table.gate(), Verdict::within_bounds);
  table.add(verdict::Built{.is_accepted = true});
  EXPECT_EQ(table.gate(), Verdict::inconclusive);
}

TEST(ClosedStates, CoverNeitherAMissingInputNorABoundThatIsNotAccepted) {
  EXPECT_EQ(closed({{Kind::missing_input}}).gate(), Verdict::inconclusive);
  EXPECT_EQ(closed({{Kind::heaps}}).gate(), Verdict::inconclusive);
}

}  // namespace
}  // namespace heapsum::testing::built_states_test
