// SPDX-License-Identifier: Apache-2.0
#include "successors.hpp"

#include <algorithm>

namespace heapsum::bisim {

using semantics::Config;
using semantics::Event;
using semantics::OutcomeKind;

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

bool is_cut_in_loop(const Config& c) {
  return c.ended() && c.outcome().bound == semantics::Bound::iterations;
}

}  // namespace heapsum::bisim
