// SPDX-License-Identifier: Apache-2.0
#include "runs.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/programs/library.hpp>

namespace heapsum::equiv {

using semantics::Config;
using semantics::OutcomeKind;

namespace {

/// Lowering starts the initializer of class C with (if (Initialised $ is-C) true else …).
std::vector<Initialiser> initialisers_of(const Pair& pair) {
  const syntax::Program& program = pair.after;
  std::map<syntax::FieldSlot, syntax::ExprId> starts;
  for (std::size_t i = 0; pair.java && i < program.exprs.size(); ++i) {
    const auto* test = std::get_if<syntax::If>(&program.exprs[i].node);
    if (test == nullptr) continue;
    const auto* flag = std::get_if<syntax::ReadField>(&program[test->condition].node);
    if (flag == nullptr || !flag->of_class || !flag->field.starts_with("is-")) continue;
    const auto of = pair.java->after.classes.find(flag->field.substr(3));
    if (of == pair.java->after.classes.end()) continue;
    const auto next = pair.java->statics.lower_bound({of->second, ""});
    if (next != pair.java->statics.end() && next->first == of->second)
      starts.try_emplace(flag->slot, i);
  }
  std::vector<Initialiser> all;
  all.reserve(starts.size());
  for (const auto& [flag, start] : starts) all.push_back({flag, start});
  return all;
}

std::vector<Config> only(Config c) {
  std::vector<Config> one;
  one.push_back(std::move(c));
  return one;
}

}  // namespace

Programs::Programs(const Pair& pair) : pair_(pair), unforced_(initialisers_of(pair)) {
  if (!pair.java || pair.java->unknown.empty()) return;
  for (const Side side : {Side::before, Side::after}) {
    syntax::Program& program = trapped_[side] = pair.program(side);
    for (const syntax::MethodId m : pair.java->unknown) {
      syntax::Expr trap = program[program[m].body];
      trap.node = syntax::Unsupported{"\"a call of an unknown method\""};
      program.methods[m.index()].body = syntax::ExprId(program.exprs.size());
      traps_[program[m].body] = m;
      program.exprs.push_back(std::move(trap));
    }
  }
}

const syntax::Program& Programs::operator[](Side side) const {
  return trapped_.empty() ? pair_.program(side) : trapped_.at(side);
}

std::optional<syntax::MethodId> Programs::unknown_at(syntax::ExprId at) const {
  const auto found = traps_.find(at);
  return found == traps_.end() ? std::nullopt : std::optional(found->second);
}

bool Programs::force_initialisers(const Config& before, const Config& after) {
  const auto statics = semantics::Location::input(pair_.after.has_this() ? 1 : 0);
  const auto agrees = [&](const Initialiser& one) {
    return std::get<guard::Formula>(before.heap[statics].fields[one.flag.index()]) ==
           std::get<guard::Formula>(after.heap[statics].fields[one.flag.index()]);
  };
  const auto others = std::stable_partition(unforced_.begin(), unforced_.end(), agrees);
  const bool has_others = others != unforced_.end();
  forced_.insert(forced_.end(), others, unforced_.end());
  unforced_.erase(others, unforced_.end());
  return has_others;
}

bool Programs::is_users_assumption(const Config& excluded) const {
  const syntax::Program& program = pair_.after;
  if (!pair_.java || std::ranges::count(program.assumptions, excluded.outcome().where) > 0)
    return true;
  const semantics::Frame* call = excluded.kont.newest_where(
      [](const semantics::Frame& f) { return std::holds_alternative<semantics::PopTo>(f); });
  if (call == nullptr) return false;
  const syntax::Method& in = program[std::get<semantics::PopTo>(*call).callee];
  const auto owner = pair_.java->after.classes.find(program[in.owner].name);
  return owner != pair_.java->after.classes.end() &&
         (programs::is_of_library(owner->second) || owner->second.starts_with("org/junit/"));
}

struct Runs::Sofar {
  Side side;
  std::vector<UnknownCall> calls{};
  std::optional<semantics::Outcome> outcome{};  // of the entry, once initializers run after it
  std::size_t initialised = 0;
};

LeftOut Runs::symbolic(const OnPair& on_pair) {
  explore(before_.start(), {Side::before}, [&](const RunEnd& first) {
    Config again = after_.start_again(first.state);
    again.history = first.state.history;
    again.unsure = first.state.unsure;
    again.steps = first.state.steps;
    explore(only(std::move(again)), {Side::after},
            [&](const RunEnd& second) { is_enough_ = is_enough_ || !on_pair(first, second); });
  });
  return std::move(left_);
}

LeftOut Runs::concrete(const semantics::InputHeap& input, const OnPair& on_pair) {
  explore(only(before_.start(input)), {Side::before}, [&](const RunEnd& first) {
    explore(only(after_.start(input)), {Side::after},
            [&](const RunEnd& second) { on_pair(first, second); });
  });
  return std::move(left_);
}

void Runs::explore(std::vector<Config> start, const Sofar& so_far, const OnEnd& on_end) {
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const Config& c) { ended(c, so_far, on_end); };
  hooks.is_enough = [&](const explore::Result&) {
    return is_enough_ || left_.stop != explore::Stop::finished;
  };
  if (so_far.side == Side::before) hooks.on_progress = on_progress;
  explore::Budget budget = budget_;
  if (budget_.is_out_of_work)
    budget.is_out_of_work = [&](std::uint64_t steps) {
      return budget_.is_out_of_work(left_.steps + steps);
    };
  semantics::Machine& machine = so_far.side == Side::before ? before_ : after_;
  add(so_far.side, explore::explore(machine, std::move(start), budget, hooks));
}

void Runs::ended(const Config& c, Sofar so_far, const OnEnd& on_end) {
  const semantics::Outcome& outcome = c.outcome();
  if (outcome.kind == OutcomeKind::unsupported) {
    const auto method = programs_.unknown_at(outcome.where);
    if (!method) return void(left_.unsupported.emplace(so_far.side, outcome.where));
    const syntax::Method& called = programs_.pair().after[*method];
    UnknownCall& call = so_far.calls.emplace_back(UnknownCall{*method, {}});
    const std::size_t first = called.kind == syntax::Method::Kind::of_class ? 1 : 0;
    for (std::size_t i = first; i <= called.parameters.size(); ++i)
      call.arguments.push_back(c.env[syntax::LocalSlot(i)]);
    Config resumed = c;
    resumed.eval(called.body);
    return explore(only(std::move(resumed)), so_far, on_end);
  }
  if (outcome.kind == OutcomeKind::excluded && so_far.side == Side::after &&
      programs_.is_users_assumption(c))
    left_.others.insert("the new version assumes away inputs that the old one accepts");
  if (!semantics::is_complete(outcome.kind)) return;
  if (so_far.outcome && outcome.kind != OutcomeKind::returned)
    return void(left_.others.insert("a class initializer that only one version runs may fail"));
  if (!so_far.outcome) so_far.outcome = outcome;
  Config next = c;
  if (so_far.initialised == programs_.forced().size()) {
    next.ends(*so_far.outcome);
    return on_end({std::move(next), std::move(so_far.calls)});
  }
  next.kont = {};
  std::ranges::fill(next.activations, 0U);
  next.eval(programs_.forced()[so_far.initialised++].start);
  explore(only(std::move(next)), so_far, on_end);
}

/// The innermost exploration ends first, and has the reason why the others stop.
void Runs::add(Side side, const explore::Result& result) {
  explore::Result& all = left_.results.at(side);
  for (const auto& [at, paths] : result.cuts) all.cuts[at] += paths;
  explore::Result& inputs = left_.results.at(Side::before);
  inputs.heaps_left_out |= result.heaps_left_out;
  inputs.arrays_left_out |= result.arrays_left_out;
  left_.steps += result.steps;
  left_.unexplored += result.unexplored;
  if (left_.stop == explore::Stop::finished) left_.stop = result.stop;
}

}  // namespace heapsum::equiv
