// SPDX-License-Identifier: Apache-2.0
// The cases of a path: closures that exclude each other and cover its inputs. Forks share the list. A case catches up and is split
// only when a query gets to it. Splits do not assume the goal, so they serve all later queries on the path.
#pragma once

#include <cstdint>
#include <vector>

#include "aliases/model_search.hpp"

namespace heapsum::solver::aliases {

class CaseList {
 public:
  [[nodiscard]] bool empty() const { return !first_; }
  void push(ClosurePtr c) { first_ = Counted<Link>::make(std::move(c), std::move(first_)); }
  /// Takes all of them, and keeps their order.
  void push_all(std::vector<ClosurePtr>& cases) {
    for (; !cases.empty(); cases.pop_back()) push(std::move(cases.back()));
  }
  ClosurePtr pop() {
    ClosurePtr c = first_->closure;
    first_ = first_->next;
    return c;
  }

 private:
  struct Link {
    ClosurePtr closure;
    Counted<Link> next;

    Link(ClosurePtr c, Counted<Link> n) : closure(std::move(c)), next(std::move(n)) {}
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
  Sweep(Workspace& ws, ModelSearch& search) : ws_(ws), search_(search) {}

  /// Looks for a case that admits the goal. Those that do not go from the list to `passed`, unless they have no input.
  Outcome run(CaseList& cases, const Goal& goal, std::uint64_t work,
              std::vector<ClosurePtr>& passed);
  /// Splits before a fork what each side would split for itself. In all, it works at most as much as the sweeps have.
  void refine(CaseList& cases, std::uint64_t least_work);

 private:
  Outcome visit(CaseList& cases, const Goal& goal, std::uint64_t work,
                std::vector<ClosurePtr>& passed);
  bool is_alive(ClosurePtr& c);
  bool split(ClosurePtr& c, CaseList& cases);
  Debt lasting_debt(Closure& c);

  Workspace& ws_;
  ModelSearch& search_;
  std::uint64_t swept_ = 0, refined_ = 0;
  std::vector<Way> ways_;
};

}  // namespace heapsum::solver::aliases
