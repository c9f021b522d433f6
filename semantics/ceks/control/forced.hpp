// SPDX-License-Identifier: Apache-2.0
// Rounds of a loop that the program itself decides. They may go on beyond --unwind (Bounds::forced_rounds).
#pragma once

#include <algorithm>

#include "ceks/rules.hpp"

namespace heapsum::semantics::ceks {

/// The block begins with a comparison of numbers, each of which the program has made: whatever the input, it goes on in one way.
bool decides_itself(const Step& s, const Config& c, ExprId block);

/// No input was consulted since the head of a loop, or the body of a method, was last begun: no decision was open, and no object of the
/// input was looked at. Never true unless Bounds::forces_closed_rounds.
inline bool is_closed(const Config& c, ExprId begun) {
  return std::ranges::find(c.closed, begun) != c.closed.end();
}

/// It begins now, and so many rounds or activations count against its bound.
inline void note_begun(const Step& s, Config& c, ExprId begun, std::uint32_t count) {
  if (s.bounds.forces_closed_rounds && count >= s.bounds.unwind && !is_closed(c, begun))
    c.closed.push_back(begun);
}

/// Counts a back edge. The loops that begin after its target are inside this one or behind it, so their counts start anew.
inline void count_round(BlocksOf& k, std::uint32_t head) {
  ++k.back_edges[head];
  std::fill(k.back_edges.begin() + head + 1, k.back_edges.end(), 0);
}

/// The jump may be cut or noted; so many back edges have led to its target.
inline bool is_at_bound(const Step& s, const syntax::Goto& to, std::uint32_t rounds) {
  if (s.bounds.forces_closed_rounds) return rounds + (to.back ? 1 : 0) >= s.bounds.unwind;
  return to.back && rounds >= s.bounds.unwind;
}

}  // namespace heapsum::semantics::ceks
