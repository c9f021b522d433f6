// SPDX-License-Identifier: Apache-2.0
#include "path/completion.hpp"

#include <algorithm>

#include <heapsum/semantics/machine.hpp>

namespace heapsum::unfold {

Exprs Completion::assumptions() const {
  Exprs all;
  for (const Closure& closure : closures_) all.push_back(closure.literal);
  return all;
}

// RULE   unfold/confirm                                      ours
//   from   (F W)                          at the end of a path
//   when   F may hold together with this, for each root of W: no call on it is made; or a lemma says that its calls return
//          their results; or a lemma says that they do so with new links, and the root differs from the other such roots and
//          from each object of which a link was read
//   to     the path has a valid input
Completion::Closure Completion::closure_of(const Subtree& subtree) {
  Closure closure{&subtree, logic_.fresh(logic_.yes.get_sort()), subtree.calls.size(), 0};
  Exprs guards;
  for (const std::size_t i : subtree.calls) guards.push_back(calls_.all()[i].guard);
  Exprs cases{logic_.negated(logic_.any(guards))};
  if (lemmas_ != nullptr) {
    const Existence::Condition exists = lemmas_->of(subtree, calls_);
    cases.push_back(exists.as_it_is);
    for (std::size_t token = 1; token < Logic::kFreeTokens && closure.token == 0; ++token)
      if (std::ranges::count(closures_, token, &Closure::token) == 0) closure.token = token;
    if (closure.token != 0) cases.push_back(logic_.both(exists.with_new_links, calls_.claim(subtree.root, closure.token)));
  }
  facts_.add(logic_.implies(closure.literal, logic_.any(cases)));
  return closure;
}

void Completion::close_waiting() {
  std::erase_if(closures_, [](const Closure& c) { return !c.subtree->waits() || c.subtree->calls.size() != c.calls; });
  std::unordered_set<const Subtree*> closed;
  for (const Closure& closure : closures_) closed.insert(closure.subtree);
  for (const Subtree& subtree : calls_.subtrees())
    if (subtree.waits() && !closed.contains(&subtree)) closures_.push_back(closure_of(subtree));
}

Answer Completion::open_cores(std::vector<const Subtree*>& opened) {
  Answer answer = Answer::unsat;
  while ((answer = facts_.check(assumptions())) == Answer::unsat) {
    const Exprs literals = facts_.core();
    const ExprSet core(literals.begin(), literals.end());
    if (core.empty()) break;
    std::erase_if(closures_, [&](const Closure& c) {
      if (core.contains(c.literal)) opened.push_back(c.subtree);
      return core.contains(c.literal);
    });
  }
  return answer;
}

// RULE   unfold/complete                                     ours
//   from   (F W)                          unfold/confirm does not apply
//   to     (F′ W′)                        by unfold/wake, for the roots in disjoint unsatisfiable cores of its query
//   also   the path has no valid input if a core is empty
Answer Completion::run(std::uint32_t levels) {
  constexpr std::uint64_t kRounds = 64, kMostSubtrees = 4096;
  const std::uint64_t rounds = kRounds + (levels == semantics::kUnbounded ? 0 : 2 * std::uint64_t{levels});
  for (std::uint64_t round = 0; round < rounds && unfolded_.size() <= kMostSubtrees; ++round) {
    close_waiting();
    std::vector<const Subtree*> opened;
    const Answer answer = open_cores(opened);
    if (answer != Answer::sat || opened.empty()) return answer;
    for (const Subtree* subtree : opened) {
      calls_.wake(subtree->root);
      unfolded_.push_back(subtree);
    }
  }
  return Answer::unknown;
}

}  // namespace heapsum::unfold
