// SPDX-License-Identifier: Apache-2.0
// The tests of one entry method: explore it, choose paths, find an input for each and run it.
#pragma once

#include <heapsum/apps/testgen/testgen.hpp>
#include <heapsum/attempts/ladder.hpp>
#include <heapsum/task/methods.hpp>

namespace heapsum::testgen {

struct TestAttempt {
  MethodTests made{};
  task::Foothold foothold{};
  explore::Stop stop = explore::Stop::finished;
  task::Work work = 0;
  std::set<syntax::ExprId>
      deferred{};  // the bodies of such methods that paths or their tests called
  std::shared_ptr<const programs::Target> target{};  // that it speaks of; the schedule sets it
};

TestAttempt tests_of(const task::Task& task, Cover cover, task::Reporter& reporter);

/// Of the entry.
Returns returns_of(const programs::Target& target);
/// A test of Javalite runs the method without its contract, and so cannot observe that a clause fails.
bool is_unseen(const programs::Target& target, semantics::OutcomeKind kind);

}  // namespace heapsum::testgen
