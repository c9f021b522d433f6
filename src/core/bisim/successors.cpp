// SPDX-License-Identifier: Apache-2.0
#include "successors.hpp"

#include <algorithm>

#include <heapsum/semantics/unbound.hpp>

namespace heapsum::bisim {

using semantics::Config;
using semantics::Event;
using semantics::OutcomeKind;

std::vector<Config> successors(Side& side, Config c) {
  std::vector<Config> all;
  side.step(c, all);
  all.insert(all.begin(), std::move(c));
  return all;
}

void bind_parameters(Side& side, const std::function<bool()>& may_go_on) {
  std::vector<Config> pending(side.start.rbegin(), side.start.rend());
  side.start.clear();
  while (!pending.empty() && (!semantics::is_unbound(pending.back()) || may_go_on())) {
    Config c = std::move(pending.back());
    pending.pop_back();
    if (semantics::is_unbound(c)) {
      const std::vector<Config> next = successors(side, std::move(c));
      pending.insert(pending.end(), next.rbegin(), next.rend());
    } else {
      side.start.push_back(std::move(c));
    }
  }
}

std::vector<Event> decisions_since(const Config& c, std::size_t seen) {
  std::vector<Event> events = c.history.events_after(seen);
  std::erase_if(events, [](const Event& e) { return !is_decision(e); });
  return events;
}

bool same_decisions(const std::vector<Event>& a, const std::vector<Event>& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const Event& x, const Event& y) {
    return x.kind == y.kind && x.result == y.result && x.where == y.where &&
           ((x.kind != Event::Kind::dispatch && x.kind != Event::Kind::uncaught) ||
            x.target == y.target);
  });
}

bool stands_for_nothing(const Config& c) {
  if (!c.ended()) return false;
  const semantics::Outcome& o = c.outcome();
  return o.kind == OutcomeKind::infeasible ||
         (o.kind == OutcomeKind::cut && o.bound == semantics::Bound::inputs);
}

bool part_at_unwind(const syntax::Program& program, const Config& left, const Config& right) {
  const auto is_cut_in_loop = [](const Config& c) {
    return c.ended() && c.outcome().bound == semantics::Bound::iterations;
  };
  return program.independent_iterations > 0 && is_cut_in_loop(left) != is_cut_in_loop(right);
}

bool part_at_length(const syntax::Program& program, const Config& left, const Config& right) {
  if (!right.ended() || right.outcome().bound != semantics::Bound::lengths ||
      left.heap.made_count() != right.heap.made_count() + 1)
    return false;
  const semantics::Object& newest = left.heap[semantics::Location::made(right.heap.made_count())];
  return syntax::is_array(program, newest.of) &&
         std::get<guard::NumberTerm>(newest.fields[syntax::kLength.index()]).is_literal();
}

bool depends_on_discovery(const syntax::Program& program) {
  return std::ranges::any_of(program.classes,
                             [](const syntax::Class& c) { return !c.never_as.empty(); });
}

}  // namespace heapsum::bisim
