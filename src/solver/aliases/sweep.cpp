// SPDX-License-Identifier: Apache-2.0
#include "aliases/sweep.hpp"

namespace heapsum::solver::aliases {

Outcome Sweep::run(CaseList& cases, const Goal& goal, std::uint64_t work,
                   std::vector<ClosurePtr>& passed) {
  const std::uint64_t before = ws_.work;
  Outcome found{Outcome::Form::nothing};
  while (!cases.empty() && found.form == Outcome::Form::nothing)
    found = ws_.work > before + work || search_.is_stopped() ? Outcome{}
                                                             : visit(cases, goal, work, passed);
  swept_ += ws_.work - before;
  return found;
}

Outcome Sweep::visit(CaseList& cases, const Goal& goal, std::uint64_t work,
                     std::vector<ClosurePtr>& passed) {
  ClosurePtr c = cases.pop();
  if (!is_alive(c)) return {Outcome::Form::nothing};
  if (!search_.refutes(*c, goal)) {
    if (split(c, cases)) return {Outcome::Form::nothing};
    if (Outcome found = search_.run(*c, goal, work); found.form != Outcome::Form::nothing) {
      cases.push(std::move(c));
      return found;
    }
    if (goal.beyond == Goal::Beyond::nothing &&
        search_.run(*c, {}, work).form == Outcome::Form::nothing)
      return {Outcome::Form::nothing};
  }
  passed.push_back(std::move(c));
  return {Outcome::Form::nothing};
}

void Sweep::refine(CaseList& cases, std::uint64_t least_work) {
  if (refined_ + least_work >= swept_) return;
  const std::uint64_t before = ws_.work;
  std::vector<ClosurePtr> done;
  while (!cases.empty() && ws_.work - before < swept_ - refined_ && !search_.is_stopped())
    if (ClosurePtr c = cases.pop(); is_alive(c) && !split(c, cases)) done.push_back(std::move(c));
  cases.push_all(done);
  refined_ += ws_.work - before;
}

bool Sweep::is_alive(ClosurePtr& c) {
  ws_.work += 10;
  return bring_up(c) && (c->checked == ws_.view.tests.size() || search_.numbers().holds(own(c)));
}

/// The bounds on a reference that the path has not followed are left to the search: most such references can be null.
Debt Sweep::lasting_debt(Closure& c) {
  Debts debts(ws_, c);
  const Debt debt = debts.followed();
  if (debt.is_conflict() || !search_.numbers().holds(c)) return {Debt::Form::conflict};
  if (const Debt& of_number = search_.numbers().oldest_debt;
      of_number && (!debt || of_number.term < debt.cause))
    return of_number;
  return debt ? debt : debts.of_scopes(ws_.view.terms.back().place.base + 1);
}

/// Returns false if the case stays whole. Else its parts are on the list.
bool Sweep::split(ClosurePtr& c, CaseList& cases) {
  constexpr std::size_t kMostBytes = std::size_t{24} << 20U;
  if (*ws_.closures * c->bytes() > kMostBytes) return false;
  const Debt debt = lasting_debt(own(c));
  if (!debt || debt.is_conflict()) return debt.is_conflict();
  Ways ways = search_.ways(*c);
  ways_.clear();
  ways.list(debt, nullptr, ways_);
  for (const Way way : ways_) {
    const Workspace::Checkpoint before = ws_.checkpoint();
    if (ways.take(debt, way, 0) && !Debts(ws_, *c).followed().is_conflict() &&
        search_.numbers().holds(*c))
      cases.push(ClosurePtr::make(*c));
    ws_.undo(before);
  }
  return true;
}

}  // namespace heapsum::solver::aliases
