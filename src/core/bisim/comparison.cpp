// SPDX-License-Identifier: Apache-2.0
// The values and heaps of two states under h.
#include "comparison.hpp"

#include <heapsum/base/match.hpp>

namespace heapsum::bisim {

using semantics::FieldSlot;
using semantics::Location;
using semantics::Reference;
using semantics::Unread;
using semantics::Value;

Relation Comparison::run() {
  compare_stack();
  if (!parting_) compare_heap();
  if (!parting_) ask_conditions();
  if (!parting_) ask_demands();
  // A parting that rests on an `unknown` is none.
  if (open_) return {Relation::Kind::open};
  return parting_ ? Relation{Relation::Kind::parted, *parting_} : Relation{Relation::Kind::related};
}

/// Of many allocated objects, only the new ones and those that the step assigns to are searched for changes. A stray write to
/// another one shows when it is read, or at the end of the path, where all are compared.
void Comparison::compare_heap() {
  constexpr std::size_t kMostSearched = 64;
  for (std::size_t i = 0; i < left_.heap.input_count(); ++i) compare_object(Location::input(i));
  std::size_t first = 0;
  const std::size_t old = before_ == nullptr ? 0 : before_->left.heap.made_count();
  if (!left_.ended() && old > kMostSearched && old <= left_.heap.made_count()) {
    first = old;
    for (const Location l : assigned_objects(words_.program(), before_->right)) compare_object(l);
  }
  for (std::size_t i = first; i < left_.heap.made_count(); ++i) compare_object(Location::made(i));
}

void Comparison::compare_object(Location l) {
  const semantics::Object& a = left_.heap[l];
  const semantics::Object& b = right_.heap[h_(l)];
  const bool is_old = before_ != nullptr && !left_.ended() &&
                      (l.is_input() || l.index() < before_->left.heap.made_count());
  if (parting_ || (is_old && &a == &before_->left.heap[l] && &b == &before_->right.heap[h_(l)]))
    return;
  if (!l.is_input() && a.of != b.of) {
    parting_ =
        Parting{words_.location(left_, l), words_.class_of(left_, l), words_.class_of(right_, l)};
    return;
  }
  for (std::size_t f = 0; f < a.fields.size(); ++f)
    if (words_.has_field(left_, l, FieldSlot(f)))
      compare(a.fields[f], b.fields[f],
              {.kind = Spot::Kind::field, .of = l, .field = FieldSlot(f)});
}

void Comparison::compare(const Value& a, const Value& b, const Spot& spot) {
  if (parting_) return;
  if (std::holds_alternative<Unread>(a)) return compare_unread(b, spot);
  if (a.index() != b.index()) return part(spot, a, b);
  if (const auto* r = std::get_if<Reference>(&a))
    return compare_reference(*r, std::get<Reference>(b), spot);
  guard::Formula equal;
  if (const auto* f = std::get_if<guard::Formula>(&a)) {
    equal = terms_.iff(h_.left()(*f), h_.right()(std::get<guard::Formula>(b)));
  } else {
    equal = terms_.same(h_.left()(std::get<guard::NumberTerm>(a)),
                        h_.right()(std::get<guard::NumberTerm>(b)));
  }
  if (equal.is_false()) return part(spot, a, b);
  if (!equal.is_true()) equalities_.push_back({equal, spot, a, b});
}

void Comparison::compare_reference(const Reference& a, const Reference& b, const Spot& spot) {
  if (!a.is_certain()) return part(spot, a, b);
  const Location image = h_(a.location());
  const guard::Formula picked = h_.right()(b.guard_of(image));
  if (picked.is_false()) return part(spot, a, b);
  if (!picked.is_true()) picked_.push_back({picked, spot, a, b});
  if (b.is_certain()) return;
  for (const auto& [guard, l] : b.stored_set()) {
    if (l == image) continue;
    const guard::Formula other = h_.right()(guard);
    if (other.is_true()) return part(spot, a, b);
    if (!other.is_false()) excluded_.push_back({other, spot, a, b});
  }
}

/// A field of the input that the left state has not read; a variable that neither has bound.
void Comparison::compare_unread(const Value& b, const Spot& spot) {
  if (std::holds_alternative<Unread>(b)) return;
  if (spot.kind != Spot::Kind::field) return part(spot, Unread{}, b);
  const Stand at{h_(spot.of), spot.field.index()};
  if (const auto* f = std::get_if<guard::Formula>(&b)) {
    const auto own = unknowns_.bools.find(at);
    if (own == unknowns_.bools.end()) return part(spot, Unread{}, b);
    equalities_.push_back(
        {terms_.iff(h_.right()(*f), terms_.symbol(own->second)), spot, Unread{}, b});
  } else if (const auto* t = std::get_if<guard::NumberTerm>(&b)) {
    const auto own = unknowns_.ints.find(at);
    if (own == unknowns_.ints.end()) return part(spot, Unread{}, b);
    const guard::NumberType type = right_.inputs.ints[own->second.index()].type;
    equalities_.push_back(
        {terms_.same(h_.right()(*t), terms_.symbol(own->second, type)), spot, Unread{}, b});
  } else {
    part(spot, Unread{}, b);
  }
}

void Comparison::part(const Spot& spot, const Value& a, const Value& b) {
  if (!parting_) parting_ = parting_at({{}, spot, a, b});
}

Parting Comparison::parting_at(const Demand& d) const {
  return {words_.spot(left_, d.spot), words_.value(left_, d.left), words_.value(right_, d.right)};
}

}  // namespace heapsum::bisim
