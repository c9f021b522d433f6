// SPDX-License-Identifier: Apache-2.0
// The questions: S(φ_s ∧ HC), and what it must imply.
#include <heapsum/bisim/relation.hpp>

#include <heapsum/semantics/input_heap.hpp>

#include "comparison.hpp"

namespace heapsum::bisim {

using guard::Formula;

bool Comparison::may_hold(Formula f) {
  if (f.is_constant()) return f.is_true();
  const guard::Verdict v = oracle_.ask(guard::Path{}, f);
  if (v.answer == guard::Answer::unknown) open_ = true;
  return v.may_hold();
}

Formula Comparison::condition_of(const guard::Path& path, Rewriting& under_h,
                                 const Snapshot* before) {
  Formula all = before == nullptr ? guard::yes() : before->condition;
  for (const guard::PathNode* node : path.after(before == nullptr ? 0 : before->path.size()))
    all = terms_.both(all, under_h(node->conjunct));
  return all;
}

/// φ_s ∧ HC goes with φ_l, and says no less and no more of the bools and ints.
void Comparison::ask_conditions() {
  const bool goes_on = before_ != nullptr;
  left_condition_ = condition_of(left_.path, h_.left(), goes_on ? &before_->left : nullptr);
  right_condition_ = condition_of(right_.path, h_.right(), goes_on ? &before_->right : nullptr);
  if (goes_on && picked_.empty() && left_condition_ == before_->left.condition &&
      right_condition_ == before_->right.condition) {
    together_ = before_->together;
    return;
  }
  const Parting path{"the path condition", "holds here", "does not hold here"};
  const Formula left = left_condition_;
  together_ = right_condition_;
  const auto demand = [&](Formula f, const auto& otherwise) {
    together_ = terms_.both(together_, f);
    // The left path is satisfiable: where both say the same there is nothing to ask.
    if (!parting_ && together_ != left && !may_hold(terms_.both(together_, left)))
      parting_ = otherwise();
  };
  demand(guard::yes(), [&] { return path; });
  for (const auto& [formula, otherwise] : h_.conditions())
    if (!formula.is_true()) demand(formula, [&] { return otherwise; });
  for (const Demand& d : picked_) demand(d.formula, [&] { return parting_at(d); });
  if (parting_ || together_ == left) return;
  const bool right_weaker = may_hold(terms_.both(together_, !left));
  // Unknowns that do not exist on this heap may pick what they like, so their picks are no demand.
  const bool left_weaker =
      !h_.right().met_unknown_choice() && may_hold(terms_.both(left, !together_));
  if (right_weaker || left_weaker)
    parting_ = Parting{"the path condition", right_weaker ? "excludes more" : "excludes less",
                       right_weaker ? "excludes less" : "excludes more"};
}

/// What must follow from φ_s ∧ HC.
void Comparison::ask_demands() {
  for (const Demand& d : equalities_)
    if (!parting_ && may_hold(terms_.both(together_, !d.formula))) parting_ = parting_at(d);
  for (const Demand& d : excluded_)
    if (!parting_ && may_hold(terms_.both(together_, d.formula))) parting_ = parting_at(d);
}

EvidencePtr Comparison::evidence(std::shared_ptr<Homomorphism> h) const {
  return std::make_shared<const Evidence>(Evidence{std::move(h), snapshot(left_, left_condition_),
                                                   snapshot(right_, right_condition_), together_,
                                                   !picked_.empty()});
}

struct Representer::Index {
  std::size_t given;
  Wording words;
  const semantics::Config& state;
  guard::Terms& terms;
  guard::Oracle& oracle;
  Unknowns unknowns;
};

Representer::Representer(const syntax::Program& program, const semantics::Config& state,
                         guard::Terms& terms, guard::Oracle& oracle)
    : index_(std::make_unique<Index>(Index{semantics::given_inputs(program), Wording(program),
                                           state, terms, oracle, Unknowns(state)})) {}

Representer::~Representer() = default;

Relation Representer::represents(const semantics::Config& state, const guard::Terms& terms,
                                 const Evidence* before) {
  const Index& right = *index_;
  const bool keeps_h = before != nullptr && has_same_input(state, before->left) &&
                       has_same_input(right.state, before->right);
  auto h = keeps_h ? before->h : std::make_shared<Homomorphism>(terms, right.terms);
  if (!keeps_h) {
    HomomorphismBuilder builder(right.words, right.given, state, right.state, right.terms,
                                right.oracle, right.unknowns, *h);
    auto parting = builder.make();
    if (builder.is_open()) return {Relation::Kind::open};
    if (parting) return {Relation::Kind::parted, *std::move(parting)};
  }
  // Values that were related stay so under stronger path conditions.
  const bool keeps_values = keeps_h && !before->has_guards && extends_path(state, before->left) &&
                            extends_path(right.state, before->right);
  Comparison comparison(right.words, state, right.state, right.terms, right.oracle, right.unknowns,
                        *h, keeps_values ? before : nullptr);
  Relation relation = comparison.run();
  if (relation.kind == Relation::Kind::related)
    relation.evidence = comparison.evidence(std::move(h));
  return relation;
}

}  // namespace heapsum::bisim
