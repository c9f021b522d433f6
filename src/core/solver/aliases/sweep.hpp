// SPDX-License-Identifier: Apache-2.0
// The cases of a path: closures that together cover its inputs. Forks share the list. A case catches up and is split only when a
// query gets to it. Splits do not assume the goal, so they serve all later queries on the path, as learnt lemmas would.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/solver/chain.hpp>

#include "aliases/model_search.hpp"

namespace heapsum::solver::aliases {

struct Case {
  /// A split with many branches, of which the first ones have become cases.
  struct Rest {
    Split split;
    bool has_taken_first = false;           // before they were listed
    Counted<std::vector<Branch>> listed{};  // the next one last
    std::size_t left = 0;                   // of those
  };
  ClosurePtr closure;
  Counted<Rest> rest{};       // if it is not null, the case stands only for the other branches
  bool was_searched = false;  // as a whole, for lack of memory

  [[nodiscard]] KindSet kinds(TermId t) const { return (*closure)[closure->find(t)].kinds; }
};

class CaseList {
 public:
  [[nodiscard]] bool empty() const { return !first_; }
  [[nodiscard]] const Case& front() const { return first_->item; }
  void push(Case c) { first_ = Counted<Link>::make(std::move(c), std::move(first_)); }
  /// Takes all of them, and keeps their order.
  void push_all(std::vector<Case>& cases) {
    for (; !cases.empty(); cases.pop_back()) push(std::move(cases.back()));
  }
  Case pop() {
    Case c = first_->item;
    first_ = first_->next;
    return c;
  }

 private:
  struct Link {
    Case item;
    Counted<Link> next;

    Link(Case c, Counted<Link> n) : item(std::move(c)), next(std::move(n)) {}
    Link(const Link&) = delete;
    Link& operator=(const Link&) = delete;
    ~Link() {
      while (next && !next.is_shared()) next = std::move(next->next);
    }
  };
  Counted<Link> first_;
};

class Sweep {
 public:
  /// `asked` counts the queries of the search's number check.
  Sweep(Workspace& ws, ModelSearch& search, const Stats& asked, const Limits& limits);

  /// Looks for a case that admits the goal. Those that do not go from the list to `passed`, unless they have no input.
  Outcome run(CaseList& cases, const Goal& goal, std::uint64_t work, std::vector<Case>& passed);
  /// Moves the cases to `seen`, each split until it has one kind for t or needs no lasting split. It drops those that are seen
  /// to have no input. Returns false if some are left, for lack of work or memory.
  bool survey(CaseList& cases, TermId t, std::uint64_t work, std::vector<Case>& seen);
  /// True if it is plain that the case has inputs, and that no term before the class of t equals t on all of them.
  bool forces_no_older_alias(const Case& c, TermId t);
  /// Splits before a fork what each side would split for itself. In all, it works at most as much as the sweeps have.
  void refine(CaseList& cases, std::uint64_t least_work);

 private:
  Outcome visit(CaseList& cases, const Goal& goal, std::uint64_t work, std::vector<Case>& passed);
  Outcome search_whole(Case& c, const Goal& goal, std::uint64_t work);
  bool follows_from_afar(Case& c, CaseList& cases);
  bool is_alive(ClosurePtr& c);
  bool split(ClosurePtr& c, CaseList& cases);
  void take_listed(const ClosurePtr& parent, const Split& split, CaseList& cases);
  void take_branches(const ClosurePtr& parent, Case::Rest rest, CaseList& cases);
  ClosurePtr child(Closure& parent, const Split& split, Branch branch);
  Split lasting_split(Closure& c);
  [[nodiscard]] bool has_room() const;
  [[nodiscard]] std::uint64_t work_on_sums() const;
  [[nodiscard]] bool may_look_ahead(std::uint64_t sums_before) const;

  Workspace& ws_;
  ModelSearch& search_;
  const Stats& asked_;
  std::vector<Branch> listed_;  // of the split at hand
  std::uint64_t swept_ = 0, refined_ = 0;
  std::uint64_t sums_ahead_ = 0;  // the work on sums of `survey` and `refine`
  std::uint64_t repeated_ = 0;    // the work of searching whole cases again
  // NOLINTNEXTLINE(modernize-use-default-member-init): the default is private to sweep.cpp
  std::uint64_t most_bytes_;
};

}  // namespace heapsum::solver::aliases
