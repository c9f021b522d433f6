// SPDX-License-Identifier: Apache-2.0
#include <heapsum/prover/targets.hpp>

#include <algorithm>
#include <set>
#include <utility>

namespace heapsum::prover {

namespace {

constexpr int kMostLowerings = 4;

/// Returns why a proof of the program would not cover its method. The search gives the same reasons against *safe*.
std::optional<std::string> gap_of(const programs::Target& target) {
  if (!java_of(target)) return "it is not Java";
  if (!target.not_checked.empty()) return target.not_checked.front();
  if (const auto missing = target.front_end()->missing_inputs(); !missing.empty())
    return missing.front();
  return {};
}

}  // namespace

TargetProof prove(const programs::TargetList& list, std::size_t method, const Limits& limits) {
  programs::TargetSupply supply(list.lowering_of(method),
                                {limits.budget, {2 * lower::kFirstInstructions}, true},
                                {.most_programs = kMostLowerings});
  Proof proof;
  const auto served = supply.serve(limits.budget.deadline, [&](const auto& target) {
    lower::Need need;
    const auto has_more_code = [&](const std::set<syntax::ExprId>& ends) {
      need.ends = ends;
      return supply.may_grow() && std::ranges::any_of(ends, [&](syntax::ExprId end) {
               return deferred_in(*target).contains(end);
             });
    };
    if (auto gap = gap_of(*target))
      proof = {std::move(gap)};
    else if (!limits.budget.is_over())
      proof = prove(target->program, &*java_of(*target), limits, has_more_code);
    return need;
  });
  if (limits.budget.is_over()) return {{kBudgetIsOver}};
  if (!served.last) return {{served.last.error().substr(0, served.last.error().find('\n'))}};
  return {std::move(proof), served.last.value()};
}

}  // namespace heapsum::prover
