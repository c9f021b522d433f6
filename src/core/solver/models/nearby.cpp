// SPDX-License-Identifier: Apache-2.0
// From the goal down to unknowns, and back up by evaluation.
#include "models/nearby.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <limits>
#include <memory>

namespace heapsum::solver {

using guard::ChoiceId;
using guard::Formula;
using guard::FormulaKind;
using guard::FormulaNode;
using guard::NumberKind;
using guard::NumberTerm;

namespace {

constexpr unsigned kCostOfAtom = 1;
constexpr unsigned kCostOfComparison = 4;
constexpr unsigned kCostOfMore = 8;  // of what is no atom: one does not know
constexpr unsigned kNever = 1000;
constexpr std::size_t kMostLooked = 1000;  // at, below one formula: what is shared is met again
constexpr std::size_t kDeepestLever = 64;
constexpr std::int64_t kGap =
    256;  // to what a number is compared with, so that later ones fit between

bool compares_ints(const FormulaNode& n) {
  return compares(n.kind) && n.left.width() == guard::NumberType::int32;
}

Unknown unknown_of(const FormulaNode& atom) {
  return {atom.kind == FormulaKind::pick ? UnknownKind::choice : UnknownKind::boolean, atom.a};
}

}  // namespace

bool Nearby::is_disjunction(Formula f) const {
  return f.negated() && terms_->node(f).kind == FormulaKind::conjunction;
}

std::optional<Nearby::Seat> Nearby::find(Seat known, std::span<const Formula> conjuncts,
                                         Formula goal, Reach reach) {
  known_ = known;
  trial_.reset();
  bool is_found = false;
  has_more_ways_ = true;
  for (unsigned way = 0; way < reach.ways && has_more_ways_ && !is_found; ++way) {
    way_ = way;
    has_more_ways_ = false;
    is_found = go(conjuncts, goal, reach);
  }
  table_->keep();
  if (trial_ && !is_found) table_->release(*trial_);
  return is_found ? trial_ : std::nullopt;
}

bool Nearby::go(std::span<const Formula> conjuncts, Formula goal, Reach reach) {
  changes_.clear();
  changed_ = {};
  now_ = known_;
  std::optional<Formula> unsatisfied = goal;
  for (unsigned tried = 0; tried <= reach.mendings; ++tried) {
    if (!aim(*unsatisfied) || !find_affected(conjuncts, reach.conjuncts)) return false;
    make_changes();
    unsatisfied = broken(goal);
    if (!unsatisfied) return true;
  }
  return false;
}

/// Finds the conjuncts that may speak of what is changed, the newest first. False if they are more than `most`.
bool Nearby::find_affected(std::span<const Formula> conjuncts, std::size_t most) {
  for (const Change& c : changes_) {
    const std::size_t index = c.unknown.index();
    if (c.unknown.is_number()) changed_.add(c.unknown.symbol());
    if (c.unknown.kind() == UnknownKind::boolean) changed_.add(guard::BoolSymbol(index));
    if (c.unknown.kind() == UnknownKind::choice) changed_.add(ChoiceId(index), *terms_);
  }
  affected_.clear();
  for (std::size_t i = conjuncts.size(); i-- > 0 && affected_.size() <= most;)
    if (table_->affects(changed_, conjuncts[i])) affected_.push_back(conjuncts[i]);
  return affected_.size() <= most;
}

/// Adds the changes that should make it true. False where none is seen.
bool Nearby::aim(Formula f) {
  wanted_.assign(1, f);
  for (std::size_t looked = 0; !wanted_.empty(); ++looked) {
    if (looked == kMostLooked) return false;
    const Formula next = wanted_.back();
    wanted_.pop_back();
    if (holds(next)) continue;
    if (is_disjunction(next)) {
      const auto part = part_of(next);
      if (!part) return false;
      wanted_.push_back(*part);
    } else if (terms_->node(next).kind == FormulaKind::conjunction) {
      wanted_.push_back(terms_->node(next).left_child());
      wanted_.push_back(terms_->node(next).right_child());
    } else if (!aim_at_atom(next)) {
      return false;
    }
  }
  return true;
}

/// Instead of what is picked now the last value is taken, which is an object that was not met before,
/// or else the first.
bool Nearby::aim_at_atom(Formula f) {
  const FormulaNode& node = terms_->node(f);
  if (compares(node.kind)) return compares_ints(node) && aim_at_comparison(f);
  if (f.is_constant()) return false;
  std::uint32_t value = f.negated() ? 0 : 1;
  if (node.kind == FormulaKind::pick) {
    const std::uint32_t last = terms_->values(ChoiceId{std::size_t{node.a}}) - 1;
    value = !f.negated() ? node.b : node.b == last ? 0 : last;
  }
  if (const Change* before = change_of(unknown_of(node))) return before->value == value;
  changes_.push_back({unknown_of(node), value});
  return true;
}

/// Moves one symbol: one that was moved before, or else the newer one.
bool Nearby::aim_at_comparison(Formula f) {
  const FormulaNode n = terms_->node(f);
  std::array levers{lever_of(n.left, true), lever_of(n.right, false)};  // of left - right
  const auto rank = [&](const std::optional<Lever>& l) {
    return l ? std::pair(change_of(l->unknown) != nullptr ? 2 : 1, l->unknown.index())
             : std::pair(0, 0U);
  };
  if (rank(levers[0]) < rank(levers[1])) std::swap(levers[0], levers[1]);
  if (levers[1] && levers[0]->unknown == levers[1]->unknown) return false;
  if (changes_.empty() && levers[1] && !has_more_ways_) {
    has_more_ways_ = way_ == 0;
    if (std::exchange(way_, 0) != 0) std::swap(levers[0], levers[1]);
  }
  const std::int64_t difference = table_->value(n.left, now_) - table_->value(n.right, now_);
  const auto does_it = [&](const std::optional<Lever>& l) {
    if (!l) return false;
    if (n.kind == FormulaKind::less) return pull(*l, (f.negated() ? 0 : -1) - difference, false);
    return f.negated() ? pull(*l, 1, false) || pull(*l, -1, false) : pull(*l, -difference, true);
  };
  return std::ranges::any_of(levers, does_it);
}

std::optional<Nearby::Lever> Nearby::lever_of(NumberTerm t, bool rises) {
  const auto age = [&](NumberTerm of) {
    return of.is_literal() ? -1 : std::int64_t{terms_->newest_of_number(of.node())};
  };
  for (std::size_t depth = 0; depth < kDeepestLever && !t.is_literal(); ++depth) {
    const guard::NumberNode& n = terms_->node(t);
    if (n.kind == NumberKind::symbol)
      return Lever{{guard::NumberSymbol(std::size_t{n.symbol}), n.type}, rises};
    if (n.kind == NumberKind::if_then_else) {
      t = holds(n.condition) ? n.left : n.right;
    } else if (n.kind == NumberKind::add || n.kind == NumberKind::subtract) {
      const bool takes_right = age(n.right) > age(n.left);
      if (takes_right && n.kind == NumberKind::subtract) rises = !rises;
      t = takes_right ? n.right : n.left;
    } else {
      break;
    }
  }
  return std::nullopt;
}

/// Moves the lever's term by so much, or further unless it is exact. False if the symbol has no room for that.
bool Nearby::pull(Lever lever, std::int64_t by, bool is_exact) {
  Change* before = change_of(lever.unknown);
  guard::IntRange room = before != nullptr ? before->room : guard::range_of(lever.unknown.type());
  const std::int64_t step = lever.rises ? by : -by;
  const std::int64_t bound = value_of(*table_->model(now_), lever.unknown) + step;
  if (is_exact || step > 0) room.least = std::max(room.least, bound);
  if (is_exact || step < 0) room.greatest = std::min(room.greatest, bound);
  if (room.least > room.greatest) return false;
  const std::int64_t gap = std::min(kGap, (room.greatest - room.least) / 2);
  const Change change{lever.unknown, step > 0 ? room.least + gap : room.greatest - gap, room};
  (before != nullptr ? *before : changes_.emplace_back()) = change;
  return true;
}

/// The easiest part; for the first disjunction the one that comes so many after it.
std::optional<Formula> Nearby::part_of(Formula disjunction) {
  find_parts(disjunction);
  const unsigned way = std::exchange(way_, 0);
  if (changes_.empty()) has_more_ways_ = way + 1 < parts_.size();
  if (way >= parts_.size()) return std::nullopt;
  const auto chosen = parts_.begin() + way;
  std::ranges::nth_element(parts_, chosen, std::less<>{});
  return chosen->cost < kNever ? std::optional(chosen->formula) : std::nullopt;
}

void Nearby::find_parts(Formula disjunction) {
  parts_.clear();
  open_.assign(1, disjunction);
  while (!open_.empty() && parts_.size() < kMostLooked) {
    const Formula f = open_.back();
    open_.pop_back();
    if (is_disjunction(f)) {
      open_.push_back(!terms_->node(f).left_child());
      open_.push_back(!terms_->node(f).right_child());
    } else {
      parts_.push_back(part(f));
    }
  }
}

Nearby::Part Nearby::part(Formula f) {
  const FormulaNode& node = terms_->node(f);
  Part part{.newest = terms_->newest(f.node()), .formula = f};
  if (node.kind != FormulaKind::conjunction) {
    add_cost(f, part);
  } else {
    add_cost(node.left_child(), part);
    add_cost(node.right_child(), part);
  }
  return part;
}

void Nearby::add_cost(Formula operand, Part& of) {
  if (holds(operand)) return;
  const FormulaNode& node = terms_->node(operand);
  if (node.kind == FormulaKind::conjunction) {
    of.cost += kCostOfMore;
  } else if (compares(node.kind)) {
    of.cost += compares_ints(node) ? kCostOfComparison : kNever;
  } else if (change_of(unknown_of(node)) == nullptr) {
    of.cost += kCostOfAtom;
    if (!operand.negated()) of.value = std::max(of.value, node.b);
  } else {
    of.cost += kNever;
  }
}

Nearby::Change* Nearby::change_of(Unknown u) {
  const auto found = std::ranges::find(changes_, u, &Change::unknown);
  return found == changes_.end() ? nullptr : &*found;
}

void Nearby::make_changes() {
  auto model = std::make_shared<guard::Model>(*table_->model(known_));
  for (const Change& c : changes_) set_value(*model, c.unknown, c.value);
  if (trial_) {
    table_->amend(std::move(model), changed_);
  } else {
    trial_ = table_->add(std::move(model), known_, changed_);
  }
  now_ = *trial_;
}

/// What does not hold under the changed model: the goal, or the newest of the conjuncts.
std::optional<Formula> Nearby::broken(Formula goal) {
  if (!holds(goal)) return goal;
  const auto found = std::ranges::find_if(affected_, [&](Formula f) { return !holds(f); });
  return found == affected_.end() ? std::nullopt : std::optional(*found);
}

}  // namespace heapsum::solver
