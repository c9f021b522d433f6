// SPDX-License-Identifier: Apache-2.0
// Loading nodes, the rules of propagation, and taking both back in the opposite order.
#include "sat/propagator.hpp"

#include <utility>

namespace heapsum::solver {

using guard::Formula;
using guard::FormulaKind;
using guard::FormulaNode;

namespace {

// Parts of a conjunct that cannot be refuted. Of the disjunctions that are worth trying, all parts but one can.
constexpr unsigned kMostSurvivors = 2;
constexpr unsigned kDeepestCase = 2;
constexpr unsigned kMostCases = 256;  // of one goal
// Parts of one goal or conjunct. They are walked as a tree, which may have 2^n of them where the formula has n nodes.
constexpr unsigned kMostParts = 20'000;

constexpr Formula formula_of(std::uint32_t node) { return Formula::from_code(node << 1U); }

}  // namespace

bool Propagator::splits(Formula f) const {
  return f.negated() && terms_->node(f).kind == FormulaKind::conjunction;
}

/// Whether one more part is looked at.
bool Propagator::takes_part() {
  if (contradiction_ || parts_left_ == 0) return false;
  --parts_left_;
  return true;
}

void Propagator::follow(std::span<const Formula> conjuncts) {
  if (cells_.size() < terms_->size()) {
    cells_.resize(terms_->size());
    truths_.resize(2 * terms_->size());
  }
  if (choices_.size() < terms_->choice_count()) choices_.resize(terms_->choice_count());
  const std::size_t shared = conjuncts.size() - ahead(conjuncts);
  while (levels_.size() > shared) leave();
  for (const Formula f : conjuncts.subspan(shared)) {
    enter(f);
    try_parts(f);
  }
}

std::size_t Propagator::ahead(std::span<const Formula> conjuncts) const {
  std::size_t shared = 0;
  while (shared < levels_.size() && shared < conjuncts.size() &&
         levels_[shared].conjunct == conjuncts[shared])
    ++shared;
  return conjuncts.size() - shared;
}

bool Propagator::refutes(Formula goal) {
  enter(goal);
  const bool refuted = contradiction_;
  leave();
  return refuted;
}

bool Propagator::refutes_within(Formula goal, std::uint64_t most_work) {
  last_work_ = work_ + most_work;
  const bool refuted = refutes(goal);
  last_work_ = kAnyWork;
  return refuted;
}

bool Propagator::refutes_by_cases(Formula goal, Formula lemma) {
  cases_left_ = kMostCases;
  parts_left_ = kMostParts;
  enter(lemma);
  const bool refuted = refutes_by_cases(goal, kDeepestCase);
  leave();
  return refuted;
}

bool Propagator::refutes_by_cases(Formula f, unsigned depth) {
  enter(f);
  if (depth > 0) try_cases(f, depth - 1);
  const bool refuted = contradiction_;
  leave();
  return refuted;
}

/// What is true here is a conjunction: one of its disjunctions of which no part is left contradicts the path.
void Propagator::try_cases(Formula f, unsigned depth) {
  std::vector<Formula> open{f};
  while (!open.empty() && takes_part()) {
    const Formula next = open.back();
    open.pop_back();
    if (splits(next)) {
      if (const auto only = refute_parts(next, depth)) open.push_back(*only);
    } else if (terms_->node(next).kind == FormulaKind::conjunction) {
      open.push_back(terms_->node(next).right_child());
      open.push_back(terms_->node(next).left_child());
    }
  }
}

/// Up to the first part that cannot be refuted. A part that is true says more than the disjunction.
std::optional<Formula> Propagator::refute_parts(Formula disjunction, unsigned depth) {
  std::vector<Formula> parts{disjunction};
  while (!parts.empty() && takes_part()) {
    const Formula part = parts.back();
    parts.pop_back();
    if (truth(part) == Truth::no) continue;
    if (splits(part)) {
      parts.push_back(!terms_->node(part).right_child());
      parts.push_back(!terms_->node(part).left_child());
    } else if (truth(part) == Truth::yes) {
      return part;
    } else if (cases_left_ == 0 || (--cases_left_, !refutes_by_cases(part, depth))) {
      return std::nullopt;
    } else {
      make_true(!part);
      propagate();
    }
  }
  return std::nullopt;
}

void Propagator::enter(Formula conjunct) {
  levels_.push_back({conjunct, loaded_.size(), trail_.size(), contradiction_});
  if (contradiction_) return;
  load(conjunct);
  make_true(conjunct);
  propagate();
}

void Propagator::leave() {
  const Level& level = levels_.back();
  for (; trail_.size() > level.trail; trail_.pop_back()) undo(trail_.back());
  for (; loaded_.size() > level.loaded; loaded_.pop_back()) unload(loaded_.back());
  propagated_ = level.trail;
  contradiction_ = level.contradictory;
  levels_.pop_back();
}

void Propagator::try_parts(Formula conjunct) {
  if (!splits(conjunct)) return;
  parts_.assign(1, conjunct);
  parts_left_ = kMostParts;
  for (unsigned survivors = 0; survivors < kMostSurvivors && !parts_.empty() && takes_part();) {
    const Formula part = parts_.back();
    parts_.pop_back();
    if (truth(part) == Truth::no) continue;
    if (splits(part)) {
      parts_.push_back(!terms_->node(part).left_child());
      parts_.push_back(!terms_->node(part).right_child());
    } else if (truth(part) == Truth::open && refutes(part)) {
      make_true(!part);
      propagate();
    } else if (truth(part) == Truth::open) {
      ++survivors;
    }
  }
}

void Propagator::load(Formula f) {
  if (f.is_constant()) return;
  stack_.push_back(f.node());
  while (!stack_.empty()) {
    const Node n = stack_.back();
    const FormulaNode& node = terms_->node(n);
    const std::size_t before = stack_.size();
    if (!cells_[n].loaded && node.kind == FormulaKind::conjunction) {
      for (const Formula child : {node.left_child(), node.right_child()})
        if (!cells_[child.node()].loaded) stack_.push_back(child.node());
      if (stack_.size() > before) continue;
    }
    stack_.pop_back();
    if (!cells_[n].loaded) load(n);
  }
}

void Propagator::load(Node n) {
  const FormulaNode& node = terms_->node(n);
  Cell& cell = cells_[n];
  cell.loaded = true;
  cell.kind = node.kind;
  loaded_.push_back(n);
  if (node.kind == FormulaKind::pick) return load_pick(n);
  if (node.kind != FormulaKind::conjunction) return;
  cell.children = {node.left_child(), node.right_child()};
  cell.next_use[0] = std::exchange(cells_[node.left_child().node()].first_use, 2 * n);
  cell.next_use[1] = std::exchange(cells_[node.right_child().node()].first_use, 2 * n + 1);
  look_up(n);
}

void Propagator::load_pick(Node n) {
  const FormulaNode& node = terms_->node(n);
  Choice& c = choice(node);
  cells_[n].next_use[0] = std::exchange(c.newest, n);
  if (c.picked != kNone) return make_true(!formula_of(n));
  pick_last(guard::ChoiceId(node.a));
}

inline void Propagator::unload(Node n) {
  Cell& cell = cells_[n];
  cell.loaded = false;
  if (cell.kind == FormulaKind::pick) choice(terms_->node(n)).newest = cell.next_use[0];
  if (cell.kind != FormulaKind::conjunction) return;
  cells_[cell.children[1].node()].first_use = cell.next_use[1];
  cells_[cell.children[0].node()].first_use = cell.next_use[0];
}

inline void Propagator::make_true(Formula f) {
  if (truth(f) == Truth::yes) return;
  if (truth(f) == Truth::no) {
    contradiction_ = true;
    return;
  }
  make_known(f);
}

inline void Propagator::make_known(Formula f) {
  const Node n = f.node();
  truths_[f.code()] = Truth::yes;
  truths_[(!f).code()] = Truth::no;
  trail_.push_back(n);
  if (cells_[n].kind != FormulaKind::pick) return;
  if (f.negated()) {
    ++choice(terms_->node(n)).refuted;
  } else {
    choice(terms_->node(n)).picked = n;
  }
}

inline void Propagator::undo(Node n) {
  const Truth was = std::exchange(truths_[formula_of(n).code()], Truth::open);
  truths_[(!formula_of(n)).code()] = Truth::open;
  if (cells_[n].kind != FormulaKind::pick) return;
  if (was == Truth::no) {
    --choice(terms_->node(n)).refuted;
  } else {
    choice(terms_->node(n)).picked = kNone;
  }
}

void Propagator::propagate() {
  while (!contradiction_ && propagated_ < trail_.size() && work_ < last_work_) {
    const Node n = trail_[propagated_++];
    ++work_;
    const FormulaKind kind = cells_[n].kind;
    if (kind == FormulaKind::conjunction) look_down(n);
    if (kind == FormulaKind::pick) look_across(n);
    for (Link use = cells_[n].first_use; use != kNone && !contradiction_;
         use = cells_[use >> 1U].next_use[use & 1U])
      look_up(use >> 1U);
  }
}

/// From a gate to its children.
inline void Propagator::look_down(Node gate) {
  const auto [left, right] = cells_[gate].children;
  if (truth(formula_of(gate)) == Truth::yes) {
    make_true(left);
    make_true(right);
    return;
  }
  if (truth(left) == Truth::yes) make_true(!right);
  if (truth(right) == Truth::yes) make_true(!left);
}

/// From a child to the gate, or to the other child.
inline void Propagator::look_up(Node gate) {
  const Cell& cell = cells_[gate];
  const Truth left = truth(cell.children[0]);
  const Truth right = truth(cell.children[1]);
  if (left == Truth::no || right == Truth::no) return make_true(!formula_of(gate));
  if (left == Truth::yes && right == Truth::yes) return make_true(formula_of(gate));
  if (truth(formula_of(gate)) == Truth::no && left != right) look_down(gate);
}

/// From a pick to the others of its choice.
void Propagator::look_across(Node pick) {
  const FormulaNode& node = terms_->node(pick);
  if (truth(formula_of(pick)) == Truth::no) return pick_last(guard::ChoiceId(node.a));
  for (Node other = choice(node).newest; other != kNone; other = cells_[other].next_use[0])
    if (other != pick) make_true(!formula_of(other));
}

/// A choice picks something: where all but one of its values are refuted, that one.
void Propagator::pick_last(guard::ChoiceId id) {
  const Choice& c = choices_[id.index()];
  if (c.picked != kNone || c.refuted + 1 < terms_->values(id)) return;
  if (c.refuted == terms_->values(id)) {
    contradiction_ = true;
    return;
  }
  for (Node n = c.newest; n != kNone; n = cells_[n].next_use[0])
    if (truth(formula_of(n)) == Truth::open) return make_true(formula_of(n));
}

}  // namespace heapsum::solver
