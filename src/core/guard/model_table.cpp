// SPDX-License-Identifier: Apache-2.0
// Evaluation recurses to a fixed depth. Beyond it all open calls are postponed and resumed innermost first, so the call stack
// stays small and each node is still evaluated once.
#include <heapsum/guard/model_table.hpp>

#include <algorithm>
#include <bit>
#include <utility>

#include <heapsum/base/check.hpp>

#include "folding.hpp"

namespace heapsum::guard {

namespace {

constexpr unsigned kDeepestCall = 128;

void each_seat(ModelTable::Seats seats, const auto& visit) {
  for (; seats != 0; seats &= seats - 1)
    visit(static_cast<ModelTable::Seat>(std::countr_zero(seats)));
}

ModelTable::Seats seats_where(ModelTable::Seats of, const auto& holds_at) {
  ModelTable::Seats found = 0;
  each_seat(of, [&](ModelTable::Seat s) { found |= holds_at(s) ? ModelTable::only(s) : 0; });
  return found;
}

bool is_one_seat(ModelTable::Seats seats) { return (seats & (seats - 1)) == 0; }

}  // namespace

ChangedUnknowns ChangedUnknowns::between(const Model& a, const Model& b, const Terms& terms) {
  ChangedUnknowns changed;
  const std::uint32_t oldest = a.same_before(b, terms);
  changed.add(oldest, oldest == 0 ? ~Signature{0} : (Signature{1} << kChoiceBits) - 1);
  return changed;
}

// ---- seats

ModelTable::Seat ModelTable::add(ModelPtr model) {
  const auto s = static_cast<Seat>(std::ranges::min_element(used_) - used_.begin());
  Occupant& o = seats_[s];
  o.model = std::move(model);
  o.base_since = 0;
  o.numbers.clear();
  for (Seats& taken : taken_since_) taken |= only(s);
  since_[s] = ++now_;
  taken_since_[now_ % kRecent] = 0;
  use(s);
  ++version_;
  amendable_ = only(s);
  of_amendable_.clear();
  return s;
}

ModelTable::Seat ModelTable::add(ModelPtr model, Seat base, const ChangedUnknowns& changed) {
  use(base);
  const Seat s = add(std::move(model));
  seats_[s].base = base;
  seats_[s].base_since = since_[base];
  seats_[s].changed = changed;
  return s;
}

void ModelTable::amend(ModelPtr model, const ChangedUnknowns& changed) {
  HS_CHECK(amendable_ != 0);
  for (Cell* c : of_amendable_) c->known &= ~amendable_;
  of_amendable_.clear();
  Occupant& o = seats_[static_cast<Seat>(std::countr_zero(amendable_))];
  o.model = std::move(model);
  o.changed = changed;
  o.numbers.clear();
  ++version_;
}

std::optional<ModelTable::Seat> ModelTable::find(const ModelPtr& model) const {
  for (Seat s = 0; s < kSeats; ++s)
    if (seats_[s].model == model) return s;
  return std::nullopt;
}

ModelTable::Seats ModelTable::taken_since(Time then) const {
  if (now_ - then < kRecent) return taken_since_[then % kRecent];
  return seats_where(~Seats{0}, [&](Seat s) { return since_[s] > then; });
}

// ---- evaluation

ModelTable::Seats ModelTable::satisfying(Formula f, Seats of) {
  if (f.node() >= signatures_.size()) sign_new_nodes();
  const Seats found = truths(f, of, kDeepestCall);
  if (!is_too_deep_) return found;
  run_postponed();
  return truths(f, of, kDeepestCall);
}

std::int64_t ModelTable::value(NumberTerm t, Seat s) {
  sign_new_nodes();
  const std::int64_t found = number(t, s, only(s), kDeepestCall);
  if (!is_too_deep_) return found;
  run_postponed();
  return number(t, s, only(s), kDeepestCall);
}

void ModelTable::run_postponed() {
  for (std::size_t before = 0; !postponed_.empty();) {
    std::reverse(postponed_.begin() + static_cast<std::ptrdiff_t>(before), postponed_.end());
    is_too_deep_ = false;
    const Postponed next = postponed_.back();
    postponed_.pop_back();
    before = postponed_.size();
    if (next.is_number) {
      number(terms_->number_term(next.node), next.seat, next.of, kDeepestCall);
    } else {
      truths(Formula::from_code(next.node << 1U), next.of, kDeepestCall);
    }
  }
}

inline ModelTable::Cell& ModelTable::cell(std::uint32_t node) {
  auto& page = pages_[node / kPage];
  if (!page) page = std::make_unique<std::array<Cell, kPage>>();
  Cell& c = (*page)[node % kPage];
  if (c.at != now_) {
    if (c.known != 0) c.known &= ~taken_since(c.at);
    c.at = now_;
  }
  return c;
}

inline ModelTable::Seats ModelTable::truths(Formula f, Seats of, unsigned depth) {
  Cell& c = cell(f.node());
  if (const Seats missing = of & ~c.known; missing != 0) compute(f.node(), c, missing, depth);
  return (f.negated() ? ~c.truths : c.truths) & of;
}

inline void ModelTable::store(Cell& c, Seats of, Seats found) {
  c.known |= of;
  c.truths = (c.truths & ~of) | found;
  if ((of & amendable_) != 0) of_amendable_.push_back(&c);
}

/// A model by itself has its base evaluate what is the same for both: the base's next change needs that again.
void ModelTable::compute(std::uint32_t node, Cell& c, Seats of, unsigned depth) {
  Seats evaluating = of;
  if (is_one_seat(of)) {
    const auto s = static_cast<Seat>(std::countr_zero(of));
    const Seat from = source(s, terms_->newest(node), signatures_[node], c.known);
    if (from != s) use(from);
    evaluating = only(from) & ~c.known;
    if (evaluating == 0) return store(c, of, (c.truths & only(from)) != 0 ? of : 0);
  } else if (c.known != 0) {
    of = evaluating = of & ~inherited(node, c, of);
    if (of == 0) return;
  }
  is_too_deep_ = depth == 0;
  const Seats found = is_too_deep_ ? 0 : evaluated(node, evaluating, depth - 1);
  if (is_too_deep_) return postponed_.push_back({false, node, of, 0});
  store(c, evaluating, found);
  if (evaluating != of) store(c, of, found != 0 ? of : 0);
}

inline ModelTable::Seats ModelTable::evaluated(std::uint32_t node, Seats of, unsigned depth) {
  const FormulaNode n = terms_->node(node);
  switch (n.kind) {
    case FormulaKind::truth: break;
    case FormulaKind::conjunction: {
      const Seats left = truths(n.left_child(), of, depth);
      return left == 0 || is_too_deep_ ? 0 : truths(n.right_child(), left, depth);
    }
    case FormulaKind::pick:
      return seats_where(of, [&](Seat s) { return model(s)->pick(ChoiceId(n.a)) == n.b; });
    case FormulaKind::symbol:
      return seats_where(of, [&](Seat s) { return model(s)->value(BoolSymbol(n.a)); });
    case FormulaKind::less:
    case FormulaKind::equal:
    case FormulaKind::same: return compared(terms_->node(node), of, depth);
  }
  return of;
}

ModelTable::Seats ModelTable::compared(const FormulaNode& n, Seats of, unsigned depth) {
  return seats_where(of, [&](Seat s) {
    const std::int64_t a = number(n.left, s, of, depth), b = number(n.right, s, of, depth);
    return !is_too_deep_ && guard::holds(n.kind, n.left.width(), a, b);
  });
}

/// Conditions are evaluated for the seats `beside` it too, which include it and come next.
std::int64_t ModelTable::number(NumberTerm t, Seat s, Seats beside, unsigned depth) {
  if (t.is_literal() || is_too_deep_) return t.value();
  const NumberNode& n = terms_->node(t);
  if (n.kind == NumberKind::symbol) return model(s)->value(NumberSymbol(n.symbol), n.type);
  if (const auto known = seats_[s].numbers.get(t.node())) return *known;
  const Seat from = source(s, terms_->newest_of_number(t.node()), signature(t), 0);
  if (from != s) return number(t, from, only(from), depth);
  is_too_deep_ = depth == 0;
  const std::int64_t found = is_too_deep_ ? 0 : computed(n, s, beside, depth - 1);
  if (is_too_deep_) {
    postponed_.push_back({true, t.node(), beside, s});
  } else {
    seats_[s].numbers.set(t.node(), found);
  }
  return found;
}

std::int64_t ModelTable::computed(const NumberNode& n, Seat s, Seats beside, unsigned depth) {
  if (n.kind == NumberKind::if_then_else) {
    const bool is_first = (truths(n.condition, beside, depth) & only(s)) != 0;
    return number(is_first ? n.left : n.right, s, beside, depth);
  }
  const std::int64_t a = number(n.left, s, beside, depth), b = number(n.right, s, beside, depth);
  return is_too_deep_ ? 0 : folded(n.kind, n.left.width(), n.type, a, b);
}

// ---- bases

/// The last of the seat, its base, the base's base … under which the node has the same value, or the first that knows it.
inline ModelTable::Seat ModelTable::source(Seat s, std::uint32_t newest, Signature signature,
                                           Seats known) const {
  while ((known & only(s)) == 0) {
    const Occupant& o = seats_[s];
    if (o.changed.affects(newest, signature) || o.base_since == 0) break;
    if (since_[o.base] != o.base_since) break;
    s = o.base;
  }
  return s;
}

/// Stores what bases know already, and returns for which seats.
ModelTable::Seats ModelTable::inherited(std::uint32_t node, Cell& c, Seats of) {
  const std::uint32_t newest = terms_->newest(node);
  Seats done = 0, found = 0;
  each_seat(of & changed_after(newest), [&](Seat s) {
    const Seats from = only(source(s, newest, signatures_[node], c.known));
    done |= (c.known & from) != 0 ? only(s) : 0;
    found |= (c.known & c.truths & from) != 0 ? only(s) : 0;
  });
  store(c, done, found);
  return done;
}

ModelTable::Seats ModelTable::changed_after(std::uint32_t age) {
  Newer& known = newer_[age % newer_.size()];
  if (known.age != age || known.version != version_)
    known = {age, version_, seats_where(~Seats{0}, [&](Seat s) {
               return seats_[s].base_since != 0 && seats_[s].changed.oldest_ > age;
             })};
  return known.seats;
}

/// A node is made after its operands, so the two tables can be signed in the order of their indices.
void ModelTable::sign_new_nodes() {
  for (auto node = static_cast<std::uint32_t>(signatures_.size()); node < terms_->size(); ++node) {
    const FormulaNode n = terms_->node(node);
    Signature of = 0;
    if (n.kind == FormulaKind::conjunction) {
      of = signatures_[n.left_child().node()] | signatures_[n.right_child().node()];
    } else if (compares(n.kind)) {
      for (const NumberTerm side : {n.left, n.right})
        if (!side.is_literal()) sign_numbers(side.node() + std::size_t{1});
      of = signature(n.left) | signature(n.right);
    } else if (n.kind != FormulaKind::truth) {
      of = n.kind == FormulaKind::pick ? ChangedUnknowns::bit(ChoiceId(n.a), *terms_)
                                       : ChangedUnknowns::bit(BoolSymbol(n.a));
    }
    signatures_.push_back(of);
  }
  sign_numbers(terms_->number_count());
  pages_.resize(signatures_.size() / kPage + 1);
}

void ModelTable::sign_numbers(std::size_t count) {
  while (number_signatures_.size() < count) {
    const NumberNode& n =
        terms_->number_node(static_cast<std::uint32_t>(number_signatures_.size()));
    number_signatures_.push_back(n.kind == NumberKind::symbol
                                     ? ChangedUnknowns::bit(NumberSymbol(n.symbol))
                                     : signature(n.left) | signature(n.right) |
                                           signatures_[n.condition.node()]);
  }
}

}  // namespace heapsum::guard
