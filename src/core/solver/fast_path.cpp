// SPDX-License-Identifier: Apache-2.0
// The layer that answers by looking at the conjuncts of the path, and at the goals that were refuted on it before. A decision
// with one side adds no conjunct, so each dereference of a reference that cannot be null asks the same again.
#include "layers.hpp"

namespace heapsum::solver {
namespace {

class Syntactic : public Layer {
 public:
  Syntactic(const guard::Terms& terms, Trail& trail) : terms_(&terms), trail_(&trail) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    const auto is_refuted = [&](guard::Formula f) { return f.is_false() || trail_->implies(!f); };
    if (is_refuted(q.goal) || all_cases(q.goal, is_refuted)) return unsat_verdict();
    const bool implied = q.goal.is_true() || trail_->implies(q.goal);
    if (implied && q.path->model()) return sat_verdict(q.path->model());
    return std::nullopt;
  }

  void told(const Question& q, const guard::Verdict& verdict) override {
    if (verdict.answer != guard::Answer::unsat) return;
    trail_->learn(!q.goal);
    all_cases(q.goal, [&](guard::Formula f) { return trail_->learn(!f), true; });
  }

  /// What was learnt does not count here: the result must depend on the path alone.
  void refute(const Question&, std::span<const guard::Formula> goals,
              std::vector<bool>& marks) override {
    for (std::size_t i = 0; i < goals.size(); ++i)
      if (refuted(goals[i])) marks[i] = true;
  }

 private:
  [[nodiscard]] bool refuted(guard::Formula goal) const {
    return goal.is_false() || trail_->contains(!goal);
  }

  /// Does the test hold of each disjunct? False also where they are too many to look at.
  bool all_cases(guard::Formula f, const auto& test) {
    constexpr std::size_t kMostLooked = 128;
    open_.assign(1, f);
    for (std::size_t looked = 0; !open_.empty() && looked < kMostLooked; ++looked) {
      const guard::Formula next = open_.back();
      open_.pop_back();
      const guard::FormulaNode n = terms_->node(next);
      if (next.negated() && n.kind == guard::FormulaKind::conjunction) {
        open_.insert(open_.end(), {!n.left_child(), !n.right_child()});
      } else if (!test(next)) {
        return false;
      }
    }
    return open_.empty();
  }

  const guard::Terms* terms_;
  Trail* trail_;
  std::vector<guard::Formula> open_;
};

}  // namespace

LayerPtr syntactic_layer(const guard::Terms& terms, Trail& trail) {
  return std::make_unique<Syntactic>(terms, trail);
}

}  // namespace heapsum::solver
