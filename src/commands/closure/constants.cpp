// SPDX-License-Identifier: Apache-2.0
#include "constants.hpp"

namespace heapsum::closure {

namespace {

/// Copies values with the objects that a call has allocated for them.
class ConstantCopier {
 public:
  ConstantCopier(World& world, const Heap& before, const Heap& after, Heap into)
      : world_(world), after_(after), into_(std::move(into)), first_new_(before.made_count()) {}

  void copy(Location holder, FieldSlot slot) { pending_.push_back({holder, holder, slot}); }

  /// Returns none if a value is not a constant.
  std::optional<Heap> result() && {
    while (!pending_.empty()) {
      const auto [from, to, slot] = pending_.back();
      pending_.pop_back();
      const std::optional<Value> value = copied(after_[from].fields[slot.index()]);
      if (!value) return {};
      into_.put(to, slot, *value);
    }
    return std::move(into_);
  }

 private:
  struct Field {
    Location from, to;
    FieldSlot slot;
  };

  std::optional<Value> copied(const Value& v) {
    if (const auto* n = std::get_if<NumberTerm>(&v); n && !n->is_literal()) return {};
    if (const auto* f = std::get_if<Formula>(&v); f && !f->is_constant()) return {};
    if (std::holds_alternative<semantics::Unread>(v)) return {};
    const Location l = location_of(v);
    if (!l.is_object() || l.index() < constants_) return v;
    const ClassFacts& of = world_.facts(after_[l].of);
    if (l.index() < first_new_ ||
        !(of.is_jdks || of.is_lambda || classfile::is_of_the_runtime(of.name)))
      return {};
    const auto [at, is_new] = copies_.try_emplace(l);
    if (is_new) {
      at->second = into_.add_made(after_[l]);
      for (std::size_t f = 0; f < after_[l].fields.size(); ++f)
        pending_.push_back({l, at->second, FieldSlot(f)});
    }
    return Reference(at->second);
  }

  World& world_;
  const Heap& after_;
  Heap into_;
  std::size_t first_new_, constants_ = into_.made_count();
  std::vector<Field> pending_{};
  std::map<Location, Location> copies_{};
};

}  // namespace

bool is_same_value(const Value& a, const Value& b) {
  if (a.index() != b.index()) return false;
  if (const auto* n = std::get_if<NumberTerm>(&a)) return *n == std::get<NumberTerm>(b);
  if (const auto* f = std::get_if<Formula>(&a)) return *f == std::get<Formula>(b);
  return location_of(a) == location_of(b);
}

const Heap& Constants::heap() {
  const std::vector<syntax::Field>& all = world_.program()[*world_.program().statics].fields;
  for (std::size_t f = heap_[kStatics].fields.size(); f < all.size(); ++f) {
    const syntax::Type type = all[f].type.resolved;
    const Value input = type.is_reference() ? Reference(Location::uninitialised()) : Value();
    heap_.put(kStatics, FieldSlot(f), all[f].is_ghost ? blank_of(type) : input);
  }
  return heap_;
}

Constants::Change Constants::absorb(const Heap& before, const Heap& after) {
  std::optional<ConstantCopier> copier;
  for (std::size_t n = 0; n <= heap_.made_count(); ++n) {
    const Location l = n == 0 ? kStatics : Location::made(n - 1);
    if (&before[l] == &after[l]) continue;
    const semantics::Fields &old = heap()[l].fields, &now = after[l].fields;
    for (std::size_t f = 0; f < now.size(); ++f) {
      if (is_same_value(old[f], now[f]) || (n == 0 && world_.facts(FieldSlot(f)).is_state))
        continue;
      if (!is_blank(old[f])) return Change::other;
      if (!copier) copier.emplace(world_, before, after, heap_);
      copier->copy(l, FieldSlot(f));
    }
  }
  if (!copier) return Change::none;
  std::optional<Heap> grown = std::move(*copier).result();
  if (!grown) return Change::other;
  heap_ = *std::move(grown);
  return Change::first_use;
}

}  // namespace heapsum::closure
