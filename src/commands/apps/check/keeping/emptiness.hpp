// SPDX-License-Identifier: Apache-2.0
// Decides whether a throw refuses an empty structure. It runs the method on a new object, and then on all inputs that are not empty.
#pragma once

#include <functional>
#include <set>
#include <string>

#include <heapsum/callers/refusals.hpp>
#include <heapsum/syntax/roles.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

struct ThrowUnderTest {
  syntax::ExprId at;
  syntax::MethodId entry;            // the user's method that the wrappers call
  std::set<syntax::FieldOf> tested;  // the fields on which the tests before it depend
  bool are_all_tested;               // it depends on no others, on any path
  /// The throw has another excuse on this valid input.
  std::function<bool(const semantics::InputHeap&)> is_excused;
};

struct Emptiness {
  callers::ThrowInValidState facts{};
  bool is_open = false;           // they hold only within the bounds of the task
  bool has_other_excuse = false;  // on some input that is not empty
  std::string other_input{};      // one that is not empty, and has no excuse
  std::set<syntax::ExprId> deferred{};
};

Emptiness emptiness_at(const task::Task& task, const syntax::Roles& roles, const ThrowUnderTest& t);

}  // namespace heapsum::check
