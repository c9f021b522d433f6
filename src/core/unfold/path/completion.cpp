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

// UNFOLD unfold/confirm                                      ours
//   from   (F W)                          at the end of a path
//   when   F may hold together with this, for each root of W: no call on it is made; or a lemma says that its calls return
//          their results; or a lemma says that they do so with new links, and the root differs from the other such roots and
//          from each object of which a link was read
//          each call on the changed heap that waits is not made, or is matched
//   to     the path has a valid input
Completion::Closure Completion::closure_of(const Subtree& subtree) {
  Closure closure{&subtree, logic_.fresh(logic_.yes.get_sort()), subtree.calls.size(), 0};
  Exprs cases{logic_.negated(calls_.is_made(subtree))};
  if (lemmas_ != nullptr) {
    const Existence::Condition exists = lemmas_->of(subtree, calls_);
    cases.push_back(exists.as_it_is);
    for (std::size_t token = 1; token < Logic::kFreeTokens && closure.token == 0; ++token)
      if (std::ranges::count(closures_, token, &Closure::token) == 0) closure.token = token;
    if (closure.token != 0)
      cases.push_back(
          logic_.both(exists.with_new_links, calls_.claim(subtree.root, closure.token)));
  }
  facts_.add(logic_.implies(closure.literal, logic_.any(cases)));
  return closure;
}

void Completion::close_waiting() {
  std::erase_if(closures_, [](const Closure& c) {
    return c.subtree != nullptr && (!c.subtree->waits() || c.subtree->calls.size() != c.calls);
  });
  std::unordered_set<const Subtree*> closed;
  for (const Closure& closure : closures_) closed.insert(closure.subtree);
  for (const Subtree& subtree : calls_.subtrees())
    if (subtree.waits() && !closed.contains(&subtree)) closures_.push_back(closure_of(subtree));
  for (; closes_rechecks_ && closed_rechecks_ < rechecks_.all().size(); ++closed_rechecks_) {
    const Recheck& call = rechecks_.all()[closed_rechecks_];
    if (call.is_unfolded) continue;
    closures_.push_back({.subtree = nullptr,
                         .literal = logic_.fresh(logic_.yes.get_sort()),
                         .recheck = closed_rechecks_});
    facts_.add(
        logic_.implies(closures_.back().literal, logic_.implies(call.guard, call.is_matched)));
  }
}

Answer Completion::open_cores(std::vector<Closure>& opened) {
  Answer answer = Answer::unsat;
  while ((answer = facts_.check(assumptions())) == Answer::unsat) {
    const Exprs literals = facts_.core();
    const ExprSet core(literals.begin(), literals.end());
    if (core.empty()) break;
    std::erase_if(closures_, [&](const Closure& c) {
      if (core.contains(c.literal)) opened.push_back(c);
      return core.contains(c.literal);
    });
  }
  return answer;
}

// UNFOLD unfold/complete                                     ours
//   from   (F W)                          unfold/confirm does not apply
//   to     (F′ W′)                        by unfold/wake and unfold/reopen, for the calls in disjoint unsatisfiable cores of its query
//   also   the path has no valid input if a core is empty
Answer Completion::run(std::optional<std::size_t> most_subtrees) {
  constexpr std::uint64_t kRounds = 40, kMostCalls = 6000, kMostCallsWithoutBound = 600;
  const bool is_bounded = levels_ != semantics::kUnbounded;
  const std::uint64_t rounds = kRounds + (is_bounded ? 3 * std::uint64_t{levels_} : 0);
  const auto size = [&] { return calls_.all().size() + rechecks_.all().size(); };
  const std::uint64_t most = size() + (is_bounded ? kMostCalls : kMostCallsWithoutBound);
  for (std::uint64_t round = 0;
       round < rounds && size() <= most && unfolded_.size() <= most_subtrees.value_or(most);
       ++round) {
    close_waiting();
    std::vector<Closure> opened;
    const Answer answer = open_cores(opened);
    if (answer != Answer::sat || opened.empty()) return answer;
    for (const Closure& closure : opened) {
      if (closure.subtree == nullptr) {
        rechecks_.unfold(closure.recheck);
        continue;
      }
      calls_.wake(closure.subtree->root);
      unfolded_.push_back(closure.subtree);
    }
  }
  return Answer::unknown;
}

}  // namespace heapsum::unfold
