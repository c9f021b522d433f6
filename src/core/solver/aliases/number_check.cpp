// SPDX-License-Identifier: Apache-2.0
#include "aliases/number_check.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::solver::aliases {

using guard::Answer;
using guard::SymbolMask;

bool NumberCheck::check(Closure& c) {
  changed_.clear();
  const Answer answer = images.renew(c, changed_) ? solve_changed(c) : Answer::unsat;
  ws_.set(c.checked.is_unverified, answer == Answer::sat ? 0U : 1U);
  return answer != Answer::unsat;
}

Answer NumberCheck::solve_changed(const Closure& c) {
  if (c.checked.is_unverified != 0) {
    changed_.clear();
    for (std::uint32_t test = 0; test < c.checked.count; ++test) changed_.push_back(test);
  }
  if (changed_.empty() || c.checked.altered == Checked::kEndOfList) return Answer::sat;
  OrderClosure& orders = ws_.orders.of_tests();
  const OrderClosure::Mark before = orders.mark();
  const Answer answer =
      add_altered_orders(c, orders) ? solve_changed_sets(c, orders) : Answer::unsat;
  orders.undo(before);
  return answer;
}

/// Returns false on a conflict. The tests hold in every case, so only the images on the cycle have reasons.
bool NumberCheck::add_altered_orders(const Closure& c, OrderClosure& orders) {
  edges_.clear();
  undecided_ = ws_.orders.undecided();
  for (std::uint32_t test = c.checked.altered; test != Checked::kEndOfList;
       test = c.images[test].next_altered) {
    // The list may name the place of a goal that was taken back.
    if (test >= c.checked.count) continue;
    ++ws_.work;
    const Image& image = c.images[test];
    // A literal costs an edge to each other literal, in every case anew, and the chain decides such a test in any event.
    const std::optional<OrderClosure::Sides> sides =
        orders.has_literal(image.formula()) ? std::nullopt : orders.add(image.formula());
    if (!sides || !orders.are_symbols(*sides)) undecided_ |= image.symbols;
    if (!sides) continue;
    edges_.emplace_back(sides->both(), ws_.why_of_test[test]);
    const OrderClosure::Set cycle = orders.refuting_cycle(sides->left);
    if (cycle == 0) continue;
    Why why = 0;
    for (const auto& [nodes, reasons] : edges_) why |= (nodes & ~cycle) == 0 ? reasons : 0;
    return ws_.fail(why);
  }
  return true;
}

Answer NumberCheck::solve_changed_sets(const Closure& c, const OrderClosure& orders) {
  if (undecided_ == 0) return Answer::sat;
  list_conjuncts(c);
  const auto is_order = [&](const Conjunct& one) { return orders.has_symbols_of(one.formula); };
  const auto is_altered = [&](const Conjunct& one) {
    return one.formula != ws_.view.tests[one.test].formula;
  };
  Answer all = Answer::sat;
  SymbolMask done = 0;
  // The newest test is the goal, and the most likely to fail.
  for (std::size_t i = changed_.size(); i-- > 0;) {
    const SymbolMask seed = c.images[changed_[i]].symbols;
    if ((seed & ~done) == 0) continue;
    const SymbolMask symbols = connected(seed);
    done |= symbols;
    if ((symbols & undecided_) == 0 || std::ranges::none_of(conjuncts_, [&](const Conjunct& one) {
          return (one.symbols & symbols) != 0 && is_altered(one);
        }))
      continue;
    if (!select_set(symbols)) return Answer::unsat;
    const Answer answer = std::ranges::all_of(set_, is_order) ? Answer::sat : solve_set();
    if (answer == Answer::unsat) return answer;
    if (answer == Answer::unknown) all = answer;
  }
  return all;
}

void NumberCheck::list_conjuncts(const Closure& c) {
  conjuncts_.clear();
  for (std::uint32_t test = 0; test < c.checked.count; ++test)
    if (const Image& image = c.images[test]; image.symbols != 0)
      conjuncts_.push_back({image.formula(), image.symbols, test});
  ws_.work += conjuncts_.size() / 2;
}

SymbolMask NumberCheck::connected(SymbolMask symbols) {
  for (SymbolMask before = 0; std::exchange(before, symbols) != symbols;)
    for (std::size_t i = conjuncts_.size(); i-- > 0;)
      if ((conjuncts_[i].symbols & symbols) != 0) symbols |= conjuncts_[i].symbols;
  return symbols;
}

/// Under aliases, many tests repeat or negate others. Returns false in the second case.
bool NumberCheck::select_set(SymbolMask symbols) {
  set_.clear();
  for (const Conjunct& one : conjuncts_) {
    if ((one.symbols & symbols) == 0) continue;
    const std::uint32_t node = one.formula.node();
    if (node >= place_.size()) place_.resize(2 * std::size_t{node});
    std::uint32_t& at = place_[node];
    if (at >= set_.size() || set_[at].formula.node() != node) {
      at = static_cast<std::uint32_t>(set_.size());
      set_.push_back(one);
    } else if (set_[at].formula != one.formula) {
      return ws_.fail(ws_.why_of_test[one.test] | ws_.why_of_test[set_[at].test]);
    }
  }
  return true;
}

Answer NumberCheck::solve_set() {
  conjunctions_.begin();
  Answer answer = Answer::sat;
  Why why = 0;
  for (const Conjunct& one : set_) {
    ws_.work += 2;
    why |= ws_.why_of_test[one.test];
    answer = conjunctions_.add(one.formula);
    if (answer != Answer::unsat) continue;
    ws_.fail(why);
    break;
  }
  return answer;
}

}  // namespace heapsum::solver::aliases
