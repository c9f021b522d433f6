// SPDX-License-Identifier: Apache-2.0
// The nodes that one link reaches from one root of the input, by position (docs/decisions/0036-positions.md).
#pragma once

#include <deque>
#include <functional>

#include "solver/instances.hpp"
#include "state/memory.hpp"

namespace heapsum::prover {

/// No run is followed for more iterations, and no heap has more nodes.
inline constexpr Wide kMostSteps = Wide{1} << 64;

/// How a cursor moves on: by a field, perhaps through a getter.
struct Link {
  ColumnId column;
  /// Returns the node after this one, which is not null. Without it, that is the value of the field.
  std::function<Term(Term)> getter{};
};

class Walk {
 public:
  /// Adds the facts of the walk to the solver. Requires: a getter returns null or a field of its node in the input.
  Walk(Memory& m, Instances& solver, Link link, Value root);
  Walk(const Walk&) = delete;
  Walk& operator=(const Walk&) = delete;

  [[nodiscard]] Term at(Term position) const { return m_.t.apply(at_, {position}); }
  /// It means nothing unless the walk has the node.
  [[nodiscard]] Term position_of(Term node) const { return m_.t.apply(position_, {node}); }
  [[nodiscard]] Term has(Term node) const;
  /// Returns the link of the node in the input.
  [[nodiscard]] Term next(Term node) const;
  [[nodiscard]] bool is_at(const Node& node) const {
    return node.op == Op::apply && node.constant == at_.value;
  }

  const Link link;
  const Value root;
  const Term length;  // the number of its distinct nodes

 private:
  [[nodiscard]] Term distinct_at(Term position) const;
  [[nodiscard]] Term linked_at(Term position) const;

  Memory& m_;
  const Symbol at_, position_;
};

using Walks = std::deque<Walk>;

}  // namespace heapsum::prover
