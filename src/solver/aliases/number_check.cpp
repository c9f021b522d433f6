// SPDX-License-Identifier: Apache-2.0
#include "aliases/number_check.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::solver::aliases {

using guard::Answer;
using guard::SymbolMask;

bool NumberCheck::check(Closure& c) {
  changed_.clear();
  const Answer answer = images.renew(c, changed_) ? solve_changed_sets(c) : Answer::unsat;
  ws_.set(c.checked.is_unverified, answer == Answer::sat ? 0U : 1U);
  return answer != Answer::unsat;
}

Answer NumberCheck::solve_changed_sets(const Closure& c) {
  if (c.checked.is_unverified != 0) {
    changed_.clear();
    for (std::uint32_t test = 0; test < c.checked.count; ++test) changed_.push_back(test);
  }
  if (changed_.empty() || c.checked.altered == Checked::kEndOfList) return Answer::sat;
  list_conjuncts(c);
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
    if (std::ranges::none_of(conjuncts_, [&](const Conjunct& one) {
          return (one.symbols & symbols) != 0 && is_altered(one);
        }))
      continue;
    const Answer answer = select_set(symbols) ? solve_set() : Answer::unsat;
    if (answer == Answer::unsat) return answer;
    if (answer == Answer::unknown) all = answer;
  }
  return all;
}

void NumberCheck::list_conjuncts(const Closure& c) {
  conjuncts_.clear();
  const auto add = [&](std::uint32_t test) {
    if (const Image& image = c.images[test]; image.symbols != 0)
      conjuncts_.push_back({image.formula(), image.symbols, test});
  };
  const std::span<const std::uint32_t> related = related_.of(c, changed_);
  std::ranges::for_each(related, add);
  for (std::uint32_t test = 0; related.empty() && test < c.checked.count; ++test) add(test);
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
  orders_.begin();
  if (std::ranges::all_of(set_, [&](const Conjunct& one) {
        return orders_.add(one.formula, ws_.why_of_test[one.test]);
      })) {
    ws_.work += 2 * set_.size();
    const std::optional<Why> why = orders_.conflict();
    if (why) ws_.fail(*why);
    return why ? Answer::unsat : Answer::sat;
  }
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
