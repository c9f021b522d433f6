// SPDX-License-Identifier: Apache-2.0
#include "aliases/model_search.hpp"

#include "aliases/fresh_chain.hpp"
#include "aliases/spare_aliases.hpp"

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

void note_hard(Advice& advice, const Split& split) {
  constexpr std::size_t kMostHard = 16;
  if (split.cause == kNullTerm) return;
  std::erase_if(advice.hard, [&](const Split& old) {
    return old.kind == split.kind && old.cause == split.cause;
  });
  if (advice.hard.size() == kMostHard) advice.hard.erase(advice.hard.begin());
  advice.hard.push_back(split);
}

}  // namespace

bool ModelSearch::is_stopped() {
  constexpr std::uint64_t kWorkBetweenLooks = 20'000;
  if (ws_.work < next_look_) return false;
  if (budget_.is_over()) return true;
  next_look_ = ws_.work + kWorkBetweenLooks;
  return false;
}

bool ModelSearch::assume(Closure& c, const Goal& goal) {
  return std::ranges::all_of(goal.facts, [&](Fact f) { return c.assume(f, 0); }) &&
         (goal.beyond != Goal::Beyond::k || overflow_.may_exceed_k(c, goal.term, goal.k));
}

bool ModelSearch::refutes(Closure& c, const Goal& goal) {
  const Attempt attempt(ws_, goal);
  return !assume(c, goal) || !numbers_->holds(c);
}

bool ModelSearch::is_too_deep(Closure& c, const Goal& goal) {
  if (goal.beyond != Goal::Beyond::nothing || goal.facts.size() != 1 ||
      ws_.view.of_term[goal.facts[0].a].deepest <= ws_.view.signature.k)
    return false;
  const Attempt attempt(ws_, goal);
  return !assume(c, goal) || has_too_long_chain(ws_, c, goal.facts[0].a);
}

Outcome ModelSearch::run(Closure& c, const Goal& goal, std::uint64_t work, Advice* advice) {
  const Attempt attempt(ws_, goal);
  Advice none;
  levels_.clear();
  branches_.clear();
  if (!assume(c, goal)) return {Outcome::Form::nothing};
  end_ = ws_.work + work;
  return descend(c, goal, advice != nullptr ? *advice : none);
}

Outcome ModelSearch::descend(Closure& c, const Goal& goal, Advice& advice) {
  Branches of_closure = branches(c, advice.like);
  do {
    const Split split = next_split(c, goal, advice);
    if (!split)
      return {c.checked.is_unverified != 0 ? Outcome::Form::doubtful_model : Outcome::Form::model,
              goal.needs_model ? ClosurePtr::make(c, Account{}) : ClosurePtr{}};
    if (split.is_conflict()) {
      jump_back();
      continue;
    }
    if (ws_.work > end_ || advice.splits_left == 0 || is_stopped()) return {};
    --advice.splits_left;
    push_level(of_closure, split);
  } while (take_next_branch(of_closure, advice));
  return {Outcome::Form::nothing};
}

Split ModelSearch::split_of_references(Closure& c, const Goal& goal, const Advice& advice) {
  Splits of_closure(ws_, c, end_);
  if (goal.beyond != Goal::Beyond::nothing) {
    if (const Split split = of_closure.of_definition(goal.term)) return split;
    if (const Split split = goal.beyond == Goal::Beyond::k
                                ? overflow_.of_depth(c)
                                : overflow_.of_scope(c, goal.scope, goal.term))
      return split;
  }
  for (std::size_t i = advice.hard.size(); i-- > 0;) {
    const Split& old = advice.hard[i];
    if (const Split split = old.kind == Split::Kind::alias ? of_closure.of_depth(old.cause)
                                                           : of_closure.of_definition(old.cause))
      return split;
  }
  return of_closure.followed();
}

/// The newest test is the goal or is close to it, so its splits are the most likely to end the search. The bounds on references that
/// the path has not followed come last, since most of those can be null.
Split ModelSearch::next_split(Closure& c, const Goal& goal, const Advice& advice) {
  if (!levels_.empty() && refutes_index(c, levels_.back().split)) return {Split::Kind::conflict};
  const Split split = split_of_references(c, goal, advice);
  if (split.kind == Split::Kind::out_of_work) return split;
  if (split.is_conflict() || !numbers_->holds(c)) return {Split::Kind::conflict};
  if (const Split of_number = numbers_->images.newest_split(c)) return of_number;
  if (split) return split;
  if (!goal.needs_model && has_spare_aliases(ws_, c)) return {};
  const TermId newest = ws_.view.term_count() - 1;
  const bool is_exempt = goal.beyond != Goal::Beyond::nothing && goal.term == newest;
  return Splits(ws_, c).remaining(is_exempt ? newest : newest + 1);
}

/// Most values of an index fail on the numbers, and each would first decide all its selects.
bool ModelSearch::refutes_index(Closure& c, const Split& taken) {
  return taken.kind == Split::Kind::select && ws_.indices.fixer_of(c, taken.term) == taken.term &&
         !numbers_->holds(c);
}

void ModelSearch::push_level(const Branches& of_closure, const Split& split) {
  count(split);
  Level& top = levels_.emplace_back(
      Level{split, ws_.checkpoint(), branches_.size(), of_closure.first(split)});
  if (top.ahead) return branches_.push_back(*top.ahead);
  top.why = of_closure.list(split, branches_);
}

/// Returns false if no level has a branch left.
bool ModelSearch::take_next_branch(Branches& of_closure, Advice& advice) {
  while (!levels_.empty()) {
    Level& top = levels_.back();
    if (branches_.size() == top.first_branch && top.ahead) {
      top.why |= of_closure.list(top.split, branches_);
      const auto own = branches_.begin() + static_cast<std::ptrdiff_t>(top.first_branch);
      branches_.erase(std::remove(own, branches_.end(), *top.ahead), branches_.end());
      top.ahead.reset();
    }
    if (branches_.size() == top.first_branch) {
      // The split fails for the reasons of its branches, less its own level. Deep levels share a bit, which has to stay.
      ws_.conflict = levels_.size() > 64 ? top.why : top.why & ~level();
      note_hard(advice, top.split);
      pop_level();
    } else {
      const Branch branch = branches_.back();
      branches_.pop_back();
      if (of_closure.take(top.split, branch, level())) return true;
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
  branches_.resize(levels_.back().first_branch);
  levels_.pop_back();
}

}  // namespace heapsum::solver::aliases
