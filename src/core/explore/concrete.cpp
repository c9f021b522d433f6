// SPDX-License-Identifier: Apache-2.0
#include <heapsum/explore/concrete.hpp>

#include <algorithm>
#include <map>
#include <utility>

#include <heapsum/explore/engine.hpp>

#include "no_oracle.hpp"

namespace heapsum::explore {

namespace {

using Look = std::function<void(const semantics::Config&)>;

struct Watchers {
  Seen after_rule{}, ended{}, started{};
};

/// One that asks for no term.
Seen plain(Look look) {
  return [look = std::move(look)](const guard::Terms&, const semantics::Config& c) { look(c); };
}

void run(const syntax::Program& program, const semantics::InputHeap& input,
         std::uint64_t most_steps, const Watchers& watchers, const Asked& asked = {},
         const semantics::Bounds& bounds = {}) {
  guard::Terms terms;
  NoOracle oracle;
  semantics::Machine machine(program, semantics::PolicyName::concrete, bounds, terms, oracle);
  machine.remember([&](const semantics::Event& e) { return asked && asked(e); });
  if (watchers.after_rule)
    machine.on_rule(
        [&](semantics::RuleId, const semantics::Config& c) { watchers.after_rule(terms, c); });
  std::vector<semantics::Config> start;
  start.push_back(machine.start(input));
  if (watchers.started) watchers.started(terms, start.front());
  Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& c) { watchers.ended(terms, c); };
  explore(machine, std::move(start), {{}, {}, most_steps}, hooks);
}

std::vector<Active> active(const syntax::Program& program, const semantics::Config& c,
                           syntax::ExprId at) {
  std::vector<Active> all;
  c.kont.each_of_oldest(c.kont.depth(), [&](const semantics::Frame& frame) {
    const auto* call = std::get_if<semantics::PopTo>(&frame);
    if (call == nullptr) return;
    all.push_back({call->callee, at});
    at = call->call;
  });
  all.push_back({program.entry, at});
  return all;
}

/// Most of the stack belongs to an assumption, so the input may be invalid. A recursion of the program, in contrast, may just
/// happen to fill the stack in the assumption about a field that it reads.
bool recurses_in_assumption(const syntax::Program& program, const semantics::Config& c) {
  std::size_t frames = 0, assumed = 0;
  c.kont.each_of_oldest(c.kont.depth(), [&](const semantics::Frame& frame) {
    ++frames;
    const auto* check = std::get_if<semantics::CheckOf>(&frame);
    if (check != nullptr && std::holds_alternative<syntax::Assume>(program[check->at].node))
      assumed = frames;
  });
  return 2 * assumed > frames;
}

/// Returns the innermost call that repeats, if possible outside a model, which has no lines. A stack may fill in a callee of the
/// recursion, and a JVM's in another each time.
syntax::ExprId recursive_call(const syntax::Program& program, const std::vector<Active>& stack) {
  std::map<syntax::ExprId, std::size_t> counts;
  for (const Active& a : stack) ++counts[a.at];
  const auto rank = [&](const Active& a) {
    return std::pair(counts[a.at] > 1, program.source.place(program[a.at].where.begin).line != 0);
  };
  return std::ranges::max_element(stack, {}, rank)->at;
}

}  // namespace

void run_concretely(const syntax::Program& program, const semantics::InputHeap& input,
                    std::uint64_t most_steps, const Look& ended, const Asked& asked) {
  run(program, input, most_steps, {{}, plain(ended)}, asked);
}

void follow_concretely(const syntax::Program& program, const semantics::InputHeap& input,
                       std::uint64_t most_steps, const Seen& each, const Seen& ended) {
  run(program, input, most_steps, {each, ended});
}

void compare_concretely(const syntax::Program& program, const semantics::InputHeap& input,
                        std::uint64_t most_steps, const Compared& ended) {
  std::optional<semantics::Config> first;
  run(program, input, most_steps,
      {.ended = [&](const guard::Terms& terms,
                    const semantics::Config& last) { ended(terms, *first, last); },
       .started = [&](const guard::Terms&, const semantics::Config& c) { first = c; }});
}

std::set<syntax::ExprId> evaluated(const syntax::Program& program,
                                   const semantics::InputHeap& input, std::uint64_t most_steps) {
  std::set<syntax::ExprId> all;
  const auto note = [&](const semantics::Config& c) {
    if (const auto* eval = std::get_if<semantics::Eval>(&c.control)) all.insert(eval->expr);
  };
  run(program, input, most_steps, {plain(note), plain([](const semantics::Config&) {})});
  return all;
}

std::vector<Active> calls_at_error(const syntax::Program& program,
                                   const semantics::InputHeap& input, std::uint64_t most_steps) {
  std::vector<Active> all;
  bool was_thrown = false;
  std::optional<syntax::ExprId> last;
  const auto note = [&](const semantics::Config& c) {
    const auto* thrown = std::get_if<semantics::Thrown>(&c.control);
    // What goes on after a `finally` was thrown before. It may have left a library since, and taken the place of the call.
    if (thrown != nullptr && !was_thrown && last != thrown->at)
      all = active(program, c, thrown->at);
    if (thrown != nullptr) last = thrown->at;
    was_thrown = thrown != nullptr;
  };
  const auto ended = [&](const semantics::Config& c) {
    const semantics::Outcome& o = c.outcome();
    if (!semantics::is_error(o.kind))
      all.clear();
    else if (!program.throwable)
      all = active(program, c, o.where);
  };
  run(program, input, most_steps, {plain(note), plain(ended)});
  return all;
}

std::optional<syntax::ExprId> beyond_stack(const syntax::Program& program,
                                           const semantics::InputHeap& input, std::uint32_t room,
                                           std::uint64_t most_steps) {
  std::optional<syntax::ExprId> call;
  semantics::Bounds bounds;
  bounds.stack = room;
  const auto ended = [&](const semantics::Config& c) {
    const semantics::Outcome& o = c.outcome();
    if (o.kind == semantics::OutcomeKind::cut && o.bound == semantics::Bound::stack &&
        !recurses_in_assumption(program, c))
      call = recursive_call(program, active(program, c, o.where));
  };
  run(program, input, most_steps, {{}, plain(ended)}, {}, bounds);
  return call;
}

}  // namespace heapsum::explore
