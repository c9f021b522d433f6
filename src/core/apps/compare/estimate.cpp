// SPDX-License-Identifier: Apache-2.0
// All states go to their next fork, and some of the successors stay. One that stays with probability p has its weight divided
// by p, so the sum of the weights of complete paths is unbiased.
#include "estimate.hpp"

#include <algorithm>
#include <cmath>
#include <random>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/task/desk.hpp>

#include "own_process.hpp"

namespace heapsum::compare {
namespace {

/// Users set a small --max-work to stop lazy early, so it can only raise this.
constexpr task::Work kWorkOfEstimate = 10'000'000;

class Population {
 public:
  explicit Population(const task::Task& task)
      : desk_(task), budget_(desk_.budget()), keep_(desk_.keep()), bits_(task.bounds.k) {}

  /// True if no run has dropped a state, so that each has counted all paths.
  [[nodiscard]] bool is_exact() const { return is_exact_; }

  /// Returns the estimate of one run with about so many states, or nothing if a limit stops it.
  std::optional<long double> run(std::size_t size) {
    paths_ = 0;
    for (semantics::Config& c : desk_.start()) add({std::move(c)});
    while (!strata_.empty())
      for (Member& one : survivors(size))
        if (!advance(std::move(one))) return std::nullopt;
    return paths_;
  }

 private:
  struct Member {
    semantics::Config state;
    long double weight = 1;
    std::uint64_t aliased = 0;  // a bit for each field that was found to hold an alias
  };

  bool advance(Member one) {
    constexpr std::uint64_t kStepsAtOnce = 4096, kStepsOfFork = 8;
    semantics::Config& c = one.state;
    const std::size_t events = c.history.size(), objects = c.heap.input_count();
    std::vector<semantics::Config> forks;
    while (forks.empty() && !c.ended()) {
      if (budget_.is_over() || budget_.is_out_of_work(steps_)) return false;
      const std::uint64_t before = c.steps;
      desk_.machine().follow(c, forks, kStepsAtOnce);
      steps_ += c.steps - before + kStepsOfFork * (forks.size() + 1);
    }
    forks.push_back(std::move(c));
    for (semantics::Config& next : forks) {
      const std::uint64_t aliased = one.aliased | new_aliases(next, events, objects);
      add({std::move(next), one.weight, aliased});
    }
    return true;
  }

  static std::uint64_t new_aliases(const semantics::Config& c, std::size_t events,
                                   std::size_t objects) {
    std::uint64_t fields = 0;
    for (const semantics::Event& e : c.history.events_after(events)) {
      if (e.kind != semantics::Event::Kind::choice) continue;
      const semantics::InputReference& r = c.inputs.references[e.reference];
      if (const semantics::Location l = (*r.targets)[e.target];
          r.holder.is_input() && l.is_input() && l.index() < objects)
        fields |= std::uint64_t{1} << ((r.name->owner.value * 7 + r.field.value) % 64);
    }
    return fields;
  }

  void add(Member one) {
    explore::Result unused;
    if (keep_ && !keep_(one.state, unused)) return;
    if (!one.state.ended()) {
      std::vector<Member>& stratum = strata_[{one.state.heap.input_count(), one.aliased}];
      stratum.push_back(std::move(one));
    } else if (is_complete(one.state.outcome().kind)) {
      paths_ += one.weight;
    }
  }

  /// Systematic sampling, with an equal share for each stratum.
  std::vector<Member> survivors(std::size_t size) {
    const long double share =
        static_cast<long double>(size) / static_cast<long double>(strata_.size());
    long double due = static_cast<long double>(bits_()) * 0x1p-64L;
    std::vector<Member> kept;
    for (auto& [key, all] : std::exchange(strata_, {})) {
      long double total = 0;
      std::vector<Member*> shuffled;
      for (Member& one : all) {
        total += one.weight;
        shuffled.push_back(&one);
        std::swap(shuffled.back(), shuffled[bits_() % shuffled.size()]);
      }
      const bool has_room = static_cast<long double>(all.size()) <= share;
      for (Member* one : shuffled) {
        const long double p = has_room ? 1 : std::min(1.0L, one->weight / total * share);
        is_exact_ &= p >= 1;
        due += p;
        if (due < 1) continue;
        due -= 1;
        kept.emplace_back(std::move(*one)).weight /= p;
      }
    }
    return kept;
  }

  task::Desk desk_;
  explore::Budget budget_;
  explore::Keep keep_;
  std::mt19937_64 bits_;
  /// By the number of objects and the aliased fields. Most successors close a cycle, while most complete paths may descend from
  /// the few that do not.
  std::map<std::pair<std::size_t, std::uint64_t>, std::vector<Member>> strata_;
  long double paths_ = 0;
  std::uint64_t steps_ = 0;
  bool is_exact_ = true;
};

struct EstimateRun {
  long double size, paths;
};

/// The variance of a run falls with its size, so the sizes are the weights.
report::PathEstimate mean_of(const std::vector<EstimateRun>& runs) {
  long double sizes = 0, mean = 0, squares = 0;
  for (const EstimateRun& run : runs) sizes += run.size;
  for (const EstimateRun& run : runs) mean += run.size / sizes * run.paths;
  report::PathEstimate all{static_cast<std::uint32_t>(runs.size()),
                           static_cast<double>(std::log10(mean))};
  if (runs.size() < 2 || mean == 0) return all;
  for (const EstimateRun& run : runs)
    squares += run.size / sizes * std::pow(run.paths / mean - 1, 2);
  all.relative_error = static_cast<double>(std::sqrt(squares / (all.runs - 1)));
  return all;
}

/// The runs grow, so that a limit finds some of them ended.
report::PathEstimate estimate_in_runs(const task::Task& task) {
  constexpr std::size_t kFirstSize = 32, kLargestSize = 2048, kFewestRuns = 8, kMostRuns = 40;
  constexpr double kGoodError = 0.05, kSuspectError = 0.005;
  Population population(task);
  std::vector<EstimateRun> runs;
  report::PathEstimate all = mean_of(runs);
  for (std::size_t size = kFirstSize; runs.size() < kMostRuns;
       size = std::min(size * 3 / 2, kLargestSize)) {
    const std::optional<long double> paths = population.run(size);
    if (!paths || !std::isfinite(*paths)) break;
    runs.push_back({static_cast<long double>(size), *paths});
    all = mean_of(runs);
    // Samples that agree so well may all have missed a rare branch, so they say nothing about the error.
    if (!population.is_exact() && all.relative_error < kSuspectError) all.relative_error.reset();
    if (runs.size() >= kFewestRuns && all.relative_error.value_or(1) < kGoodError) break;
  }
  return all;
}

}  // namespace

report::PathEstimate estimated(const programs::Target& target, task::Settings how,
                               std::uint64_t known) {
  how.budget.max_work = std::max(how.budget.max_work.value_or(0), kWorkOfEstimate);
  const task::Task task = task::task_of(target, how).value();
  const ProcessEnd end = in_own_process([&] { return cluster::encoded(estimate_in_runs(task)); },
                                        task.budget().extended(kGrace));
  if (!end.trouble.empty()) return {};
  const auto found = cluster::decoded<report::PathEstimate>(end.result);
  if (found.paths() >= static_cast<long double>(known)) return found;
  return {.runs = found.runs,
          .log10_paths = std::log10(static_cast<double>(known)),
          .is_lower_bound = true};
}

}  // namespace heapsum::compare
