// SPDX-License-Identifier: Apache-2.0
#include "exploring.hpp"

#include <atomic>

namespace heapsum::testing {

namespace {

/// A strategy whose states are looked at as they are taken up.
class Seen : public explore::Frontier {
 public:
  Seen(explore::Frontier& of, std::function<void(const semantics::Config&)> look)
      : of_(of), look_(std::move(look)) {}
  void fork(explore::Waiting& here, std::vector<explore::Waiting>& others,
            std::size_t depth) override {
    of_.fork(here, others, depth);
  }
  [[nodiscard]] bool joins() const override { return of_.joins(); }
  [[nodiscard]] bool arrives(const explore::Waiting& w) override { return of_.arrives(w); }
  void push(explore::Waiting w) override { of_.push(std::move(w)); }
  explore::Waiting pop() override {
    explore::Waiting next = of_.pop();
    if (look_) look_(next.state);
    return next;
  }
  [[nodiscard]] std::size_t size() const override { return of_.size(); }
  std::optional<explore::Waiting> give_away() override { return of_.give_away(); }
  [[nodiscard]] const explore::Meetings& meetings() const override { return of_.meetings(); }

 private:
  explore::Frontier& of_;
  std::function<void(const semantics::Config&)> look_;
};

Explored explored_by(const syntax::Program& program, Explorer policy,
                     const semantics::Bounds& bounds, const Effort& effort, explore::Merge merge,
                     const Look& look, const Look& joins) {
  Explored e;
  e.engine = engine_for(program, policy, bounds, *e.terms, effort, merge);
  e.solver = {e.engine, e.engine->solver.get()};
  semantics::Machine& machine = e.engine->machine;
  std::atomic<bool> enough = false;
  explore::Budget budget{{.cancel = &enough}, effort.most_paths};
  budget.is_out_of_work = [&](std::uint64_t steps) {
    return effort.is_out_of_work(steps, *e.solver);
  };
  const explore::Hooks hooks{
      [&](std::uint64_t, const semantics::Config& c) { e.ended.push_back(c); },
      [&](const explore::Result& so_far) {
        if (effort.most_steps && so_far.steps > *effort.most_steps) enough = true;
      }};
  const auto with = [&e](const Look& what) -> std::function<void(const semantics::Config&)> {
    if (!what) return {};
    return [&e, what](const semantics::Config& c) { what(e, c); };
  };
  const auto strategy = merge == explore::Merge::none
                            ? explore::depth_first()
                            : explore::merging(program, *e.terms, merge, with(joins), kMostCases);
  const std::function<void(const semantics::Config&)> see = with(look);
  Seen frontier(*strategy, see);
  e.result = explore::explore(machine, frontier, machine.start(), budget, hooks);
  if (effort.most_work && e.result.unsure > 0) e.result.stop = explore::Stop::max_work;
  e.fired = machine.fired();
  return e;
}

}  // namespace

std::shared_ptr<task::Engine> engine_for(const syntax::Program& program, Explorer policy,
                                         const semantics::Bounds& bounds, guard::Terms& terms,
                                         const Effort& effort, explore::Merge merge) {
  task::Settings settings;
  settings.mode.policy = policy.name;
  settings.sets = policy.sets;
  settings.merge = merge;
  return std::make_shared<task::Engine>(program, settings, bounds, terms, effort.chain_options());
}

std::optional<Instance> instance_of(const syntax::Program& program, const Explored& e,
                                    const semantics::Config& ended,
                                    const semantics::InputHeap& heap) {
  if (!ended.is_deferred()) return instance_of(program, *e.terms, ended, heap);
  if (!e.expansions.contains(&ended))
    e.expansions.emplace(&ended, semantics::deferred::expanded(e.engine->machine, ended));
  return instance_of(e.engine->machine, ended, e.expansions.at(&ended), heap);
}

Explored explored(const syntax::Program& program, Explorer policy, const semantics::Bounds& bounds,
                  const Effort& effort) {
  return explored_by(program, policy, bounds, effort, explore::Merge::none, {}, {});
}

Explored explored_merged(const syntax::Program& program, const semantics::Bounds& bounds,
                         explore::Merge merge, const Effort& effort, const Look& look,
                         const Look& joins) {
  return explored_by(program, semantics::PolicyName::summary, bounds, effort, merge, look, joins);
}

}  // namespace heapsum::testing
