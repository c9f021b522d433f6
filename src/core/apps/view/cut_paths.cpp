// SPDX-License-Identifier: Apache-2.0
#include "cut_paths.hpp"

#include <vector>

namespace heapsum::view {

namespace {

task::Task in_concrete_mode(task::Task task) {
  task.settings.mode.policy = semantics::PolicyName::concrete;
  return task;
}

}  // namespace

CutPaths::CutPaths(const task::Task& task) : concrete_(in_concrete_mode(task)), desk_(concrete_) {}

std::set<syntax::ExprId> CutPaths::evaluated(const semantics::Config& cut,
                                             const semantics::InputHeap& input) {
  std::set<syntax::ExprId> all;
  std::vector<semantics::Config> no_forks;
  semantics::Config c = desk_.machine().start(input);
  while (!c.ended() && c.steps + 1 < cut.steps) {  // the last step is the cut
    desk_.machine().step(c, no_forks);
    if (const auto* eval = std::get_if<semantics::Eval>(&c.control)) all.insert(eval->expr);
  }
  return all;
}

}  // namespace heapsum::view
