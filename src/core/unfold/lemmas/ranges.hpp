// SPDX-License-Identifier: Apache-2.0
// Rule unfold/prune: what a waiting call can return, and which numbers its root can have.
//
// The calls of a recursion fall into cases by their flags and by whether their result is good (`is_valid`). For each case and
// each number of levels, the solver proves the least and the greatest value of some quantities. The proof is an induction: it
// looks at one level with arbitrary aliases, whose own calls have the ranges of one level less.
#pragma once

#include <memory>

#include "invariant/level.hpp"
#include "logic/facts.hpp"

namespace heapsum::unfold {

class Ranges {
 public:
  /// Holds no term, so that another context can take it over.
  struct Table;

  /// Derives the table unless it is given. A query without an answer only widens a range.
  Ranges(Logic& logic, const Limits& limits, Costs& costs, std::shared_ptr<const Table> known);

  /// Holds of each call on the input whose root is not null, and that ends normally within so many levels.
  Expr of(const Level::Call& call, std::uint32_t levels, const Reader& read);
  /// False if the operation overflows in no call of the recursion on the input. Z3 is several times faster without that case.
  [[nodiscard]] bool may_wrap(RecursionId recursion, syntax::ExprId operation) const;
  [[nodiscard]] const std::shared_ptr<const Table>& table() const { return table_; }

  /// The cases and quantities of a recursion, over the arguments of its level and over results of their own.
  struct Measures {
    Level level;
    Exprs results, cases, quantities;
  };

 private:
  Logic& logic_;
  std::vector<Measures> measures_;  // by recursion
  std::shared_ptr<const Table> table_;
  std::map<std::pair<RecursionId, std::size_t>, Expr> lemmas_;  // by row of the table
};

}  // namespace heapsum::unfold
