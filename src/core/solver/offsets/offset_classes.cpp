// SPDX-License-Identifier: Apache-2.0
#include "offsets/offset_classes.hpp"

namespace heapsum::solver {
namespace {

/// Returns the numbers that make the comparison true on this side.
IntSet solutions(const OffsetClasses::Comparison& c, OffsetClasses::Side side,
                 std::int64_t opposite) {
  const auto [least, greatest] = guard::range_of(c.width);
  const std::int64_t before = wrapped_sum(c.width, opposite, -1, 1),
                     after = wrapped_sum(c.width, opposite, 1, 1);
  const auto arc = [&](std::int64_t from, std::int64_t to) { return IntSet(c.width, {from, to}); };
  if (c.is_equation) return c.is_negated ? arc(after, before) : arc(opposite, opposite);
  if (side == OffsetClasses::Side::left) {
    if (c.is_negated) return arc(opposite, greatest);
    return opposite == least ? IntSet(c.width) : arc(least, before);
  }
  if (c.is_negated) return arc(least, opposite);
  return opposite == greatest ? IntSet(c.width) : arc(after, greatest);
}

}  // namespace

bool OffsetClasses::Comparison::is_settled() const {
  if (left.sign != right.sign) return false;
  return left.is_constant() ||
         (left.root == right.root && (is_equation || left.offset == right.offset));
}

void OffsetClasses::undo(Mark to) {
  for (; trail_.size() > to; trail_.pop_back())
    entries_[trail_.back().first] = std::move(trail_.back().second);
}

/// The same symbol may have another type on another path.
const OffsetClasses::Entry& OffsetClasses::entry(const guard::NumberNode& symbol) {
  if (entries_.size() <= symbol.symbol) entries_.resize(symbol.symbol + std::size_t{1});
  Entry& e = entries_[symbol.symbol];
  if (!e.is_edited && (e.values.empty() || e.type != symbol.type))
    e = {symbol.symbol, symbol.symbol, 0, symbol.type,
         IntSet(guard::width_of(symbol.type), guard::range_of(symbol.type))};
  return e;
}

OffsetClasses::Entry& OffsetClasses::edit(Symbol s) {
  trail_.emplace_back(s, entries_[s]);
  entries_[s].is_edited = true;
  return entries_[s];
}

std::optional<OffsetClasses::Comparison> OffsetClasses::comparison(guard::Formula f) {
  // Terms share their operands, so their size as trees has no bound. This one also bounds the recursion.
  constexpr int kMostNodes = 400;
  const guard::FormulaNode n = terms_.node(f);
  if (!guard::compares(n.kind)) return std::nullopt;
  nodes_left_ = kMostNodes;
  const std::optional<Affine> left = affine(n.left);
  const std::optional<Affine> right = left ? affine(n.right) : std::nullopt;
  if (!left || !right) return std::nullopt;
  return Comparison{*left, *right, n.left.width(), n.kind != guard::FormulaKind::less, f.negated()};
}

// NOLINTNEXTLINE(misc-no-recursion): `nodes_left_` bounds the depth
std::optional<OffsetClasses::Affine> OffsetClasses::affine(guard::NumberTerm t) {
  using guard::NumberKind;
  if (t.is_float() || --nodes_left_ < 0) return std::nullopt;
  if (t.is_literal()) return Affine{t.value()};
  const guard::NumberNode& n = terms_.node(t);
  if (n.kind == NumberKind::if_then_else) return std::nullopt;
  if (n.kind == NumberKind::symbol) {
    const Entry& e = entry(n);
    const IntSet& values = entries_[e.root].values;
    if (values.is_single()) return Affine{wrapped_sum(t.width(), values.nearest(0), 1, e.offset)};
    return Affine{e.offset, 1, e.root};
  }
  const std::optional<Affine> a = affine(n.left);
  const std::optional<Affine> b = a ? affine(n.right) : std::nullopt;
  if (!a || !b) return std::nullopt;
  if (n.kind != NumberKind::add && n.kind != NumberKind::subtract) return folded(n, *a, *b);
  const int factor = n.kind == NumberKind::add ? 1 : -1, sign = a->sign + factor * b->sign;
  if (!a->is_constant() && !b->is_constant() && (a->root != b->root || sign != 0))
    return std::nullopt;
  return Affine{wrapped_sum(t.width(), a->offset, factor, b->offset), sign,
                a->is_constant() ? b->root : a->root};
}

std::optional<OffsetClasses::Affine> OffsetClasses::folded(const guard::NumberNode& n,
                                                           const Affine& a, const Affine& b) {
  if (!a.is_constant() || !b.is_constant()) return std::nullopt;
  guard::Terms& constants = constants_ ? *constants_ : constants_.emplace();
  const guard::NumberTerm left = guard::literal_like(n.left, a.offset);
  if (n.kind == guard::NumberKind::convert) return Affine{constants.convert(left, n.type).value()};
  return Affine{constants.apply(n.kind, left, guard::literal_like(n.right, b.offset)).value()};
}

IntSet OffsetClasses::admitted(const Comparison& c, Side side, std::int64_t opposite) const {
  // x = offset + sign · root  ⇔  root = sign · x − sign · offset
  const Affine& moved = c.at(side);
  const std::int64_t back = wrapped_sum(c.width, 0, -moved.sign, moved.offset);
  return entries_[moved.root].values.meet(solutions(c, side, opposite).mapped(back, moved.sign));
}

bool OffsetClasses::capture(guard::Formula conjunct) {
  constexpr std::size_t kMostIntervals = 64;  // the trail has a copy for each conjunct
  const std::optional<Comparison> c = comparison(conjunct);
  if (!c) return false;
  if (c->is_settled()) return true;
  if (c->left.is_constant() || c->right.is_constant()) {
    const Side side = c->left.is_constant() ? Side::right : Side::left;
    IntSet values = admitted(*c, side, c->opposite(side).offset);
    if (values.intervals() > kMostIntervals) return false;
    edit(c->at(side).root).values = std::move(values);
    return true;
  }
  if (!c->is_equation || c->is_negated || c->left.sign != c->right.sign) return false;
  join(*c);
  return true;
}

/// The sides have one sign and two roots. The left root stays one.
void OffsetClasses::join(const Comparison& equation) {
  const auto [a, b] = std::pair(equation.left, equation.right);
  const guard::NumberType width = equation.width;
  // b.root = a.root + gap
  const std::int64_t gap =
      wrapped_sum(width, 0, a.sign, wrapped_sum(width, a.offset, -1, b.offset));
  IntSet& values = edit(a.root).values;
  values = values.meet(entries_[b.root].values.mapped(wrapped_sum(width, 0, -1, gap), 1));
  for_members(b.root, [&](Symbol s, std::int64_t offset) {
    Entry& member = edit(s);
    member.root = a.root;
    member.offset = wrapped_sum(width, offset, 1, gap);
  });
  std::swap(entries_[a.root].next, entries_[b.root].next);
}

}  // namespace heapsum::solver
