// SPDX-License-Identifier: Apache-2.0
#include "values.hpp"

#include <algorithm>

namespace heapsum::equiv {

Formula Equality::same(const Held& a, const Held& b) {
  if (const auto* set = std::get_if<LocationSet>(&a))
    return same_references(*set, std::get<LocationSet>(b));
  if (const auto* f = std::get_if<Formula>(&a)) return terms_.iff(*f, std::get<Formula>(b));
  return terms_.same(std::get<NumberTerm>(a), std::get<NumberTerm>(b));
}

Formula Equality::same_argument(const Held& a, const Held& b) {
  const auto *was = std::get_if<LocationSet>(&a), *now = std::get_if<LocationSet>(&b);
  if (was == nullptr) return same(a, b);
  std::set<ClassId> classes;
  for (const auto& [set, heap] : {std::pair(was, &before_), std::pair(now, &after_)})
    for (const auto& [when, l] : *set)
      if (l.is_object()) classes.insert(heap->object(l).of);
  if (classes.size() != 1 || !syntax::is_array(schema_.program(), *classes.begin()))
    return same(a, b);
  return terms_.either(
      terms_.both(was->guard_of(Location::null()), now->guard_of(Location::null())),
      same_bytes(*was, *now, {}));
}

bool Equality::may_be_value(const HeapView& heap, Location l) {
  return l.is_object() && std::ranges::any_of(heap.classes(l), [&](const auto& c) {
           return is_value(schema_[c.value].shape) || schema_[c.value].is_value_based;
         });
}

Formula Equality::same_references(const LocationSet& a, const LocationSet& b) {
  Formula all = guard::no();
  for (const auto& [when, l] : a) {
    const bool is_shared = l.is_input() || !l.is_object();
    if (is_shared) all = terms_.either(all, terms_.both(when, b.guard_of(l)));
    if (!may_be_value(before_, l)) continue;
    for (const auto& [other_when, other] : b) {
      const Formula both = terms_.both(when, other_when);
      if (!both.is_false() && !(is_shared && other == l) && may_be_value(after_, other))
        all = terms_.either(all, terms_.both(both, same_value(l, other)));
    }
  }
  return all;
}

Formula Equality::same_value(Location a, Location b) {
  Formula all = guard::no();
  for (const auto& [when, of] : before_.classes(a))
    for (const auto& [other_when, other] : after_.classes(b)) {
      const Shape shape = schema_[of].shape;
      if (of == other && schema_[of].is_value_based)
        all = terms_.either(all, terms_.both(terms_.both(when, other_when), same_fields(a, b, of)));
      if (!is_value(shape) || shape != schema_[other].shape) continue;
      if (shape == Shape::constant ? schema_.enum_of(of) == schema_.enum_of(other) : of == other)
        all = terms_.either(all, terms_.both(terms_.both(when, other_when), same_value(a, b, of)));
    }
  return all;
}

/// An Optional of the input may contain itself.
Formula Equality::same_fields(Location a, Location b, ClassId of) {
  if (!comparing_.emplace(a, b).second) return guard::no();
  Formula all = guard::yes();
  for (const ComparedField& f : schema_[of].fields)
    if (!syntax::field(schema_.program(), of, f.slot).is_ghost && !f.is_hash)
      all = terms_.both(all, same(before_.at(a, f.slot), after_.at(b, f.slot)));
  comparing_.erase({a, b});
  return all;
}

/// Two objects whose contents the code never reads may have different ones.
Formula Equality::same_value(Location a, Location b, ClassId of) {
  const Shape shape = schema_[of].shape;
  const auto slot = schema_.slot(of, schema_[of].layout->content);
  if (!slot) return guard::no();
  if (shape != Shape::string) return same(before_.at(a, *slot), after_.at(b, *slot));
  const auto coder = schema_.slot(of, java::kCoder);
  return terms_.both(terms_.equal(before_.number(a, coder), after_.number(b, coder)),
                     same_bytes(before_.reference(a, slot), after_.reference(b, slot), {}));
}

Formula Equality::same_characters(Location a, Location b, ClassId of) {
  const auto count = schema_.slot(of, schema_[of].layout->size),
             coder = schema_.slot(of, java::kCoder);
  const auto value = schema_.slot(of, schema_[of].layout->content);
  const NumberTerm length = before_.number(a, count), width = before_.number(a, coder);
  const Formula same_size = terms_.both(terms_.equal(length, after_.number(b, count)),
                                        terms_.equal(width, after_.number(b, coder)));
  const LocationSet old_bytes = before_.reference(a, value), new_bytes = after_.reference(b, value);
  const Formula has_none =
      terms_.both(old_bytes.guard_of(Location::null()), new_bytes.guard_of(Location::null()));
  if (!count) return terms_.either(has_none, same_bytes(old_bytes, new_bytes, {}));
  const NumberTerm bytes =
      terms_.if_then_else(terms_.equal(width, NumberTerm{}), length, terms_.add(length, length));
  return terms_.both(same_size, terms_.either(has_none, same_bytes(old_bytes, new_bytes, bytes)));
}

/// Compares the first `count` bytes, or else the whole arrays. A missing array is equal to none.
Formula Equality::same_bytes(const LocationSet& a, const LocationSet& b,
                             std::optional<NumberTerm> count) {
  Formula all = guard::no();
  for (const auto& [when, l] : a) {
    if (l.is_symbolic()) all = terms_.either(all, terms_.both(when, b.guard_of(l)));
    if (!l.is_object()) continue;
    for (const auto& [other_when, other] : b) {
      if (!other.is_object()) continue;
      const NumberTerm length = before_.number(l, syntax::kLength);
      Formula equal = terms_.both(when, other_when);
      if (!count)
        equal = terms_.both(equal, terms_.equal(length, after_.number(other, syntax::kLength)));
      const std::size_t slots =
          std::min(before_.object(l).fields.size(), after_.object(other).fields.size());
      for (std::size_t f = 1; f < slots && !equal.is_false(); ++f) {
        const NumberTerm index = NumberTerm::literal(static_cast<std::int64_t>(f - 1));
        equal = terms_.both(equal, terms_.implies(terms_.less(index, count.value_or(length)),
                                                  same(before_.at(l, FieldSlot(f)),
                                                       after_.at(other, FieldSlot(f)))));
      }
      all = terms_.either(all, equal);
    }
  }
  return all;
}

}  // namespace heapsum::equiv
