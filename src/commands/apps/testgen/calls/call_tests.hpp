// SPDX-License-Identifier: Apache-2.0
// Tests that build their inputs by calls, and assert the results and what observers then show.
#pragma once

#include <heapsum/apps/testgen/testgen.hpp>
#include <heapsum/calls/pool.hpp>
#include <heapsum/java/junit.hpp>
#include <heapsum/report/front_end.hpp>

namespace heapsum::testgen {

struct CallTest {
  programs::Entry entry{};
  java::TestMethod source{};
  calls::Goals goals{};
  bool is_defect = false;
  bool is_of_null = false;              // it passes null, and expects a NullPointerException
  std::vector<std::string> suffixes{};  // of case_names.hpp
  std::size_t sequence = 0;             // in the pool
  std::vector<std::string> raw{};       // the statements without type arguments, if they differ
  Fault fault = Fault::of_program;      // if it throws
};

struct CallTests {
  std::vector<programs::Entry> entries{};
  std::vector<CallTest> tests{};
  calls::Branches branches{};
  bool is_whole_class = true;        // otherwise only the branches behind the entries count
  std::set<programs::Entry> done{};  // the tests take every branch behind these
  explore::Stop stop = explore::Stop::finished;
  task::Work work = 0;
  bool has_tried_writes = false;
  bool is_measured = true;  // by a JVM; otherwise the goals are those of goal_at

  [[nodiscard]] calls::Goals goals() const;
};

/// The goal of a run that throws a NullPointerException begins with this.
inline constexpr std::string_view kThrowsOnNull = "throws java.lang.NullPointerException";

programs::Entry entry_of(const programs::Target& target);

/// Returns the goal of a branch where no JVM measures it. It is the same in every program that has the branch.
std::string goal_at(const report::FrontEnd& source, const Branch& branch);
/// Adds tests of the entries, whose values the solver finds and whose results the concrete machine computes. No JVM runs.
void add_interpreted(callers::Api& api, const programs::JavaSubject& subject, task::Budget budget,
                     task::Deadline end, CallTests& into);

/// Keeps only the tests of paths that add something: a branch or a method, and unless they are forged also a return or an exception.
void keep_additions(const programs::Targets& targets, const CallTests& calls,
                    const Settings& settings, std::vector<MethodTests>& methods);

}  // namespace heapsum::testgen
