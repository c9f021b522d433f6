// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/names.hpp"

#include <algorithm>

#include <heapsum/semantics/deferred.hpp>
#include <heapsum/semantics/numbers.hpp>

namespace heapsum::report {

using guard::Content;
using guard::Formula;
using guard::NumberTerm;

NameTable::NameTable(const syntax::Program& program, guard::Terms& terms, guard::TraceView& view,
                     Journal& journal)
    : program_(program),
      terms_(terms),
      view_(view),
      names_(journal),
      uses_(journal),
      index_(journal),
      cases_(journal),
      bools_(journal),
      numbers_(journal) {}

void NameTable::start() {
  carried_.clear();
  time_ = 0;
  object(semantics::Location::null(), guard::kOnlyNull);
}

std::size_t NameTable::KeyHash::operator()(const Name::Key& key) const {
  auto hash = static_cast<std::uint64_t>(key.form);
  hash = (hash << 32U | key.base) * 0x9E3779B97F4A7C15ULL;
  hash += (std::uint64_t{key.detail} << 32U | key.after) * 0xD6E8FEB86659FD93ULL;
  return hash ^ hash >> 29U ^ key.index.node();
}

template <typename Fill>
NameId NameTable::add(const Name::Key& key, Fill fill) {
  if (const NameId* id = index_.find(key)) return *id;
  Name& name = names_.emplace_back(key, time_);
  fill(name);
  return index_.set(key, size() - 1);
}

NameId NameTable::object(semantics::Location l, guard::KindSet kinds) {
  const NameId id = add({.detail = semantics::deferred::label_of(l)}, [&](Name& name) {
    name.location = l;
    name.kinds = kinds;
  });
  if (kinds != guard::kNoKind && names_[id].kinds != kinds) names_.edit(id).kinds = kinds;
  return id;
}

NameId NameTable::parameter(std::uint32_t slot) {
  return add({.form = Name::Form::parameter, .detail = slot}, [](Name&) {});
}

NameId NameTable::parameter(const Content& symbol) {
  const auto* f = std::get_if<Formula>(&symbol);
  const std::uint32_t number =
      f != nullptr ? terms_.node(*f).a : terms_.node(std::get<NumberTerm>(symbol)).symbol;
  const NameId id = add({Name::Form::parameter, static_cast<NameId>(symbol.index()), number},
                        [&](Name& name) { name.value = symbol; });
  (f != nullptr ? bools_ : numbers_).take(number, id);
  return id;
}

[[gnu::flatten]] NameId NameTable::read(const Name::Key& key, syntax::ClassId owner,
                                        syntax::FieldSlot slot) {
  return add(key, [&](Name& name) {
    const Name& base = names_[key.base];
    name.owner = owner;
    name.slot = slot;
    name.is_plain = base.is_plain && key.after == 0 && key.index.is_literal();
    name.hops = base.hops + 1;
  });
}

NameId NameTable::field(NameId base, const guard::Access& access, std::optional<NumberTerm> index) {
  const syntax::ClassId owner(access.owner);
  const syntax::FieldSlot slot(access.slot);
  if (syntax::is_array(program_, owner)) return field(base, owner, slot, index);
  return read({Name::Form::read, base, access.field}, owner, slot);
}

NameId NameTable::field(NameId base, syntax::ClassId owner, syntax::FieldSlot slot,
                        std::optional<NumberTerm> index) {
  if (!syntax::is_array(program_, owner) || slot == syntax::kLength)
    return read({Name::Form::read, base,
                 semantics::deferred::field_id(program_, view_.signature, owner, slot)},
                owner, slot);
  const NumberTerm at = index.value_or(NumberTerm::literal(std::int64_t{slot.value} - 1));
  if (at.is_literal() && at.value() >= 0)
    slot = syntax::element_slot(static_cast<std::size_t>(at.value()));
  // Arrays of references may be aliases across classes.
  const bool is_covariant = syntax::element_type(program_, owner).is_reference();
  return read(
      {Name::Form::read, base, is_covariant ? guard::kAbsent : kElements | owner.value, 0, at},
      owner, slot);
}

NameId NameTable::like(const Name& like, NameId base, std::uint32_t after) {
  return read({Name::Form::read, base, like.key.detail, after, like.key.index}, like.owner,
              like.slot);
}

NameId NameTable::select(Cases cases) {
  std::erase_if(cases, [&](const auto& one) { return one.guard.is_false(); });
  if (cases.empty()) return kNull;
  const auto sure = std::ranges::find(cases, guard::yes(), &guard::Cell<NameId>::guard);
  if (sure != cases.end()) cases.erase(sure + 1, cases.end());
  while (cases.size() > 1 && cases[cases.size() - 2].value == cases.back().value) cases.pop_back();
  if (cases.size() == 1) return cases[0].value;
  if (cases.size() == 2 && cases[0].guard.negated())
    cases = {{!cases[0].guard, cases[1].value}, cases[0]};
  cases_.push_back(std::move(cases));
  constexpr std::uint32_t kHopsOfSelect = 1U << 16U;
  const auto number = static_cast<std::uint32_t>(cases_.size() - 1);
  return add({.form = Name::Form::select, .detail = number}, [&](Name& name) {
    name.is_plain = false;
    name.hops = kHopsOfSelect;
  });
}

[[gnu::flatten]] NameId NameTable::find(const Content& v) const {
  if (const auto* id = std::get_if<NameId>(&v)) return *id;
  if (const auto* f = std::get_if<Formula>(&v)) {
    const guard::FormulaNode n = terms_.node(*f);
    return n.kind == guard::FormulaKind::symbol ? bools_[n.a] : guard::kAbsent;
  }
  const auto& t = std::get<NumberTerm>(v);
  if (t.is_literal() || terms_.node(t).kind != guard::NumberKind::symbol) return guard::kAbsent;
  return numbers_[terms_.node(t).symbol];
}

syntax::Type NameTable::type_of(NameId read) const {
  return syntax::field(program_, names_[read].owner, names_[read].slot).type.resolved;
}

bool NameTable::is_allocated(NameId id) const {
  return names_[id].location.is_object() && !names_[id].location.is_input();
}

Content NameTable::default_of(NameId read) const {
  const syntax::Type type = type_of(read);
  if (type.is_reference()) return kNull;
  return type.is_number() ? Content(semantics::literal(type, 0)) : guard::no();
}

Content NameTable::new_symbol(NameId id, const Content* traced) {
  const bool is_number = names_[id].key.form == Name::Form::read && type_of(id).is_number();
  Symbols& symbols = is_number ? numbers_ : bools_;
  if (traced) {
    const std::uint32_t own = is_number ? terms_.node(std::get<NumberTerm>(*traced)).symbol
                                        : terms_.node(std::get<Formula>(*traced)).a;
    if (own < Symbols::kFirstOwn && symbols[own] == guard::kAbsent) {
      symbols.take(own, id);
      return *traced;
    }
  }
  const std::uint32_t symbol = symbols.add(id);
  if (!is_number) return terms_.symbol(guard::BoolSymbol(symbol));
  return terms_.symbol(guard::NumberSymbol(symbol), semantics::number_type(type_of(id).kind));
}

[[gnu::flatten]] Content NameTable::value(NameId id, const Content* traced) {
  if (names_[id].value) return *names_[id].value;
  const bool is_primitive = names_[id].key.form == Name::Form::read && !type_of(id).is_reference();
  const Content made = is_primitive ? new_symbol(id, traced) : Content(id);
  names_.edit(id).value = made;
  return made;
}

NameId NameTable::simplest(NameId id) const {
  while (names_[id].equal) id = std::get<NameId>(*names_[id].equal);
  return id;
}

[[gnu::flatten]] Content NameTable::simplest(const Content& v) const {
  NameId id = find(v);
  if (id == guard::kAbsent || !names_[id].equal) return v;
  Content simpler = v;
  for (; id != guard::kAbsent && names_[id].equal; id = find(simpler)) {
    const auto* f = std::get_if<Formula>(&simpler);
    const Content& equal = *names_[id].equal;
    simpler = f != nullptr && f->negated() ? !std::get<Formula>(equal) : equal;
  }
  return simpler;
}

[[gnu::flatten]] NameId NameTable::use(NameId id) {
  id = simplest(id);
  uses_.set(id, uses_[id] + 1);
  return id;
}

[[gnu::flatten]] Content NameTable::use(const Content& v) {
  const NameId id = find(v);
  if (id == guard::kAbsent) return v;
  if (names_[id].equal) return use(simplest(v));
  uses_.set(id, uses_[id] + 1);
  return v;
}

Formula NameTable::atom_value(NameId atom, const Content* traced) {
  if (!names_[atom].value) names_.edit(atom).value = new_symbol(atom, traced);
  return std::get<Formula>(names_[atom].equal.value_or(*names_[atom].value));
}

[[gnu::flatten]] Formula NameTable::equation(NameId a, NameId b, const Content* traced) {
  if (a == b) return guard::yes();
  if (is_simpler(a, b)) std::swap(a, b);
  if (names_[a].key.form == Name::Form::object) return guard::no();
  // An access path of the input leads to no allocated object.
  const bool are_plain = names_[a].is_plain && names_[b].is_plain;
  if (are_plain && is_allocated(b)) return guard::no();
  const NameId atom = add({Name::Form::same, a, b}, [&](Name& name) {
    name.is_plain = are_plain;
    name.hops = names_[a].hops;
  });
  return atom_value(atom, traced);
}

Formula NameTable::among(NameId a, guard::KindSet kinds, const Content* traced) {
  if (names_[a].kinds != guard::kNoKind)
    return guard::constant(view_.signature.kinds.overlap(names_[a].kinds, kinds));
  // Which kinds the atom lists depends on the tests before it, so it keeps its place among them.
  const NameId atom = add({Name::Form::among, a, kinds}, [](Name& name) { name.is_plain = false; });
  return atom_value(atom, traced);
}

bool NameTable::is_simpler(NameId a, NameId b) const {
  const Name &x = names_[a], &y = names_[b];
  const bool is_object = x.key.form == Name::Form::object;
  if (is_object != (y.key.form == Name::Form::object)) return is_object;
  if (x.is_plain != y.is_plain) return x.is_plain;
  if (x.hops != y.hops) return x.hops < y.hops;
  return x.age != y.age ? x.age < y.age : a < b;
}

void NameTable::carry(const NameTable& from, NameId id) {
  const Name& old = from[id];
  set_time(old.age);
  if (old.key.form == Name::Form::object) {
    carried_[id] = object(old.location, old.kinds);
  } else if (old.key.form == Name::Form::parameter) {
    carried_[id] = old.key.base == 0 ? parameter(old.key.detail) : parameter(*old.value);
  } else {
    // A new name keeps its rank, so that no equation changes its direction and undoes the others.
    const NameId next = size();
    carried_[id] = like(old, use(carried_[old.key.base]), 0);
    if (carried_[id] == next) names_.edit(next).hops = old.hops;
  }
}

Content NameTable::carried(const NameTable& from, NameId id) {
  carried_.resize(from.size(), guard::kAbsent);
  const auto lacks_base = [&](NameId at) {
    return from[at].key.form == Name::Form::read && carried_[from[at].key.base] == guard::kAbsent;
  };
  if (carried_[id] == guard::kAbsent) {
    std::vector<NameId> bases;
    for (NameId at = id; lacks_base(at);) at = bases.emplace_back(from[at].key.base);
    for (; !bases.empty(); bases.pop_back()) carry(from, bases.back());
    carry(from, id);
  }
  return use(value(carried_[id], from[id].value ? &*from[id].value : nullptr));
}

}  // namespace heapsum::report
