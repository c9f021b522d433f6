// SPDX-License-Identifier: Apache-2.0
#include "runs.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/projects/library.hpp>

namespace heapsum::equiv {

using semantics::Config;
using semantics::OutcomeKind;

namespace {

constexpr std::size_t kMostObservedCalls = 200;  // of one run
/// After a path has needed a deferred method, so many more may name further ones.
constexpr int kEndsBeforeLowering = 30;

/// They suffice for a loop over the bits of a long, and for the first capacity of a collection.
semantics::Bounds far_bounds(semantics::Bounds bounds) {
  constexpr std::uint32_t kMoreIterations = 64, kLength = 16;
  bounds.unwind += std::min(kMoreIterations, semantics::kUnbounded - bounds.unwind);
  bounds.array_length = std::max(bounds.array_length, kLength);
  return bounds;
}

/// Returns where a call of an unknown method is recorded. A function of Math is unknown only where its model takes a result
/// from the input, which it finds in the variable `call`.
std::vector<syntax::ExprId> unknown_parts(const Pair& pair, syntax::MethodId m) {
  if (!pair.java->inexact.contains(m)) return {pair.after[m].body};
  std::vector<syntax::ExprId> all = expressions_in(pair.after, pair.after[m].body);
  std::erase_if(all, [&](syntax::ExprId at) {
    const auto* let = std::get_if<syntax::Let>(&pair.after[at].node);
    return let == nullptr || let->variable != "call";
  });
  return all.empty() ? std::vector{pair.after[m].body} : all;
}

std::vector<Config> only(Config c) {
  std::vector<Config> one;
  one.push_back(std::move(c));
  return one;
}

}  // namespace

Programs::Programs(const Pair& pair) : pair_(pair), unforced_(initialisers_of(pair)) {
  if (!pair.java) return;
  for (const syntax::MethodId m : pair.java->observed)
    traps_[pair.after[m].body] = {m, pair.after[m].body};
  if (pair.java->unknown.empty()) return;
  for (const Side side : {Side::before, Side::after}) {
    syntax::Program& program = trapped_[side] = pair.program(side);
    for (const syntax::MethodId m : pair.java->unknown)
      for (const syntax::ExprId at : unknown_parts(pair, m)) {
        traps_[at] = {m, syntax::ExprId(program.exprs.size())};
        program.exprs.push_back(pair.program(side)[at]);
        program.exprs[at.index()].node = syntax::Unsupported{"\"a call of an unknown method\""};
      }
  }
}

const syntax::Program& Programs::operator[](Side side) const {
  return trapped_.empty() ? pair_.program(side) : trapped_.at(side);
}

semantics::Limits Programs::observing() const {
  semantics::Limits limits;
  if (!pair_.java || pair_.java->observed.empty()) return limits;
  limits.after_step = [this](Config& c, std::size_t) {
    const auto* next = std::get_if<semantics::Eval>(&c.control);
    const auto trap = next == nullptr ? std::nullopt : trap_at(next->expr);
    if (!trap || trap->next != next->expr) return;
    if (pair_.after[trap->method].kind == syntax::Method::Kind::of_class)
      return c.ends({.kind = OutcomeKind::unsupported, .where = trap->next});
    const semantics::LocationSet receiver =
        std::get<semantics::Reference>(c.env[syntax::LocalSlot(0)]).set();
    for (const auto& [when, l] : receiver)
      if (l.is_input()) return c.ends({.kind = OutcomeKind::unsupported, .where = trap->next});
  };
  return limits;
}

std::optional<Programs::Trap> Programs::trap_at(syntax::ExprId at) const {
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
  bool is_far = false;
  std::vector<RecordedCall> calls{}, observed{}, localised{};
  std::optional<semantics::Outcome> outcome{};  // of the entry, once initializers run after it
  std::size_t initialised = 0;
};

LeftOut Runs::symbolic(const OnPair& on_pair, task::BoundKinds accepted) {
  accepted_ = accepted;
  const auto follows = [&](const Config& known) { follow(known, on_pair); };
  const auto after_end = [&](const RunEnd& first) {
    run_again(first.state, {Side::after},
              {[&](const RunEnd& second) { is_enough_ = is_enough_ || !on_pair(first, second); },
               follows});
  };
  const auto after_cut = [&](const Config& cut) {
    run_again(cut, {Side::after}, {[&](const RunEnd& second) { follows(second.state); }});
  };
  for (const Side side : {Side::before, Side::after}) {
    semantics::Machine& near = side == Side::before ? before_ : after_;
    near.limit(programs_.observing());
    semantics::Machine& far =
        far_.try_emplace(side, near.program(), near.policy_name(), far_bounds(near.bounds()),
                         near.terms(), near.oracle())
            .first->second;
    far.limit(programs_.observing());
    for (semantics::Machine* machine : {&near, &far})
      machine->remember([&java = programs_.pair().java](const semantics::Event& e) {
        return java && java->probes.contains(e.where);
      });
  }
  explore(before_.start(), {Side::before}, {after_end, after_cut});
  return std::move(left_);
}

void Runs::run_again(const Config& known, const Sofar& so_far, const OnEnd& on_end) {
  Config again = after_.start_again(known);
  again.history = known.history;
  again.unsure = known.unsure;
  again.steps = known.steps;
  explore(only(std::move(again)), so_far, on_end);
}

/// On the inputs of the state's path, one version ends and the other is cut.
void Runs::follow(const Config& known, const OnPair& on_pair) {
  const auto stays_cut = [this](const char* version) {
    return [this, version](const Config&) {
      has_open_cut_ = true;
      left_.others.insert(fmt::format(
          "on some inputs only the {} version does not end, even within larger bounds", version));
    };
  };
  const auto after_end = [&](const RunEnd& first) {
    run_again(first.state, {.side = Side::after, .is_far = true},
              {[&](const RunEnd& second) { is_enough_ = is_enough_ || !on_pair(first, second); },
               stays_cut("new")});
  };
  run_again(known, {.side = Side::before, .is_far = true}, {after_end, stays_cut("old")});
}

bool Runs::is_accepted(semantics::Bound bound) const {
  using semantics::Bound;
  return bound == Bound::lengths
             ? accepted_.arrays
             : accepted_.rounds && (bound == Bound::calls || bound == Bound::iterations);
}

LeftOut Runs::concrete(const semantics::InputHeap& input, const OnPair& on_pair) {
  const auto after_end = [&](const RunEnd& first) {
    explore(only(after_.start(input)), {Side::after},
            {[&](const RunEnd& second) { on_pair(first, second); }});
  };
  explore(only(before_.start(input)), {Side::before}, {after_end});
  return std::move(left_);
}

void Runs::explore(std::vector<Config> start, const Sofar& so_far, const OnEnd& on_end) {
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const Config& c) { ended(c, so_far, on_end); };
  hooks.is_enough = [&](const explore::Result&) {
    return is_enough_ || (so_far.is_far && has_open_cut_) || left_.stop != explore::Stop::finished;
  };
  if (so_far.side == Side::before && !so_far.is_far) hooks.on_progress = on_progress;
  explore::Budget budget = budget_;
  if (budget_.is_out_of_work)
    budget.is_out_of_work = [&](std::uint64_t steps) {
      return budget_.is_out_of_work(left_.steps + steps);
    };
  semantics::Machine& near = so_far.side == Side::before ? before_ : after_;
  explore::Result result = explore::explore(so_far.is_far ? far_.at(so_far.side) : near,
                                            std::move(start), budget, hooks);
  if (so_far.is_far && has_open_cut_)
    result = {
        .ended = {}, .cuts = {}, .steps = result.steps};  // the search for a difference goes on
  add(so_far.side, result);
}

void Runs::record_call(const Config& c, Sofar so_far, const OnEnd& on_end) {
  const auto trap = programs_.trap_at(c.outcome().where);
  if (!trap) return void(left_.unsupported.emplace(so_far.side, c.outcome().where));
  const syntax::Method& called = programs_.pair().after[trap->method];
  RecordedCall call{trap->method, {}, c.heap};
  const std::size_t first = called.kind == syntax::Method::Kind::of_class ? 1 : 0;
  for (std::size_t i = first; i <= called.parameters.size(); ++i)
    call.arguments.push_back(c.env[syntax::LocalSlot(i)]);
  auto& observed = first == 0 ? so_far.observed : so_far.localised;
  (trap->next == c.outcome().where ? observed : so_far.calls).push_back(std::move(call));
  if (observed.size() > kMostObservedCalls)
    return void(left_.others.insert(
        fmt::format("a path makes more than {} {}", kMostObservedCalls,
                    first == 0 ? "calls on objects of the caller" : "uses of the default locale")));
  Config resumed = c;
  resumed.eval(trap->next);
  explore(only(std::move(resumed)), so_far, on_end);
}

void Runs::ended(const Config& c, Sofar so_far, const OnEnd& on_end) {
  const semantics::Outcome& outcome = c.outcome();
  if (outcome.kind == OutcomeKind::unsupported &&
      deferred_in(programs_.pair().before).contains(outcome.where))
    left_.deferred.insert(outcome.where);
  if (!left_.deferred.empty() && ++ends_since_deferred_ > kEndsBeforeLowering) is_enough_ = true;
  if (outcome.kind == OutcomeKind::unsupported) return record_call(c, std::move(so_far), on_end);
  if (outcome.kind == OutcomeKind::cut && on_cut) on_cut(c);
  if (is_accepted(outcome.bound) && on_end.cut && !has_open_cut_) return on_end.cut(c);
  if (outcome.kind == OutcomeKind::excluded && so_far.side == Side::after &&
      programs_.is_users_assumption(c))
    left_.others.insert("the new version assumes away inputs that the old one accepts");
  left_.has_assumed |= outcome.kind == OutcomeKind::excluded;
  if (!semantics::is_complete(outcome.kind)) return;
  if (so_far.outcome && outcome.kind != OutcomeKind::returned)
    return void(left_.others.insert("a class initializer that only one version runs may fail"));
  if (!so_far.outcome) so_far.outcome = outcome;
  Config next = c;
  if (so_far.initialised == programs_.forced().size()) {
    next.ends(*so_far.outcome);
    return on_end.complete({std::move(next), std::move(so_far.calls), std::move(so_far.observed),
                            std::move(so_far.localised)});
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
