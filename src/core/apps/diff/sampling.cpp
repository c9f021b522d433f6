// SPDX-License-Identifier: Apache-2.0
#include "sampling.hpp"

#include <algorithm>
#include <random>
#include <set>

#include <heapsum/bisim/sampling.hpp>

namespace heapsum::diff {
namespace {

/// Two policies agree on a path if both represent its lazy states.
std::vector<Sides> beside_lazy(const Sides& sides) {
  constexpr auto kLazy = semantics::PolicyName::lazy;
  if (sides.left.settings.mode.policy == kLazy) return {sides};
  task::Task lazy = sides.left;
  lazy.settings.mode.policy = kLazy;
  const std::string name(word(kLazy));
  return {{lazy, sides.left, name, sides.left_name}, {lazy, sides.right, name, sides.right_name}};
}

class Sampler {
 public:
  Sampler(const Sides& sides, const Sampling& how)
      : sides_(sides),
        how_(how),
        pairs_(beside_lazy(sides)),
        bits_(how.seed),
        counts_(sum_.sampled.emplace(report::SampledPaths{.seed = how.seed})),
        allowance_(std::min(
            kMostAllowance,
            kLeastAllowance +
                kAllowanceOfDepth * std::min(sides.left.bounds.k, sides.left.bounds.unwind))) {}

  Deepest run() {
    while (counts_.paths < how_.paths && counts_.given_up < kSpareWalks + 4 * counts_.paths &&
           sum_.counts.stop == explore::Stop::finished) {
      const bisim::Plan plan = next_plan();
      bisim::Sample last;
      for (const Sides& pair : pairs_) {
        last = walk(pair, plan);
        if (sum_.disagreement) return {pair, std::move(sum_), {}};
        if (last.result.left_ended == 0) break;
      }
      last.result.left_ended > 0 ? count_ended(plan, last) : count_given_up(last.result.stop);
      if (how_.on_progress) how_.on_progress(sum_.counts.pairs);
    }
    return {sides_, std::move(sum_), {}};
  }

 private:
  // The allowance of a walk also bounds its memory, since each walk has machines of its own.
  static constexpr task::Work kLeastAllowance = 50'000, kAllowanceOfDepth = 2'500,
                              kMostAllowance = 3'000'000;
  // With listed sets, each step is compared on all formulas, and the case table has kilobytes for each.
  static constexpr std::size_t kMostListedFormulas = 20'000;
  static constexpr std::uint64_t kSpareWalks = 20;
  static constexpr std::size_t kMostParents = 1000;

  /// The sides lead in turns. Most walks inherit the weights of one that has found a new flow.
  bisim::Plan next_plan() {
    const bool is_even = (counts_.paths + counts_.given_up) % 2 == 0;
    bisim::Plan plan{is_even ? bisim::Leader::left : bisim::Leader::right, bits_()};
    const std::vector<bisim::Weights>& parents = parents_[plan.leader];
    if (!parents.empty() && bits_() % 4 != 0) plan.inherited = parents[bits_() % parents.size()];
    return plan;
  }

  [[nodiscard]] task::Work work_left() const {
    return how_.work ? *how_.work - std::min(*how_.work, counts_.work) : kMostAllowance;
  }

  bisim::Sample walk(Sides pair, const bisim::Plan& plan) {
    const task::Work most = std::min(allowance_, work_left());
    // The queries of an expansion or a shape are missing from the statistics, but not from the account.
    WorkAccount account{most};
    for (task::Task* one : {&pair.left, &pair.right}) {
      one->settings.budget.work_share = most;
      one->settings.budget.of_run.account = &account;
      one->effort = static_cast<unsigned>(most / task::kWorkOfEffort / 4 + 1);
    }
    Machines machines(pair);
    const task::Work setup = 200 + pair.left.program().exprs.size() / 50;
    const auto with_solvers = [&](task::Work own) {
      return setup + own + std::max(account.spent, machines.left.work(0) + machines.right.work(0));
    };
    const bool is_listed = pair.right.settings.mode.policy == semantics::PolicyName::summary &&
                           machines.right.solver().traces() == nullptr;
    explore::Budget budget = pair.left.budget();
    budget.is_out_of_work = [&](task::Work own) {
      return with_solvers(own) >= most ||
             (is_listed && machines.right.terms().size() > kMostListedFormulas);
    };
    bisim::Sample one = bisim::sample(machines.left.machine(), machines.start(), plan, budget);
    counts_.work += with_solvers(one.work);
    sum_.counts.pairs += one.result.pairs;
    machines.add_fired(sum_.fired);
    account = {};  // a counterexample gets its input
    if (const auto d = std::exchange(one.result.disagreement, std::nullopt))
      sum_.disagreement = machines.described(*d);
    else
      sum_.disagreement = machines.solver_fault();
    return one;
  }

  void count_ended(const bisim::Plan& plan, bisim::Sample one) {
    one.result.pairs = 0;  // `walk` has counted them
    bisim::add(sum_.counts, one.result);
    ++counts_.paths;
    if (one.result.heaps_left_out) ++counts_.at_bound;
    counts_.depth = std::max(counts_.depth, one.depth);
    if (!flows_.insert(one.flow).second) return;
    ++counts_.flows;
    std::vector<bisim::Weights>& parents = parents_[plan.leader];
    (parents.size() < kMostParents ? parents.emplace_back() : parents[bits_() % kMostParents]) =
        std::move(one.weights);
  }

  void count_given_up(explore::Stop stop) {
    ++counts_.given_up;
    if (stop != explore::Stop::max_work || work_left() == 0) {
      sum_.counts.stop = stop;
    } else if (counts_.given_up > counts_.paths) {
      allowance_ = std::min(2 * allowance_, kMostAllowance);
    }
  }

  const Sides& sides_;
  const Sampling& how_;
  std::vector<Sides> pairs_;
  std::mt19937_64 bits_;
  Walked sum_;
  report::SampledPaths& counts_;
  task::Work allowance_;
  std::set<explore::FlowDigest> flows_;
  std::map<bisim::Leader, std::vector<bisim::Weights>> parents_;
};

}  // namespace

Deepest sampled(const Sides& sides, const Sampling& how) { return Sampler(sides, how).run(); }

Deepest sampled_and_shrunk(const Sides& sides, const Sampling& how) {
  Deepest found = sampled(sides, how);
  const std::uint32_t k = sides.left.bounds.k;
  if (!found.walk.disagreement || k == 0 || k == semantics::kUnbounded) return found;
  Sampling again = how;
  again.work =
      how.work ? *how.work - std::min(*how.work, found.walk.sampled->work) : kWorkOfSampling;
  Deepest smaller = sampled_and_shrunk(at_k(sides, k / 2), again);
  return smaller.walk.disagreement ? std::move(smaller) : std::move(found);
}

}  // namespace heapsum::diff
