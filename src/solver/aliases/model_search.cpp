// SPDX-License-Identifier: Apache-2.0
#include "aliases/model_search.hpp"

namespace heapsum::solver::aliases {
namespace {

/// Takes the goal back at the end of a block.
class Attempt {
 public:
  Attempt(Workspace& ws, const Goal& goal)
      : ws_(ws), before_(ws.checkpoint()), with_test_(goal.with_test) {
    if (with_test_ != nullptr) ws.view.follow(*with_test_);
  }
  Attempt(const Attempt&) = delete;
  Attempt& operator=(const Attempt&) = delete;
  ~Attempt() {
    ws_.undo(before_);
    if (with_test_ != nullptr) ws_.view.follow({with_test_->newest->before});
  }

 private:
  Workspace& ws_;
  Workspace::Checkpoint before_;
  const guard::Trace* with_test_;
};

void note_hard(Advice& advice, const Debt& debt) {
  constexpr std::size_t kMostHard = 16;
  if (debt.cause == kNullTerm) return;
  std::erase_if(advice.hard,
                [&](const Debt& old) { return old.form == debt.form && old.cause == debt.cause; });
  if (advice.hard.size() == kMostHard) advice.hard.erase(advice.hard.begin());
  advice.hard.push_back(debt);
}

}  // namespace

bool ModelSearch::is_stopped() {
  constexpr std::uint64_t kWorkBetweenLooks = 20'000;
  if (ws_.work < next_look_) return false;
  if (allowance_.over()) return true;
  next_look_ = ws_.work + kWorkBetweenLooks;
  return false;
}

bool ModelSearch::assume(Closure& c, const Goal& goal) {
  return std::ranges::all_of(goal.facts, [&](Fact f) { return c.assume(f, 0); }) &&
         (goal.beyond != Goal::Beyond::k || overflow_.may_exceed_k(c));
}

bool ModelSearch::refutes(Closure& c, const Goal& goal) {
  const Attempt attempt(ws_, goal);
  return !assume(c, goal) || !numbers_->holds(c);
}

Outcome ModelSearch::run(Closure& c, const Goal& goal, std::uint64_t work, Advice* advice) {
  const Attempt attempt(ws_, goal);
  Advice none;
  levels_.clear();
  ways_.clear();
  if (!assume(c, goal)) return {Outcome::Form::nothing};
  return descend(c, goal, ws_.work + work, advice != nullptr ? *advice : none);
}

Outcome ModelSearch::descend(Closure& c, const Goal& goal, std::uint64_t end, Advice& advice) {
  do {
    const Debt debt = next_debt(c, goal, advice);
    if (!debt)
      return {numbers_->is_in_doubt ? Outcome::Form::doubtful_model : Outcome::Form::model,
              ClosurePtr::make(c)};
    if (debt.is_conflict()) {
      jump_back();
      continue;
    }
    if (ws_.work > end || is_stopped()) return {};
    levels_.push_back({debt, ws_.checkpoint(), ways_.size(), 0});
    levels_.back().why = ways(c).list(debt, advice.like, ways_);
  } while (take_next_way(c, advice));
  return {Outcome::Form::nothing};
}

Debt ModelSearch::debt_of_references(Closure& c, const Goal& goal, const Advice& advice) {
  Debts debts(ws_, c);
  if (goal.beyond != Goal::Beyond::nothing) {
    if (const Debt debt = debts.of_definition(ws_.view.term_count() - 1)) return debt;
    if (const Debt debt = goal.beyond == Goal::Beyond::k ? overflow_.of_depth(c)
                                                         : overflow_.of_scope(c, goal.scope))
      return debt;
  }
  for (std::size_t i = advice.hard.size(); i-- > 0;) {
    const Debt& old = advice.hard[i];
    if (const Debt debt = old.form == Debt::Form::identity ? debts.of_depth(old.cause)
                                                           : debts.of_definition(old.cause))
      return debt;
  }
  return debts.followed();
}

Debt ModelSearch::next_debt(Closure& c, const Goal& goal, const Advice& advice) {
  const Debt debt = debt_of_references(c, goal, advice);
  if (debt.is_conflict() || !numbers_->holds(c)) return {Debt::Form::conflict};
  if (numbers_->newest_debt) return numbers_->newest_debt;
  if (debt) return debt;
  return Debts(ws_, c).remaining(ws_.view.term_count() -
                                 (goal.beyond == Goal::Beyond::nothing ? 0 : 1));
}

/// Returns false if no level has a way left.
bool ModelSearch::take_next_way(Closure& c, Advice& advice) {
  while (!levels_.empty()) {
    const Level& top = levels_.back();
    if (ways_.size() == top.first_way) {
      ws_.conflict = levels_.size() > 64 ? top.why : top.why & ~level();
      note_hard(advice, top.debt);
      pop_level();
    } else {
      const Way way = ways_.back();
      ways_.pop_back();
      if (ways(c).take(top.debt, way, level())) return true;
    }
    jump_back();
  }
  return false;
}

/// Returns to the deepest level on which the conflict depends.
void ModelSearch::jump_back() {
  while (!levels_.empty() && (ws_.conflict & level()) == 0) pop_level();
  if (levels_.empty()) return;
  levels_.back().why |= ws_.conflict;
  ws_.undo(levels_.back().before);
}

void ModelSearch::pop_level() {
  ways_.resize(levels_.back().first_way);
  levels_.pop_back();
}

}  // namespace heapsum::solver::aliases
