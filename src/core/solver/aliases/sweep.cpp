// SPDX-License-Identifier: Apache-2.0
#include "aliases/sweep.hpp"

#include <algorithm>

#include "aliases/spare_aliases.hpp"

namespace heapsum::solver::aliases {
namespace {

constexpr std::uint64_t kFirstBytes = std::uint64_t{24} << 20U, kMostBytes = 16 * kFirstBytes;
constexpr std::size_t kFewBranches = 16;

}  // namespace

Sweep::Sweep(Workspace& ws, ModelSearch& search, const Stats& asked, const Limits& limits)
    : ws_(ws), search_(search), asked_(asked), most_bytes_(kMostBytes) {
  if (const MemoryLimit* memory = limits.budget.memory; memory != nullptr && memory->bytes() != 0)
    most_bytes_ = std::clamp(memory->bytes() / 4, kFirstBytes, kMostBytes);
}

/// Cases can be exponentially many. They get more memory only as fast as the lack of it wastes time.
bool Sweep::has_room() const {
  return *ws_.bytes_of_cases < std::min(kFirstBytes + repeated_, most_bytes_);
}

/// Returns that of all queries so far, in the units of the workspace.
std::uint64_t Sweep::work_on_sums() const {
  constexpr std::uint64_t kOfQuery = 200, kOfSolver = 2000;
  const PartStats& by = asked_.of_parts;
  return kWorkOfUnit * (kOfQuery * asked_.parts + kOfSolver * (by.integers + by.ranges + by.z3));
}

/// `survey` and `refine` check the numbers of cases that no query may ever need. Under aliases, one query on sums costs as much as
/// hundreds of cases, and the workspace does not count it. So those two get only a small share of all work for such queries.
bool Sweep::may_look_ahead(std::uint64_t sums_before) const {
  constexpr std::uint64_t kFirstWork = 4000 * kWorkOfUnit, kShare = 8;
  return sums_ahead_ + work_on_sums() - sums_before <= kFirstWork + ws_.work / kShare;
}

Outcome Sweep::run(CaseList& cases, const Goal& goal, std::uint64_t work,
                   std::vector<Case>& passed) {
  const std::uint64_t before = ws_.work;
  Outcome found{Outcome::Form::nothing};
  while (!cases.empty() && found.form == Outcome::Form::nothing)
    found = ws_.work > before + work || search_.is_stopped() ? Outcome{}
                                                             : visit(cases, goal, work, passed);
  swept_ += ws_.work - before;
  return found;
}

/// Takes one step on the first case. `nothing` means that the sweep goes on.
Outcome Sweep::visit(CaseList& cases, const Goal& goal, std::uint64_t work,
                     std::vector<Case>& passed) {
  Case c = cases.pop();
  if (c.rest && has_room()) {
    take_branches(c.closure, *c.rest, cases);
    return {Outcome::Form::nothing};
  }
  // Without room, the rest of a split is searched as its parent, which must stay as it was.
  const ClosurePtr parent = c.rest ? c.closure : ClosurePtr{};
  if (follows_from_afar(c, cases) || !is_alive(c.closure)) return {Outcome::Form::nothing};
  Outcome found{Outcome::Form::nothing};
  if (!search_.refutes(*c.closure, goal)) {
    if (!parent && split(c.closure, cases)) return found;
    found = search_whole(c, goal, work);
    // A case without any input would cost each later query a search.
    if (found.form == Outcome::Form::nothing && goal.beyond == Goal::Beyond::nothing &&
        search_whole(c, {.needs_model = false}, work).form == Outcome::Form::nothing)
      return found;
  }
  if (parent) c.closure = parent;
  found.form == Outcome::Form::nothing ? passed.push_back(std::move(c)) : cases.push(std::move(c));
  return found;
}

bool Sweep::survey(CaseList& cases, TermId t, std::uint64_t work, std::vector<Case>& seen) {
  const std::uint64_t end = ws_.work + work, sums = work_on_sums();
  while (!cases.empty() && ws_.work <= end && has_room() && may_look_ahead(sums)) {
    Case c = cases.pop();
    if (c.rest) {
      take_branches(c.closure, *c.rest, cases);
    } else if (!follows_from_afar(c, cases) && is_alive(c.closure) &&
               (ws_.kinds[c.kinds(t)].size() == 1 || !split(c.closure, cases))) {
      seen.push_back(std::move(c));
    }
  }
  sums_ahead_ += work_on_sums() - sums;
  return cases.empty();
}

bool Sweep::forces_no_older_alias(const Case& c, TermId t) {
  Closure& closure = *c.closure;
  const TermId x = closure.find(t);
  const Workspace::Checkpoint before = ws_.checkpoint();
  const bool is_plain = !lasting_split(closure) && closure.checked.is_unverified == 0 &&
                        closure.is_representative(x) && has_no_forced_alias(ws_, closure, x);
  ws_.undo(before);
  return is_plain;
}

Outcome Sweep::search_whole(Case& c, const Goal& goal, std::uint64_t work) {
  const bool lacks_room = !has_room();
  const std::uint64_t before = ws_.work;
  Outcome found = search_.run(*c.closure, goal, work);
  if (lacks_room && std::exchange(c.was_searched, true)) repeated_ += ws_.work - before;
  return found;
}

void Sweep::refine(CaseList& cases, std::uint64_t least_work) {
  if (refined_ + least_work >= swept_) return;
  const std::uint64_t before = ws_.work, sums = work_on_sums();
  std::vector<Case> done;
  while (!cases.empty() && ws_.work - before < swept_ - refined_ && may_look_ahead(sums) &&
         !search_.is_stopped()) {
    Case c = cases.pop();
    if (c.rest || (!follows_from_afar(c, cases) && is_alive(c.closure) && !split(c.closure, cases)))
      done.push_back(std::move(c));
  }
  cases.push_all(done);
  refined_ += ws_.work - before;
  sums_ahead_ += work_on_sums() - sums;
}

/// On a long path, a case takes in one term at a time, and is split before it takes in the next. An alias that the next test refutes
/// then costs a few merges, where congruence would run through the rest of the path. Returns false if the case may take in all.
bool Sweep::follows_from_afar(Case& c, CaseList& cases) {
  constexpr TermId kShortPath = 64, kNear = 2;
  const TermId terms = ws_.view.term_count();
  if (terms <= kShortPath || terms <= c.closure->size() + kNear || !has_room()) return false;
  if (c.closure->size() > 0 && split(c.closure, cases)) return true;
  if (own(c.closure).catch_up(ws_.indices.end_of_access(c.closure->size())))
    cases.push(std::move(c));
  return true;
}

bool Sweep::is_alive(ClosurePtr& c) {
  ws_.work += 10;
  return bring_up(c) && search_.numbers().holds(c);
}

/// Returns the oldest split, which is the one that lazy initialization would have made. The bounds on a reference that the path has
/// not followed are left to the search: most such references can be null.
Split Sweep::lasting_split(Closure& c) {
  Splits splits(ws_, c);
  const Split split = splits.followed();
  if (split.is_conflict() || !search_.numbers().holds(c)) return {Split::Kind::conflict};
  if (const Split of_number = search_.numbers().images.oldest_split(c);
      of_number && (!split || of_number.term < split.cause))
    return of_number;
  return split ? split : splits.of_scopes(ws_.view.terms[c.size() - 1].place.base + 1);
}

/// Returns false if the case stays whole. Else its parts are on the list.
bool Sweep::split(ClosurePtr& c, CaseList& cases) {
  if (!has_room()) return false;
  for (Split split = lasting_split(own(c)); split; split = lasting_split(*c)) {
    if (split.is_conflict()) return true;
    search_.count(split);
    if (ws_.view.writes.size() > 4 * kFewBranches) return take_branches(c, {split}, cases), true;
    listed_.clear();
    search_.branches(*c).list(split, listed_);
    // A split with one branch is not a choice, so the case takes it without a copy.
    if (listed_.size() != 1) return take_listed(c, split, cases), true;
    if (!search_.branches(*c).take(split, listed_[0], 0)) return true;
  }
  return false;
}

void Sweep::take_listed(const ClosurePtr& parent, const Split& split, CaseList& cases) {
  if (listed_.size() > kFewBranches)
    return take_branches(parent,
                         {.split = split,
                          .listed = Counted<std::vector<Branch>>::make(listed_),
                          .left = listed_.size()},
                         cases);
  for (const Branch branch : listed_)
    if (ClosurePtr next = child(*parent, split, branch)) cases.push({std::move(next)});
}

/// Of many branches only the next one with an input becomes a case. A satisfiable query mostly needs no other.
void Sweep::take_branches(const ClosurePtr& parent, Case::Rest rest, CaseList& cases) {
  const auto push_with_rest = [&](ClosurePtr next) {
    cases.push({parent, Counted<Case::Rest>::make(rest)});
    if (next) cases.push({std::move(next)});
  };
  const Branches of_parent = search_.branches(*parent);
  if (!rest.listed && !rest.has_taken_first && ws_.view.writes.size() > 4 * kFewBranches) {
    if (const std::optional<Branch> first = of_parent.first(rest.split)) {
      rest.has_taken_first = true;
      return push_with_rest(child(*parent, rest.split, *first));
    }
  }
  if (!rest.listed) {
    rest.listed = Counted<std::vector<Branch>>::make();
    of_parent.list(rest.split, *rest.listed);
    rest.left = rest.listed->size() - (rest.has_taken_first ? 1 : 0);
  }
  while (rest.left > kFewBranches)
    if (ClosurePtr next = child(*parent, rest.split, (*rest.listed)[--rest.left]))
      return push_with_rest(std::move(next));
  for (const Branch branch : std::span(*rest.listed).first(rest.left))
    if (ClosurePtr next = child(*parent, rest.split, branch)) cases.push({std::move(next)});
}

/// Returns null if the branch has no input.
ClosurePtr Sweep::child(Closure& parent, const Split& split, Branch branch) {
  const Workspace::Checkpoint before = ws_.checkpoint();
  const bool holds =
      search_.branches(parent).take(split, branch, 0) && !search_.refutes_index(parent, split) &&
      !Splits(ws_, parent).followed().is_conflict() && search_.numbers().holds(parent);
  ClosurePtr made = holds ? ClosurePtr::make(parent) : ClosurePtr{};
  ws_.undo(before);
  return made;
}

}  // namespace heapsum::solver::aliases
