// SPDX-License-Identifier: Apache-2.0
// States, their path conditions, and their joins.
#pragma once

#include <optional>
#include <vector>

#include "heap.hpp"

namespace heapsum::prover {

/// The last conjunct of a path condition. The default is the empty condition.
using Guard = Id<struct GuardTag>;

struct State {
  bool is_dead = true;  // no run gets here
  Guard guard{};
  std::vector<Value> variables{};  // of the innermost activation
  Logs logs{};
};

class Paths {
 public:
  Paths(Terms& terms, Objects& objects, Heap& heap) : t_(terms), objects_(objects), heap_(heap) {}

  [[nodiscard]] Term reached(const State& s) const;
  /// Returns kTrue or kFalse if a recent conjunct decides the formula, and otherwise the formula.
  Term decided(const State& s, Term formula);
  void assume(State& s, Term formula);
  /// Adds the runs of `other`, which must exclude those of `s`. Each state has a value.
  void join(State& s, Value& value, State other, Value other_value);
  /// Drops the kinds that recent class tests exclude.
  Value narrowed(const State& s, Value v);

 private:
  struct Conjunct {
    Term last = kTrue, all = kTrue;
    Guard before{};
    std::uint32_t depth = 0;
  };
  /// The kinds that an object may have where a formula is true, and where it is false.
  struct Sides {
    Kinds yes, no;
  };

  [[nodiscard]] const Conjunct& operator[](Guard g) const { return conjuncts_[g.index()]; }
  Sides sides_of(Term formula, Value v, int depth);

  Terms& t_;
  Objects& objects_;
  Heap& heap_;
  std::vector<Conjunct> conjuncts_{Conjunct{}};
};

}  // namespace heapsum::prover
