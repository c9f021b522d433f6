// SPDX-License-Identifier: Apache-2.0
#include <heapsum/prover/targets.hpp>

#include <utility>

namespace heapsum::prover {

namespace {

constexpr int kMostLowerings = 4;

/// Returns why a proof of the program would not cover its method. The search gives the same reasons against *safe*.
std::optional<std::string> gap_of(const programs::Target& target) {
  if (!target.not_checked.empty()) return target.not_checked.front();
  if (const auto missing = target.front_end()->missing_inputs(); !missing.empty())
    return missing.front();
  return {};
}

}  // namespace

TargetProof prove(const programs::TargetList& list, std::size_t method, const Limits& limits) {
  lower::Demand demand{.budget = limits.budget,
                       .instructions = 2 * lower::kFirstInstructions,
                       .has_abstract_models = true};
  for (int lowerings = 1;; ++lowerings) {
    const auto made = list.target(method, demand);
    if (limits.budget.is_over()) return {{kBudgetIsOver}};
    if (!made) return {{made.error().substr(0, made.error().find('\n'))}};
    const programs::Target& target = *made.value();
    if (!target.java) return {{"it is not Java"}, made.value()};
    if (auto gap = gap_of(target)) return {{std::move(gap)}, made.value()};
    bool has_widened = false;
    Proof proof = prove(target.program, &*target.java, limits, [&](const auto& ends) {
      return has_widened = lowerings < kMostLowerings && demand.widen(target.deferred, ends);
    });
    if (!has_widened) return {std::move(proof), made.value()};
  }
}

}  // namespace heapsum::prover
