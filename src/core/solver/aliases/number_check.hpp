// SPDX-License-Identifier: Apache-2.0
// Decides whether the tests on numbers and booleans can hold under a closure. The solver chain gets their images, which mention no
// reference. Keeping two classes apart never hurts them.
//
// The tests are known to be satisfiable if each read is a value of its own, and the images were at the last check. So the chain is
// asked only about an independent constraint set in which one image differs from its test, and one has changed since then.
// Comparisons need no chain: the order closure of the tests holds in every case, and takes the altered images on top.
#pragma once

#include <cstdint>
#include <vector>

#include "aliases/conjunctions.hpp"
#include "aliases/images.hpp"

namespace heapsum::solver::aliases {

class NumberCheck {
 public:
  NumberCheck(Workspace& ws, guard::Terms& terms, guard::Oracle& chain)
      : images(ws, terms), ws_(ws), conjunctions_(chain) {}

  /// Returns false on a conflict. If the chain answered `unknown`, it returns true and the closure stays unverified.
  bool holds(Closure& c) { return is_checked(c) || check(c); }
  /// The same outside a search. The closure is copied only if it has to change.
  bool holds(ClosurePtr& c) { return is_checked(*c) || check(own(c)); }

  Images images;

 private:
  struct Conjunct {
    Formula formula;
    guard::SymbolMask symbols;
    std::uint32_t test;
  };

  static bool is_checked(const Closure& c) {
    return c.checked.count == c.test_count() && (c.checked.merged | c.checked.narrowed) == 0 &&
           c.checked.is_unverified == 0;
  }
  bool check(Closure& c);
  void list_conjuncts(const Closure& c);
  guard::Answer solve_changed(const Closure& c);
  bool add_altered_orders(const Closure& c, OrderClosure& orders);
  guard::Answer solve_changed_sets(const Closure& c, const OrderClosure& orders);
  guard::SymbolMask connected(guard::SymbolMask symbols);
  bool select_set(guard::SymbolMask symbols);
  guard::Answer solve_set();

  Workspace& ws_;
  Conjunctions conjunctions_;
  std::vector<std::uint32_t> changed_;
  std::vector<std::pair<OrderClosure::Set, Why>> edges_;  // the altered images in the order closure
  guard::SymbolMask undecided_ = 0;  // the symbols of the tests and images that it does not decide
  std::vector<Conjunct> conjuncts_, set_;  // all that may matter, and one independent set of them
  std::vector<std::uint32_t> place_;       // by node: its index in set_, if it is there
};

}  // namespace heapsum::solver::aliases
