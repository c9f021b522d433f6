// SPDX-License-Identifier: Apache-2.0
#include "answerer.hpp"

#include <string>
#include <utility>

#include <heapsum/explore/merging.hpp>

namespace heapsum::task {
namespace {

using Listed = Answerer::Listed;
using semantics::Config;
using semantics::OutcomeKind;

constexpr std::string_view kOpenByHeaps = "--k or --scope leaves out inputs for which it may hold";

Listed left_open(std::string_view why) { return {{std::string(why)}}; }

semantics::Bounds of_any_depth(semantics::Bounds bounds) {
  bounds.k = semantics::kUnbounded;
  bounds.scope.clear();
  return bounds;
}

/// Requires that the evaluation is not false.
Listed listed(const Evaluation& found, Desk& desk, Answerer::Input wish) {
  if (!found.holds_in) return left_open(found.open_because);
  if (wish == Answerer::Input::not_wanted) return {};
  auto input = desk.input_of(*found.holds_in);
  return input ? Listed{{}, std::move(input)} : left_open("the solver found no input for it");
}

bool needs_beginning(const Task& task) {
  const syntax::Question& question = task.target.question.value();
  return !question.old_values.empty() ||
         (task.program().is_from_class_files() && task.program().entry != question.method);
}

}  // namespace

Answerer::Answerer(const Task& task, Desk& desk)
    : task_(task),
      desk_(desk),
      needs_beginning_(needs_beginning(task)),
      bounded_(task, desk, desk.machine().bounds()),
      unbounded_(task, desk, of_any_depth(desk.machine().bounds())) {}

std::optional<Listed> Answerer::ask(const Config& ended, Input input) {
  const OutcomeKind kind = ended.outcome().kind;
  if (kind == OutcomeKind::cut) return left_open("the path was cut before its end");
  if (!semantics::is_complete(kind)) return std::nullopt;
  const bool is_flow =
      ended.is_deferred() || (task_.settings.mode.policy == semantics::PolicyName::summary &&
                              task_.settings.merge == explore::Merge::none && !task_.searched_for);
  std::optional<Listed> found = kind == OutcomeKind::unsupported ? left_open(kOpenByCode)
                                : is_flow                        ? of_flow(ended, input)
                                                                 : of_state(ended, input);
  if (found) ++(found->answer.is_open() ? counts_.open : counts_.holds);
  return found;
}

FlowFollower& Answerer::follower(Inputs inputs) {
  if (const auto known = followers_.find(inputs); known != followers_.end()) return known->second;
  Task task = task_;
  if (inputs != Inputs::within_bounds) task.bounds = of_any_depth(task.bounds);
  return followers_.try_emplace(inputs, std::move(task)).first->second;
}

/// Returns nothing if no input of any depth takes the flow and makes the expression true.
std::optional<Listed> Answerer::beyond_bounds(const Config& ended) {
  const Evaluation found = follower(Inputs::of_any_depth).evaluate(ended);
  if (found.is_false()) return std::nullopt;
  return left_open(found.holds_in ? kOpenByHeaps : found.open_because);
}

/// Old values discover objects earlier than the path does, and so at other depths. Within the bounds the second run may
/// therefore lack inputs of the path, and only the one without bounds shows that the expression is false. Neighbouring paths
/// tend to have the same answer, so the run that has decided the last one comes first.
std::optional<Listed> Answerer::by_second_run(const Config& ended, Input input) {
  const bool is_likely = std::exchange(has_held_last_, false);
  std::optional<Listed> open = is_likely ? std::nullopt : beyond_bounds(ended);
  if (!is_likely && !open) return std::nullopt;
  FlowFollower& bounded = follower(Inputs::within_bounds);
  const Evaluation found = bounded.evaluate(ended);
  has_held_last_ = found.holds_in.has_value();
  if (found.holds_in) return listed(found, bounded.desk(), input);
  return is_likely ? beyond_bounds(ended) : open;
}

std::optional<Listed> Answerer::of_flow(const Config& ended, Input input) {
  if (needs_beginning_) return by_second_run(ended, input);
  const Evaluation found = evaluate(bounded_, ended);
  if (!found.is_false()) return listed(found, desk_, input);
  return found.meets_heap_bound ? beyond_bounds(ended) : std::nullopt;
}

/// Such a path lists the targets of its references, so only the objects that the expression discovers can exceed the bounds.
std::optional<Listed> Answerer::of_state(const Config& ended, Input input) {
  if (needs_beginning_ && !task_.program().by_contract.empty())
    return left_open("a call by contract cannot be run again for the old values");
  Config known = ended;
  known.heaps_left_out = guard::no();
  const Evaluation found = evaluate(bounded_, known);
  if (!found.is_false()) return listed(found, desk_, input);
  if (found.meets_heap_bound && (task_.searched_for || !evaluate(unbounded_, known).is_false()))
    return left_open(kOpenByHeaps);
  return std::nullopt;
}

Evaluation Answerer::evaluate(Evaluator& evaluator, const Config& ended) {
  Evaluation found;
  if (!needs_beginning_) {
    evaluator.test(ended, nullptr, found);
    return found;
  }
  semantics::Machine& machine = evaluator.stopping_machine();
  Config start = task_.input ? machine.start(*task_.input) : machine.start_again(ended);
  start.unsure = ended.unsure;
  run_again(evaluator, std::move(start), ended, found);
  return found;
}

std::unique_ptr<explore::Frontier> Answerer::order_for(semantics::Machine& machine) {
  if (task_.settings.merge == explore::Merge::none) return explore::depth_first();
  return explore::merging(machine.program(), desk_.terms(), task_.settings.merge);
}

/// The state has the condition of the ended path, so it makes the same decisions.
void Answerer::run_again(Evaluator& evaluator, Config start, const Config& ended,
                         Evaluation& into) {
  const auto test = [&](const Config& again, const EntryValuesPtr& values) {
    if (again.outcome().kind == ended.outcome().kind) return evaluator.test(again, values, into);
    into.note_gaps(again);
  };
  const auto on_end = [&](Config c) {
    if (!evaluator.is_stopped(c)) return test(c, nullptr);
    if (!evaluator.is_call_of_entry(c)) {
      evaluator.resume(c);
      return run_again(evaluator, std::move(c), ended, into);
    }
    for (auto& [state, values] : evaluator.begin(std::move(c), into)) {
      if (into.holds_in) return;
      evaluator.search(
          evaluator.machine(), *order_for(evaluator.machine()), std::move(state),
          [&](const Config& again) { test(again, values); }, into);
    }
  };
  semantics::Machine& machine = evaluator.stopping_machine();
  evaluator.search(machine, *order_for(machine), std::move(start), on_end, into);
}

}  // namespace heapsum::task
