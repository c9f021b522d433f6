// SPDX-License-Identifier: Apache-2.0
// No code is lowered with the facts of an analysis that gave up.
#include <set>

#include <gtest/gtest.h>

#include <heapsum/projects/project.hpp>
#include <heapsum/task/settings.hpp>

#include "exploring.hpp"
#include "java/java_programs.hpp"

namespace heapsum::testing::late_facts_test {
namespace {

using Outcomes = std::set<semantics::OutcomeKind>;

/// The demand has no deadline: only the analysis knows of the timeout.
Outcomes outcomes_of_all_methods(const std::string& classes, double timeout_seconds) {
  programs::Wanted what;
  what.program = classes;
  java_options(what).all_classes = true;
  const auto project = programs::Project::open(what, "", timeout_seconds).value();
  Outcomes all;
  for (const programs::Entry& entry : project->declared("SortedList").methods) {
    const syntax::Program program = project->target(entry, {}).value().program;
    const Explored found =
        explored(program, semantics::PolicyName::summary, task::bounds_of({}, program).value(),
                 {.most_paths = 20, .most_steps = 20'000, .most_work = 100'000});
    for (const semantics::Config& c : found.ended) all.insert(c.outcome().kind);
  }
  return all;
}

TEST(LateFacts, LeaveOnlyPathsThatEndAsUnsupported) {
  HS_NEEDS_JDK();
  const Compiled classes("examples/java/SortedList.java");
  EXPECT_TRUE(
      outcomes_of_all_methods(classes.path(), 0).contains(semantics::OutcomeKind::returned));
  EXPECT_EQ(outcomes_of_all_methods(classes.path(), 1e-9),
            Outcomes{semantics::OutcomeKind::unsupported});
}

}  // namespace
}  // namespace heapsum::testing::late_facts_test
