// SPDX-License-Identifier: Apache-2.0
// Parts are small: classes are joined round by round, and a core is found by leaving formulas out.
#include "parts/congruence.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace heapsum::solver {
namespace {

using guard::Formula;
using guard::NumberTerm;

constexpr std::size_t kMostOperations = 256, kMostEquations = 256;  // the others are not looked at

class Congruence {
 public:
  /// Of equations of integers, and their negations.
  Congruence(guard::Terms& terms, std::span<const Formula> equations)
      : terms_(terms), equations_(equations) {
    for (const Formula f : equations) {
      const guard::FormulaNode n = terms.node(f);
      add_operations({n.left, n.right});
      if (!f.negated()) join(n.left, n.right);
    }
    while (join_congruent()) {
    }
  }

  [[nodiscard]] bool is_contradictory() const {
    return has_joined_literals_ || std::ranges::any_of(equations_, [&](Formula f) {
             return f.negated() && root(terms_.node(f).left) == root(terms_.node(f).right);
           });
  }

 private:
  void add_operations(std::vector<NumberTerm> open) {
    while (!open.empty() && operations_.size() < kMostOperations) {
      const NumberTerm t = open.back();
      open.pop_back();
      if (t.is_literal() || guard::operation(terms_.node(t).kind).form != guard::NumberForm::binary)
        continue;
      if (operations_.insert(t).second)
        open.insert(open.end(), {terms_.node(t).left, terms_.node(t).right});
    }
  }

  /// The least of its class: a literal, if it has one.
  [[nodiscard]] NumberTerm root(NumberTerm t) const {
    for (auto up = parents_.find(t); up != parents_.end(); up = parents_.find(t)) t = up->second;
    return t;
  }

  /// False: they were of one class.
  bool join(NumberTerm a, NumberTerm b) {
    const auto [less, more] = std::minmax({root(a), root(b)});
    if (less == more) return false;
    has_joined_literals_ |= more.is_literal();
    parents_.emplace(more, less);
    return true;
  }

  bool join_congruent() {
    std::map<std::tuple<guard::NumberKind, NumberTerm, NumberTerm>, NumberTerm> results;
    bool has_joined = false;
    for (const NumberTerm t : operations_) {
      const guard::NumberNode n = terms_.node(t);
      NumberTerm a = root(n.left), b = root(n.right);
      if (guard::operation(n.kind).commutes && b < a) std::swap(a, b);
      has_joined |= join(t, a.is_literal() && b.is_literal()
                                ? terms_.apply(n.kind, a, b)
                                : results.try_emplace({n.kind, a, b}, t).first->second);
    }
    return has_joined && !has_joined_literals_;
  }

  guard::Terms& terms_;
  std::span<const Formula> equations_;
  std::set<NumberTerm> operations_{};  // on two operands
  std::map<NumberTerm, NumberTerm> parents_{};
  bool has_joined_literals_ = false;
};

}  // namespace

std::vector<Formula> core_by_congruence(guard::Terms& terms, std::span<const Formula> formulas) {
  std::vector<Formula> core;
  std::ranges::copy_if(formulas, std::back_inserter(core), [&](Formula f) {
    const guard::FormulaNode n = terms.node(f);
    return n.kind == guard::FormulaKind::equal && !n.left.is_float() &&
           core.size() < kMostEquations;
  });
  if (!Congruence(terms, core).is_contradictory()) return {};
  for (std::size_t i = core.size(); i-- > 0;) {
    std::swap(core[i], core.back());
    if (Congruence(terms, std::span(core).first(core.size() - 1)).is_contradictory())
      core.pop_back();
  }
  return core;
}

}  // namespace heapsum::solver
