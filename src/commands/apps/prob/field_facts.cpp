// SPDX-License-Identifier: Apache-2.0
#include "field_facts.hpp"

#include <algorithm>
#include <variant>

#include "search.hpp"

namespace heapsum::prob {

namespace {

std::optional<syntax::ExprId> assumption_of(const programs::Target& target) {
  return java_of(target) ? java_of(target)->facts_of_whole_input : std::nullopt;
}

/// True if little work decides the assumptions for all inputs, and some input satisfies them.
bool has_few_valid_shapes(const Inquiry& inquiry) {
  constexpr task::Work kMostWork = 500'000, kWorkOfShape = 20, kPartOfRun = 4;
  const auto of_run = inquiry.task.settings.budget.work();
  const task::Work most = of_run ? std::min(kMostWork, *of_run / kPartOfRun) : kMostWork;
  task::Desk desk(inquiry.task);
  std::uint64_t valid = 0;
  bool is_undecided = false;
  const auto on_part = [&](const explore::Part& part) {
    if (part.end == explore::PartEnd::assumed) return void(++valid);
    is_undecided |= part.end == explore::PartEnd::endless ||
                    (part.state.outcome().kind != semantics::OutcomeKind::excluded &&
                     !semantics::is_error(part.state.outcome().kind));
  };
  explore::Budget budget = inquiry.task.budget();
  budget.is_out_of_work = [&](std::uint64_t steps) {
    return is_undecided || desk.work(steps) + kWorkOfShape * valid >= most;
  };
  explore::PartDomain within = inquiry.domain;
  within.until = explore::Until::assumed;
  const explore::PartCensus census = explore::each_part(
      inquiry.program(), within, desk.machine(), desk.terms(), desk.solver(), budget, {on_part});
  return census.stop == explore::Stop::finished && !is_undecided && valid > 0;
}

}  // namespace

std::optional<programs::Target> with_affordable_facts(const programs::Target& target,
                                                      const Settings& settings) {
  const auto assumption = assumption_of(target);
  if (!assumption || assumes_facts_only_at_reads(target)) return {};
  const auto began = task::Clock::now();
  // These two count the references that the method itself reads.
  if (!settings.choices && settings.ways != Ways::choices) {
    const auto asked = Inquiry::of(target, settings);
    if (!asked || has_few_valid_shapes(asked.value())) return {};
  }
  programs::Target weaker = target;
  weaker.program.exprs[assumption->index()].node = syntax::Boolean{true};
  weaker.took += task::Clock::now() - began;
  return weaker;
}

bool assumes_facts_only_at_reads(const programs::Target& target) {
  const auto assumption = assumption_of(target);
  return assumption && std::holds_alternative<syntax::Boolean>(target.program[*assumption].node);
}

}  // namespace heapsum::prob
