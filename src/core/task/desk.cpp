// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/desk.hpp>

#include <algorithm>
#include <numeric>
#include <utility>

#include <heapsum/base/work_meter.hpp>
#include <heapsum/explore/path_limits.hpp>
#include <heapsum/explore/settle.hpp>
#include <heapsum/explore/witness.hpp>
#include <heapsum/report/deferred.hpp>
#include <heapsum/semantics/expansion.hpp>
#include <heapsum/semantics/unbound.hpp>
#include <heapsum/unfold/unfolder.hpp>

#include "distinct_numbers.hpp"
#include "resuming.hpp"
#include "unfolding.hpp"

namespace heapsum::task {

using semantics::Config;

namespace {

/// One query may not take much more than all the work that the task may do.
unsigned effort_of(const Task& task) {
  const auto work = task.settings.budget.work();
  if (!work) return task.effort;
  const Work enough = std::max<Work>(*work / kWorkOfEffort + 1, kBriefEffort);
  return static_cast<unsigned>(std::min<Work>(task.effort, enough));
}

solver::ChainOptions chain_options(const Task& task) {
  return {.limits = {effort_of(task), task.settings.budget.until(task.deadline)},
          .confirms = task.confirms};
}

/// In the order in which the path came to them, whatever other paths did.
std::vector<guard::ChoiceId> choices(const Config& c) {
  std::vector<guard::ChoiceId> all;
  for (std::size_t i = 0; i < c.inputs.references.size(); ++i)
    all.push_back(c.inputs.references[i].choice);
  for (std::size_t i = 0; i < c.heap.input_count(); ++i)
    if (const auto& kind = c.heap[semantics::Location::input(i)].kind) all.push_back(kind->choice);
  return all;
}

std::vector<std::uint64_t> subject_of(const Task& task) {
  const semantics::Bounds& bounds = task.bounds;
  return {task.program().exprs.size(), task.program().classes.size(), bounds.k, bounds.unwind,
          bounds.array_length};
}

}  // namespace

Desk::Desk(const Task& task)
    : task_(task),
      engine_(task, terms_, chain_options(task), work_test()),
      settler_(solver::make_chain(terms_, chain_options(task))),
      places_(task.target.front_end()) {
  meter_work(this, 0);
  meter_work(&settler_, 0);
  machine_.limit(
      explore::machine_limits(path_limits(task.settings.limits, task.program()), task.program()));
  if (!task.searched_for) return;
  invariant_ = std::make_unique<Invariant>(task, terms_, *solver_);
  invariant_->budget.is_out_of_work = budget().is_out_of_work;
}

std::function<bool()> Desk::work_test() {
  if (!task_.unfolded || !task_.settings.budget.work()) return {};
  return [is_out_of_work = budget().is_out_of_work] { return is_out_of_work(0); };
}

explore::Budget Desk::budget() {
  explore::Budget all = task_.budget();
  if (const auto most = task_.settings.budget.work())
    all.is_out_of_work = [this, most = *most](std::uint64_t steps) {
      steps_ = std::max(steps_, steps);  // the search for the invariant does not know them
      // Descriptions have an account of their own, so that cheap ones do not change where a run stops.
      const Work settled = work_of(0, settler_->stats(), effort_of(task_));
      meter_work(&settler_, settled);
      return std::max(work(steps_), settled) >= most;
    };
  return all;
}

Work Desk::work(std::uint64_t steps) const {
  if (!task_.settings.budget.work()) return skipped_ + work_of(steps, solver_->stats());
  steps = std::max(steps, steps_);
  if (invariant_) {
    const semantics::RuleCounts& fired = invariant_->machine.fired();
    steps = std::accumulate(fired.begin(), fired.end(), steps);
    steps += invariant_->completions.further_steps();
  }
  // The rates of steps and queries cover formulas of a usual size.
  constexpr Work kCoveredNodes = 200'000;
  const Work nodes = std::max<Work>(terms_.size() + terms_.number_count(), kCoveredNodes);
  const Work all = work_of(steps, solver_->stats(), effort_of(task_)) + nodes - kCoveredNodes;
  meter_work(this, all);
  return all;
}

Desk::Invariant::Invariant(const Task& task, guard::Terms& terms, guard::Oracle& oracle)
    : budget{task.settings.budget.until(task.deadline)},
      machine(task.searched_for->invariant, task.settings.mode.policy, task.bounds, terms, oracle),
      completions(machine, task.program(), terms, budget) {
  machine.remember([](const semantics::Event&) { return false; });
}

explore::Keep Desk::keep() {
  if (engine_.unfolder != nullptr) return confirming(task_, *engine_.unfolder);
  if (!invariant_) return {};
  return [this](Config& c, explore::Result& note) {
    const bool is_cut = c.ended() && !semantics::is_complete(c.outcome().kind);
    if (is_cut) return true;
    return invariant_->completions.has_one(c, note);
  };
}

std::vector<Config> Desk::start() {
  if (!task_.input) return semantics::start_on_demand(machine_);
  std::vector<Config> one;
  one.push_back(machine_.start(*task_.input));
  return one;
}

std::unique_ptr<explore::Frontier> Desk::frontier(std::function<void(const Config&)> joins,
                                                  std::size_t cases) {
  const explore::Merge merge = task_.settings.merge;
  if (merge == explore::Merge::none || solver_->traces() != nullptr) return explore::depth_first();
  return explore::merging(task_.program(), terms_, merge, std::move(joins), cases);
}

explore::Result Desk::search(const explore::Budget& budget, const explore::Hooks& hooks,
                             const SearchHooks& more) {
  Bookmark* bookmark = task_.settings.budget.bookmark;
  if (bookmark == nullptr || hooks.keep || task_.settings.merge != explore::Merge::none)
    return explore::explore(machine_, *frontier(more.joins), start(), budget, hooks);
  if (bookmark->subject != subject_of(task_) || bookmark->nodes.empty())
    *bookmark = {.subject = subject_of(task_)};
  ResumingFrontier order(std::exchange(bookmark->nodes, {}));
  std::uint64_t paths = 0;
  const auto has_all_paths = [&] {
    return budget.max_paths && paths + order.skipped_paths() >= *budget.max_paths;
  };
  explore::Hooks noting = hooks;
  noting.on_path = [&](std::uint64_t, const Config& c) {
    hooks.on_path(++paths, c);
    if (more.is_needed && more.is_needed()) order.pin();
    order.note_end(c);
  };
  noting.is_enough = [&](const explore::Result& so_far) {
    if (bookmark->work > 0 && !order.is_replaying()) {
      const Work before = std::exchange(bookmark->work, 0);
      skipped_ = before - std::min(before, work(so_far.steps));
    }
    return has_all_paths() || (hooks.is_enough && hooks.is_enough(so_far));
  };
  explore::Result result = explore::explore(machine_, order, start(), budget, noting);
  order.count_skipped(result);
  if (result.stop == explore::Stop::max_steps && has_all_paths())
    result.stop = explore::Stop::max_paths;
  // An allocation that fails loses the state at hand.
  if (result.stop == explore::Stop::finished || result.stop == explore::Stop::out_of_memory)
    return result;
  bookmark->work = std::max(bookmark->work, work(result.steps));
  bookmark->nodes = std::move(order).paused();
  return result;
}

Config Desk::settled(Config ended) {
  explore::settle(ended, terms_, *settler_);
  return ended;
}

report::PathFinding Desk::describe(const Config& ended, report::Formulas formulas) {
  if (ended.is_deferred()) {
    report::PathFinding path = deferred_paths_.finding(ended, formulas);
    if (formulas == report::Formulas::illustrated && report::has_long_heap(path))
      path.example = example_of(ended);
    if (engine_.unfolder != nullptr) add_folded(task_, *engine_.unfolder, ended, path);
    return path;
  }
  const Config shown = settled(ended);
  if ((formulas == report::Formulas::whole || formulas == report::Formulas::wordless) &&
      !task_.input)
    return report::describe_whole(places_, terms_, ended, shown);
  return report::describe(places_, terms_, 0, shown);
}

/// Nobody has asked for this input, so its numbers get only a brief effort, and need not be the least. It shares no object
/// unless it must, since a cycle hides what the path does.
std::optional<report::PathExample> Desk::example_of(const Config& ended) {
  using namespace semantics::deferred;
  constexpr std::size_t kMostReferences = 12;
  Config c = ended;
  if (c.is_unsure() || uncertain_terms(machine_, c) > kMostReferences) return std::nullopt;
  if (engine_.unfolder != nullptr) {
    const auto input = engine_.unfolder->input_of(ended, limits_of_input(ended), kMostReferences);
    return input ? report::example_of(places_, *input, ended) : std::nullopt;
  }
  auto shape = first_shape(machine_, std::move(c), Shape::unshared);
  if (!shape) return std::nullopt;
  const solver::Limits limits{solver::kBriefEffort, task_.settings.budget.until(task_.deadline)};
  shape = with_distinct_numbers(places_.source(), terms_, *std::move(shape), limits);
  const guard::ModelPtr model = solver::model_along(terms_, shape->path, limits).model;
  if (!model) return std::nullopt;
  return report::example_of(places_, explore::witness(task_.program(), terms_, *shape, model),
                            ended);
}

std::optional<semantics::InputHeap> Desk::input_of(const Config& c) {
  if (task_.input) return *task_.input;
  if (engine_.unfolder != nullptr)
    return engine_.unfolder->input_of(c, limits_of_input(c), std::nullopt);
  if (c.is_deferred()) {
    const auto shape = semantics::deferred::first_shape(machine_, c);
    if (!shape) return std::nullopt;
    constexpr Work kWorkOfObject = 40;  // the solver decides its aliases
    task_.settings.budget.of_run.charge(kWorkOfObject * shape->heap.input_count());
    return input_on(*shape);
  }
  if (!invariant_) return input_on(c);
  explore::Result unused;
  // A path that was found within the limit on work gets its input.
  auto limit = std::exchange(invariant_->budget.is_out_of_work, nullptr);
  const auto completed = invariant_->completions.completed(c, unused);
  invariant_->budget.is_out_of_work = std::move(limit);
  return completed ? input_on(*completed) : std::nullopt;
}

std::optional<semantics::InputHeap> Desk::any_input_of(const Config& c) {
  if (c.is_deferred() || !c.path.model()) return input_of(c);
  return explore::witness(task_.program(), terms_, c, c.path.model());
}

solver::Limits Desk::limits_of_input(const Config& c) const {
  const Budget& budget = task_.settings.budget;
  const Work of_run = budget.max_work ? *budget.max_work / kWorkOfEffort : kQuestionMs;
  const auto effort = static_cast<unsigned>(
      std::clamp<Work>(c.is_unsure() ? 0 : of_run, kDoubtfulQuestionMs, kQuestionMs));
  solver::Limits limits{effort, budget.until(task_.deadline)};
  // A path that was found in time gets its input: the simplest if that takes a moment, else the one at hand.
  constexpr std::chrono::milliseconds kMoment{500};
  if (task_.deadline) limits.budget.deadline = std::max(*task_.deadline, Clock::now() + kMoment);
  return limits;
}

std::optional<semantics::InputHeap> Desk::input_on(const Config& c) {
  const Budget& budget = task_.settings.budget;
  const solver::Limits limits = limits_of_input(c);
  guard::ModelPtr model = solver::canonical_model(terms_, c.path, limits, choices(c)).model;
  if (!model) model = solver::model_along(terms_, c.path, limits).model;
  const bool may_be_limited =
      limits.budget.is_expired() || budget.max_work || budget.max_memory_bytes;
  if (!model && may_be_limited) model = c.path.model();
  if (!model) return std::nullopt;
  return explore::witness(task_.program(), terms_, c, model);
}

void Desk::before_replay() {
  fired_before_ = machine_.fired();
  asked_before_ = solver_->stats();
}

void Desk::after_replay() {
  for (std::size_t rule = 0; rule < fired_again_.size(); ++rule)
    fired_again_[rule] += machine_.fired()[rule] - fired_before_[rule];
  asked_again_ = asked_again_ + solver::since(solver_->stats(), asked_before_);
}

semantics::RuleCounts Desk::fired() const {
  semantics::RuleCounts counts = machine_.fired();
  for (std::size_t rule = 0; rule < counts.size(); ++rule) counts[rule] -= fired_again_[rule];
  return counts;
}

explore::Searches Desk::searches() const {
  return invariant_ ? invariant_->completions.searches() : explore::Searches{};
}

solver::Stats Desk::asked() const { return solver::since(solver_->stats(), asked_again_); }

}  // namespace heapsum::task
