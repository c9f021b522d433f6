// SPDX-License-Identifier: Apache-2.0
// The comparison of one pair: one exploration within given bounds, and the choice of those bounds.
#pragma once

#include <vector>

#include <heapsum/task/work.hpp>

#include "difference.hpp"
#include "table.hpp"

namespace heapsum::equiv {

struct Attempt {
  Table method{};                              // without its name
  std::vector<semantics::InputHeap> inputs{};  // of its differences, unless only a JVM shows them
  task::BoundKinds left_out_by{};
  bool is_stopped = false;  // by a limit on time, work or memory
  task::Work work = 0;
  std::set<ChangedBlock> compared{};   // on a pair of complete paths
  std::vector<PrivateState> states{};  // of its differences
  /// The proof holds for each call in the midst of other code. It assumed nothing, and overlooked nothing but messages.
  bool is_for_callers = true;
  bool is_by_contents =
      false;  // the fields of a collection may differ, and only its contents were compared
  bool is_refuted = false;  // a JVM contradicts its proof
  std::set<syntax::ExprId>
      deferred{};  // bodies that its paths need; it has to be repeated with them
};

struct Context {
  const Settings& settings;
  Jvms* jvms;  // null: there are none
  task::Reporter& reporter;
};

/// Explores the pair within the task's bounds. The task is about `pair.before`.
Attempt attempted(const Pair& pair, const task::Task& task, const Context& context);

/// Compares the pair within the given bounds, and within smaller and larger ones where the settings allow that. The bounds
/// must fit the program.
Attempt with_best_bounds(const Pair& pair, const task::Settings& how, task::Deadline deadline,
                         const Context& context);

}  // namespace heapsum::equiv
