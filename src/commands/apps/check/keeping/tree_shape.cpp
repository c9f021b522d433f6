// SPDX-License-Identifier: Apache-2.0
#include "tree_shape.hpp"

#include <algorithm>

#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/task/desk.hpp>

#include "refusals.hpp"

namespace heapsum::check {
namespace {

bool are_varied(const std::set<std::size_t>& sizes) {
  return !sizes.empty() && *sizes.rbegin() >= *sizes.begin() + 2;
}

/// Adds the numbers of nodes of valid inputs within a depth.
void add_sizes(const programs::Target& invariants, const task::Task& task, std::uint32_t k,
               std::set<std::size_t>& sizes) {
  constexpr Work kMostWork = 200'000;
  task::Settings how{.mode = {semantics::PolicyName::lazy, "lazy"}};
  how.limits.k = k;
  how.limits.unwind = 4 * k;
  how.limits.max_array_length = task.settings.limits.max_array_length;
  how.budget.max_work = kMostWork;
  task::Task small = task::task_of(invariants, how).value();
  small.deadline = task.deadline;
  task::Desk desk(small);
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& c) {
    if (c.outcome().kind != semantics::OutcomeKind::returned) return;
    if (const auto input = desk.any_input_of(c)) sizes.insert(nodes_in(invariants.program, *input));
  };
  hooks.is_enough = [&](const explore::Result&) { return are_varied(sizes); };
  desk.search(desk.budget(), hooks, {});
}

}  // namespace

std::optional<report::Gap> doubt_of_tree_shape(const task::Task& task) {
  constexpr std::uint32_t kMostDepth = 4;
  const syntax::Program& program = task.program();
  if (std::ranges::none_of(syntax::implied_invariants(program), [&](syntax::MethodId m) {
        return syntax::implied_by(program[m]) == syntax::Implied::tree;
      }))
    return std::nullopt;
  programs::Target invariants = task.target;
  invariants.program = syntax::assumptions_alone(program);
  std::set<std::size_t> sizes;
  for (std::uint32_t k = 1; k <= kMostDepth; ++k) {
    add_sizes(invariants, task, k, sizes);
    if (are_varied(sizes)) return std::nullopt;
  }
  return report::Gap{report::Gap::Kind::missing_input,
                     "--assume-tree may leave only the smallest inputs, as it does if the "
                     "invariant also walks back along a link"};
}

}  // namespace heapsum::check
