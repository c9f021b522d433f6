// SPDX-License-Identifier: Apache-2.0
// The layer for a goal that compares two integer symbols. The order closure follows the path, so a query costs one edge. If no
// cycle refutes the goal, and the symbols related to it occur in no other kind of conjunct, their ranks mend the path's model.
#include <memory>

#include "along/followed_path.hpp"
#include "layers.hpp"
#include "orders/order_closure.hpp"

namespace heapsum::solver {
namespace {

class OrderLayer : public Layer {
 public:
  OrderLayer(const guard::Terms& terms, Supports& supports)
      : terms_(terms), orders_(terms), path_(terms, supports, orders_) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    const guard::FormulaNode n = terms_.node(q.goal);
    if (!compares_symbols(n) || !q.path->model()) return std::nullopt;
    const guard::Model& known = *q.path->model();
    const std::int64_t left = value_of(known, unknown_of(n.left)),
                       right = value_of(known, unknown_of(n.right));
    if ((n.kind == guard::FormulaKind::less ? left < right : left == right) != q.goal.negated())
      return sat_verdict(q.path->model());
    path_.follow(
        q, [&](guard::Formula f) { return orders_.add(f) && compares_symbols(terms_.node(f)); });
    const OrderClosure::Mark before = orders_.mark();
    const std::optional<OrderClosure::Sides> sides = orders_.add(q.goal);
    std::optional<guard::Verdict> verdict = sides ? decided(sides->left, known) : std::nullopt;
    orders_.undo(before);
    return verdict;
  }

 private:
  using Node = OrderClosure::Node;
  using Set = OrderClosure::Set;

  [[nodiscard]] bool is_symbol(guard::NumberTerm t) const {
    return !t.is_literal() && !t.is_float() && terms_.node(t).kind == guard::NumberKind::symbol;
  }
  [[nodiscard]] bool compares_symbols(const guard::FormulaNode& n) const {
    return guard::compares(n.kind) && is_symbol(n.left) && is_symbol(n.right);
  }
  [[nodiscard]] Unknown unknown_of(guard::NumberTerm symbol) const {
    return {guard::NumberSymbol(std::size_t{terms_.node(symbol).symbol}), terms_.node(symbol).type};
  }

  /// Returns a number below 128, which every integer type has, and which grows with the rank.
  [[nodiscard]] std::int64_t small_rank(Node n, Set among) const {
    std::int64_t below = 0;
    for (; among != 0; among &= among - 1)
      below += orders_.rank(OrderClosure::first(among)) < orders_.rank(n) ? 1 : 0;
    return 2 * below;
  }

  [[nodiscard]] std::optional<guard::Verdict> decided(Node goal, const guard::Model& known) const {
    constexpr std::int64_t kStepOfRank =
        16;  // so that other layers can move a symbol between two ranks
    if (orders_.refuting_cycle(goal) != 0) return unsat_verdict();
    const Set related = orders_.related(goal);
    bool has_narrow_type = false;
    for (Set rest = related; rest != 0; rest &= rest - 1) {
      const guard::NumberTerm t = orders_.term(OrderClosure::first(rest));
      if (!is_symbol(t) || path_.is_pinned(terms_.node(t).symbol)) return std::nullopt;
      has_narrow_type |= terms_.node(t).type != t.width();
    }
    auto model = std::make_shared<guard::Model>(known);
    for (Set rest = related; rest != 0; rest &= rest - 1) {
      const Node n = OrderClosure::first(rest);
      set_value(*model, unknown_of(orders_.term(n)),
                has_narrow_type ? small_rank(n, related) : kStepOfRank * orders_.rank(n));
    }
    return sat_verdict(std::move(model));
  }

  const guard::Terms& terms_;
  OrderClosure orders_;
  FollowedPath<OrderClosure> path_;
};

}  // namespace

LayerPtr order_layer(const guard::Terms& terms, Supports& supports) {
  return std::make_unique<OrderLayer>(terms, supports);
}

}  // namespace heapsum::solver
