// SPDX-License-Identifier: Apache-2.0
// The layer for counters, such as sizes, degrees and indices. The offset classes follow the path, so that
// `size = 3, i < size / 2, i - 1 != 0` needs no search. A goal is refuted if it leaves a class no value. It gets a model if moving
// one class that is not pinned satisfies it.
#include <memory>

#include "along/followed_path.hpp"
#include "layers.hpp"
#include "offsets/offset_classes.hpp"

namespace heapsum::solver {
namespace {

class OffsetLayer : public Layer {
 public:
  OffsetLayer(const guard::Terms& terms, Supports& supports)
      : terms_(terms), classes_(terms), path_(terms, supports, classes_) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    const guard::FormulaNode n = terms_.node(q.goal);
    if (!guard::compares(n.kind) || n.left.is_float() || !q.path->model()) return std::nullopt;
    path_.follow(q, [&](guard::Formula f) { return classes_.capture(f); });
    const std::optional<Comparison> goal = classes_.comparison(q.goal);
    if (!goal) return std::nullopt;
    const guard::Model& known = *q.path->model();
    if (goal->holds(value_in(known, goal->left), value_in(known, goal->right)))
      return sat_verdict(q.path->model());
    if (goal->is_settled()) return unsat_verdict();
    if (!goal->left.is_constant() && !goal->right.is_constant() &&
        goal->left.root == goal->right.root)
      return std::nullopt;
    if (auto verdict = by_moving(*goal, Side::left, known)) return verdict;
    return by_moving(*goal, Side::right, known);
  }

 private:
  using Affine = OffsetClasses::Affine;
  using Comparison = OffsetClasses::Comparison;
  using Side = OffsetClasses::Side;
  using Symbol = OffsetClasses::Symbol;

  static guard::NumberSymbol in_model(Symbol s) { return guard::NumberSymbol(std::size_t{s}); }

  [[nodiscard]] std::int64_t value_in(const guard::Model& model, const Affine& a) const {
    if (a.is_constant()) return a.offset;
    const guard::NumberType type = classes_.type(a.root);
    return wrapped_sum(guard::width_of(type), a.offset, a.sign,
                       model.value(in_model(a.root), type));
  }

  /// The opposite side keeps its value.
  [[nodiscard]] std::optional<guard::Verdict> by_moving(const Comparison& goal, Side side,
                                                        const guard::Model& known) const {
    if (goal.at(side).is_constant()) return std::nullopt;
    const Symbol root = goal.at(side).root;
    const IntSet values = classes_.admitted(goal, side, value_in(known, goal.opposite(side)));
    if (values.empty())
      return goal.opposite(side).is_constant() ? std::optional(unsat_verdict()) : std::nullopt;
    bool is_pinned = false;
    classes_.for_members(root, [&](Symbol s, std::int64_t) { is_pinned |= path_.is_pinned(s); });
    if (is_pinned) return std::nullopt;
    auto model = std::make_shared<guard::Model>(known);
    const std::int64_t value = values.nearest(value_in(known, {0, 1, root}));
    classes_.for_members(root, [&](Symbol s, std::int64_t offset) {
      model->set(in_model(s), wrapped_sum(goal.width, value, 1, offset));
    });
    return sat_verdict(std::move(model));
  }

  const guard::Terms& terms_;
  OffsetClasses classes_;
  FollowedPath<OffsetClasses> path_;
};

}  // namespace

LayerPtr offset_layer(const guard::Terms& terms, Supports& supports) {
  return std::make_unique<OffsetLayer>(terms, supports);
}

}  // namespace heapsum::solver
