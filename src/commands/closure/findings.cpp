// SPDX-License-Identifier: Apache-2.0
#include "findings.hpp"

namespace heapsum::closure {

void Findings::note(const Member& m, Obstacle obstacle) {
  if (m.is_excluded) {
    if (!m.is_observer) unfollowed.insert(m.shown());
    return;
  }
  obstacle.what = m.shown();
  obstacle.pattern = m.pattern;
  if (m.is_observer) obstacle.only_for = m.method;
  note(std::move(obstacle));
}

void Findings::note(Obstacle obstacle) {
  if (std::ranges::none_of(obstacles, [&](const Obstacle& known) {
        return known.what == obstacle.what && known.only_for == obstacle.only_for;
      }))
    obstacles.push_back(std::move(obstacle));
}

void Findings::note_lost_state(const Move& by, Obstacle obstacle) {
  has_lost_state = true;
  has_lost_plain_state |= by.is_plain;
  note(std::move(obstacle));
}

bool Findings::has_obstacle() const {
  return std::ranges::count(obstacles, nullptr, &Obstacle::only_for) > 0;
}

void Findings::restart() {
  methods.clear();
  called.clear();
  called_plainly.clear();
  // While only one of two equal fields was a counter, states had forgotten that they are equal.
  std::erase_if(obstacles,
                [](const Obstacle& o) { return o.rule == Rule::failures_are_confirmed; });
}

}  // namespace heapsum::closure
