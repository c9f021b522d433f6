// SPDX-License-Identifier: Apache-2.0
// What one thread explores with: a table of formulas, a solver, a machine; and how it describes the
// paths that it finds.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include <heapsum/explore/completions.hpp>
#include <heapsum/explore/frontier.hpp>
#include <heapsum/report/deferred.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/machine.hpp>
#include <heapsum/solver/chain.hpp>
#include <heapsum/task/engine.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

struct SearchHooks {
  std::function<void(const semantics::Config&)> joins{};  // as of explore::merging
  /// Says after on_path whether a resumed search has to show that path again, beside those that it always does.
  std::function<bool()> is_needed{};
};

class Desk {
 public:
  explicit Desk(const Task& task);  // which outlives it

  std::vector<semantics::Config> start();
  /// The order in which the task's states are explored. `joins`, `cases`: as of explore::merging.
  std::unique_ptr<explore::Frontier> frontier(
      std::function<void(const semantics::Config&)> joins = {}, std::size_t cases = 0);
  /// Explores the task. Without merging and `keep`, it pauses and resumes at the bookmark of the task's budget.
  explore::Result search(const explore::Budget& budget, const explore::Hooks& hooks,
                         const SearchHooks& more);
  /// Which states are explored: with an invariant that is searched for or unfolded, those that some input takes which satisfies it.
  explore::Keep keep();
  /// The task's budget, with its limit on work counted at this desk. The desk must outlive it.
  [[nodiscard]] explore::Budget budget();
  /// The work of an exploration that has made so many steps at this desk.
  [[nodiscard]] Work work(std::uint64_t steps) const;
  [[nodiscard]] semantics::Machine& machine() { return machine_; }
  [[nodiscard]] const guard::Terms& terms() const { return terms_; }
  [[nodiscard]] guard::Terms& terms() { return terms_; }
  [[nodiscard]] solver::Solver& solver() { return *solver_; }
  /// Null unless the invariant is unfolded.
  [[nodiscard]] unfold::Unfolder* unfolder() const { return engine_.unfolder; }
  /// Without the cases that the path rules out.
  semantics::Config settled(semantics::Config ended);
  /// For people; the path has no number and no witness yet.
  report::PathFinding describe(const semantics::Config& ended,
                               report::Formulas formulas = report::Formulas::shortened);
  /// The same for a path with deferred sets, and the heap of its first state.
  std::pair<report::PathFinding, report::HeapPicture> describe_with_start(
      const semantics::Config& ended, report::Formulas formulas) {
    return deferred_paths_.with_start(ended, formulas);
  }
  /// An input that takes the path; none where no model of it is found.
  std::optional<semantics::InputHeap> input_of(const semantics::Config& c);
  /// The same, but not the simplest if the path has a model at hand.
  std::optional<semantics::InputHeap> any_input_of(const semantics::Config& c);

  /// What is done between these two was done before, and is not counted.
  void before_replay();
  void after_replay();
  [[nodiscard]] semantics::RuleCounts fired() const;
  [[nodiscard]] solver::Stats asked() const;
  [[nodiscard]] explore::Searches searches() const;

 private:
  std::function<bool()> work_test();
  [[nodiscard]] solver::Limits limits_of_input(const semantics::Config& c) const;
  /// Of a model of the path alone.
  std::optional<semantics::InputHeap> input_on(const semantics::Config& c);
  std::optional<report::PathExample> example_of(const semantics::Config& ended);

  const Task& task_;
  guard::Terms terms_;
  Engine engine_;
  solver::Solver* solver_ = engine_.solver.get();
  std::unique_ptr<solver::Solver> settler_;  // for what is shown; its questions are not counted
  semantics::Machine& machine_ = engine_.machine;
  struct Invariant {  // that is searched for
    Invariant(const Task& task, guard::Terms& terms, guard::Oracle& oracle);
    explore::Budget budget;
    semantics::Machine machine;
    explore::Completions completions;
  };
  std::unique_ptr<Invariant> invariant_{};
  report::DescribedPlaces places_;
  report::DeferredPaths deferred_paths_{places_, machine_};
  semantics::RuleCounts fired_before_{}, fired_again_{};
  solver::Stats asked_before_{}, asked_again_{};
  std::uint64_t steps_ = 0;  // of the exploration, when its budget was last looked at
  Work skipped_ = 0;         // by resuming; it counts only where no earlier turn has paid for it
};

}  // namespace heapsum::task
