// SPDX-License-Identifier: Apache-2.0
// Substitution that folds constants, and tells its user of each read. It instantiates a lemma for a call.
#pragma once

#include <functional>

#include "logic/logic.hpp"

namespace heapsum::unfold {

/// Returns the content of a field. The holder is not an `if`.
using Reader = std::function<Expr(const Field&, const Expr& holder)>;

/// Reads the field of each leaf of the holder.
Expr read_through(const Logic& logic, const Reader& read, const Field& f, const Expr& holder);

class Rewriter {
 public:
  /// Without a reader, fields are those of the input.
  explicit Rewriter(Logic& logic, Reader read = {});

  /// Requires: no term that contains `from` has been rewritten yet.
  void put(const Expr& from, const Expr& to) { images_.insert_or_assign(from, to); }
  void put(const Exprs& from, const Exprs& to);
  Expr operator()(const Expr& e);
  Exprs operator()(const Exprs& all);

 private:
  Expr rebuilt(const Expr& e, const Exprs& operands);

  Logic& logic_;
  Reader read_;
  ExprMap<Expr> images_;
};

}  // namespace heapsum::unfold
