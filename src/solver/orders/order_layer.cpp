// SPDX-License-Identifier: Apache-2.0
// The layer for a goal that compares two integer symbols. The order closure follows the path, so a query costs one edge. If no
// cycle refutes the goal, and the symbols related to it occur in no other kind of conjunct, their ranks mend the path's model.
#include <memory>
#include <vector>

#include "layers.hpp"
#include "orders/order_closure.hpp"
#include "support.hpp"

namespace heapsum::solver {
namespace {

class OrderLayer : public Layer {
 public:
  OrderLayer(const guard::Terms& terms, Supports& supports)
      : terms_(terms), supports_(supports), orders_(terms) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    const guard::FormulaNode n = terms_.node(q.goal);
    if (!compares_symbols(n) || !q.path->model()) return std::nullopt;
    const guard::Model& known = *q.path->model();
    const std::int64_t left = value_of(known, unknown_of(n.left)),
                       right = value_of(known, unknown_of(n.right));
    if ((n.kind == guard::FormulaKind::less ? left < right : left == right) != q.goal.negated())
      return sat_verdict(q.path->model());
    follow(q);
    const OrderClosure::Mark before = orders_.mark();
    const std::optional<OrderClosure::Sides> sides = orders_.add(q.goal);
    std::optional<guard::Verdict> verdict = sides ? decided(sides->left, known) : std::nullopt;
    orders_.undo(before);
    return verdict;
  }

 private:
  using Node = OrderClosure::Node;
  struct Level {
    OrderClosure::Mark before;
    Supports::SetId pinned;  // the unknowns of a conjunct that the closure does not decide
  };

  /// The ranks need the whole width of a symbol.
  [[nodiscard]] bool is_wide_symbol(guard::NumberTerm t) const {
    return !t.is_literal() && !t.is_float() && terms_.node(t).kind == guard::NumberKind::symbol &&
           terms_.node(t).type == t.width();
  }
  [[nodiscard]] bool compares_symbols(const guard::FormulaNode& n) const {
    return guard::compares(n.kind) && is_wide_symbol(n.left) && is_wide_symbol(n.right);
  }
  [[nodiscard]] Unknown unknown_of(guard::NumberTerm symbol) const {
    return {guard::NumberSymbol(std::size_t{terms_.node(symbol).symbol}), symbol.width()};
  }

  void follow(const Question& q) {
    const std::size_t shared = q.path->shared_with(path_);
    if (shared < levels_.size()) orders_.undo(levels_[shared].before);
    for (; levels_.size() > shared; levels_.pop_back()) pin(levels_.back().pinned, -1);
    for (const guard::Formula f : q.conjuncts.subspan(shared)) {
      Level& level = levels_.emplace_back(Level{orders_.mark(), Supports::kEmpty});
      if (!terms_.has_numbers(f) || (orders_.add(f) && compares_symbols(terms_.node(f)))) continue;
      level.pinned = supports_.of(f);
      pin(level.pinned, 1);
    }
    path_ = *q.path;
  }

  void pin(Supports::SetId unknowns, int times) {
    if (unknowns == Supports::kEverything) {
      all_pinned_ += times;
      return;
    }
    for (const Unknown u : supports_.members(unknowns)) {
      if (!u.is_number()) continue;
      if (pinned_.size() <= u.index()) pinned_.resize(u.index() + std::size_t{1});
      pinned_[u.index()] += times;
    }
  }

  [[nodiscard]] bool is_free(Node n) const {
    if (all_pinned_ > 0 || !is_wide_symbol(orders_.term(n))) return false;
    const std::uint32_t symbol = terms_.node(orders_.term(n)).symbol;
    return symbol >= pinned_.size() || pinned_[symbol] == 0;
  }

  [[nodiscard]] std::optional<guard::Verdict> decided(Node goal, const guard::Model& known) const {
    constexpr std::int64_t kStepOfRank =
        16;  // so that other layers can move a symbol between two ranks
    if (orders_.refuting_cycle(goal) != 0) return unsat_verdict();
    const OrderClosure::Set related = orders_.related(goal);
    for (OrderClosure::Set rest = related; rest != 0; rest &= rest - 1)
      if (!is_free(OrderClosure::first(rest))) return std::nullopt;
    auto model = std::make_shared<guard::Model>(known);
    for (OrderClosure::Set rest = related; rest != 0; rest &= rest - 1) {
      const Node n = OrderClosure::first(rest);
      set_value(*model, unknown_of(orders_.term(n)), kStepOfRank * orders_.rank(n));
    }
    return sat_verdict(std::move(model));
  }

  const guard::Terms& terms_;
  Supports& supports_;
  OrderClosure orders_;
  guard::Path path_;
  std::vector<Level> levels_;  // by conjunct of that path
  std::vector<int> pinned_;    // by symbol: how many conjuncts pin it
  int all_pinned_ = 0;
};

}  // namespace

LayerPtr order_layer(const guard::Terms& terms, Supports& supports) {
  return std::make_unique<OrderLayer>(terms, supports);
}

}  // namespace heapsum::solver
