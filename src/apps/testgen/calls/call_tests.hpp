// SPDX-License-Identifier: Apache-2.0
// Tests that build their inputs by calls, and assert the results and what observers then show.
#pragma once

#include <heapsum/apps/testgen/testgen.hpp>
#include <heapsum/calls/pool.hpp>
#include <heapsum/java/junit.hpp>

namespace heapsum::testgen {

struct CallTest {
  programs::Entry entry{};
  java::TestMethod source{};
  calls::Goals goals{};
  bool is_defect = false;
};

struct CallTests {
  std::vector<programs::Entry> entries{};
  std::vector<CallTest> tests{};
  calls::Branches branches{};
  bool is_whole_class = true;        // otherwise only the branches behind the entries count
  std::set<programs::Entry> done{};  // the tests take every branch behind these
  explore::Stop stop = explore::Stop::finished;
  task::Work work = 0;

  [[nodiscard]] calls::Goals goals() const;
};

programs::Entry entry_of(const programs::Target& target);

/// Writes the statements of a sequence with the assertions that its run allows.
java::TestMethod asserting(const calls::Sequence& sequence, const jvm::TestRun& run,
                           programs::Api& api, Expected defects);

/// Keeps only the tests of paths that add something: a branch or a method, and unless they are forged also a return or an exception.
void keep_additions(const programs::Targets& targets, const CallTests& calls,
                    const Settings& settings, std::vector<MethodTests>& methods);

}  // namespace heapsum::testgen
