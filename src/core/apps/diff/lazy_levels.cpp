// SPDX-License-Identifier: Apache-2.0
#include "lazy_levels.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/unfold/plan.hpp>

namespace heapsum::diff {
namespace {

using semantics::Config;

task::Task lazy_task(task::Task task) {
  task.unfolded = nullptr;
  task.settings.invariant = task::Invariant::run;
  task.settings.mode = {semantics::PolicyName::lazy, "lazy"};
  task.bounds.k = semantics::kUnbounded;
  return task;
}

semantics::Bounds without_unwind(semantics::Bounds bounds) {
  bounds.unwind = bounds.stack = semantics::kUnbounded;
  return bounds;
}

}  // namespace

LazyLevels::LazyLevels(const task::Task& unfolded)
    : unfolded_(unfolded),
      lazy_(lazy_task(unfolded)),
      desk_(lazy_),
      unbounded_(lazy_.program(), semantics::PolicyName::lazy, without_unwind(lazy_.bounds),
                 desk_.terms(), desk_.solver()) {}

bool LazyLevels::note_level(State& s, syntax::ExprId at) const {
  const std::vector<unfold::Recursion>& recursions = unfolded_.unfolded->plan->recursions;
  const std::size_t depth = s.config.kont.depth();
  std::erase_if(s.activations, [&](const Activation& a) { return a.depth > depth; });
  for (unfold::RecursionId id = 0; id < recursions.size(); ++id) {
    if (unfold::start_of(lazy_.program(), recursions[id]) != at) continue;
    const semantics::Value& root =
        s.config.env[recursions[id].parameters[recursions[id].root].slot];
    Activation own{depth, id, std::get<semantics::Reference>(root).location(), 1};
    if (!s.activations.empty()) {
      // A recursion that is active on this root has come back to it through a field.
      const bool stays = s.activations.back().root == own.root &&
                         std::ranges::none_of(s.activations, [&](const Activation& a) {
                           return a.recursion == id && a.root == own.root;
                         });
      own.level = s.activations.back().level + (stays ? 0 : 1);
    }
    if (!own.root.is_null() && own.level > unfolded_.bounds.k) return false;
    s.activations.push_back(own);
  }
  return true;
}

bool LazyLevels::note_position(State& s) const {
  const Config& c = s.config;
  const std::size_t depth = c.kont.depth();
  const auto* eval = std::get_if<semantics::Eval>(&c.control);
  if (eval == nullptr) {
    // The value of a loop's condition or body is on its way to the next iteration, and is no return.
    std::erase_if(s.activations, [&](const Activation& a) {
      const auto& loop = unfolded_.unfolded->plan->recursions[a.recursion].loop;
      if (!loop) return a.depth > depth;
      const auto* jump = std::get_if<semantics::Jump>(&c.control);
      const auto* to =
          jump != nullptr ? std::get_if<syntax::Goto>(&lazy_.program()[jump->at].node) : nullptr;
      return a.depth > depth || (to != nullptr && to->blocks == loop->head.owner &&
                                 a.depth == depth && !loop->blocks.contains(to->target));
    });
    if (s.phase != State::Phase::method && depth <= s.depth) s.phase = State::Phase::method;
    return true;
  }
  if (s.phase == State::Phase::assumption) return note_level(s, eval->expr);
  if (s.phase == State::Phase::recheck) return true;
  const auto* call = depth > 0 ? std::get_if<semantics::PopTo>(&c.kont.top()) : nullptr;
  const auto is_try = [](const semantics::Frame& k) {
    return std::holds_alternative<semantics::TryOf>(k) ||
           std::holds_alternative<semantics::FinallyOf>(k);
  };
  if (std::ranges::count(lazy_.program().assumptions, eval->expr) > 0) {
    std::tie(s.phase, s.depth) = std::pair(State::Phase::assumption, depth);
  } else if (call != nullptr && unfolded_.unfolded->body[call->callee].is_folded &&
             c.kont.newest_where(is_try) == nullptr) {
    std::tie(s.phase, s.depth, s.since) = std::tuple(State::Phase::recheck, depth - 1, c.steps);
  }
  return true;
}

void LazyLevels::step(State& s, std::vector<State>& waiting) {
  const bool is_of_method = s.phase == State::Phase::method;
  const std::size_t events = s.config.history.size();
  const explore::FlowDigest before = s.flow;
  const auto note_decisions = [&](State& one) {
    one.flow = before;
    for (const semantics::Event& e :
         is_of_method ? one.config.history.events_after(events) : std::vector<semantics::Event>{})
      one.flow = one.flow.then(e);
  };
  std::vector<Config> forks;
  (is_of_method ? desk_.machine() : unbounded_).step(s.config, forks);
  note_decisions(s);
  for (Config& fork : forks | std::views::reverse) {
    State& other = waiting.emplace_back(s);
    other.config = std::move(fork);
    note_decisions(other);
  }
}

explore::Result LazyLevels::explore(const OnPath& on_path) {
  constexpr std::uint64_t kMostStepsOfRecheck = 100'000, kStepsBetweenLooks = 256;
  const explore::Budget budget = desk_.budget();
  explore::Result result;
  std::vector<State> waiting;
  for (Config& c : desk_.machine().start()) waiting.insert(waiting.begin(), {std::move(c)});
  const auto is_stopped = [&] {
    result.stop = explore::stop_at(budget.reached());
    if (budget.is_out_of_work && budget.is_out_of_work(result.steps))
      result.stop = explore::Stop::max_work;
    result.unexplored = waiting.size() + 1;
    return result.stop != explore::Stop::finished;
  };
  while (!waiting.empty()) {
    State s = std::move(waiting.back());
    waiting.pop_back();
    const auto is_endless = [&] {
      return s.phase == State::Phase::recheck && s.config.steps - s.since > kMostStepsOfRecheck;
    };
    while (!s.config.ended() && !is_endless() && note_position(s)) {
      if (++result.steps % kStepsBetweenLooks == 0 && is_stopped()) return result;
      step(s, waiting);
    }
    if (!s.config.ended() && is_endless()) ++endless_;
    if (!s.config.ended() || s.phase == State::Phase::assumption ||
        s.config.outcome().kind == semantics::OutcomeKind::infeasible)
      continue;
    if (is_stopped() || !on_path(s.config, s.flow)) return result;
  }
  result.unexplored = 0;
  return result;
}

}  // namespace heapsum::diff
