// SPDX-License-Identifier: Apache-2.0
// Reading with deferred sets. The term t.f@w stands for the value set 𝕍𝕊 that the paper's read would list.
#include <map>

#include <heapsum/semantics/unknown.hpp>

#include "policies/deferred/accesses.hpp"
#include "policies/deferred/store.hpp"

namespace heapsum::semantics::deferred {

const guard::Access& Store::access(TermId base, FieldSlot f) {
  return field_access({s_.program, s_.bounds, view_.signature}, oracle_.kinds(c_.trace, base), f);
}

std::optional<Location> Store::private_holder(Location base, FieldSlot f) {
  if (term_at(view_, base) == guard::kAbsent) return base;
  const TermId t = representative(base);
  if (view_.terms[t].form != guard::Term::Form::object) return std::nullopt;
  const guard::Access& field = access(t, f);
  if (!field.may_be_known || is_published(view_, t, field.field)) return std::nullopt;
  return location_of(view_, t);
}

bool Store::may_be_same(TermId a, TermId b) {
  return oracle_.representative(c_.trace, b) == a ||
         !oracle_.contradicts(c_.trace, std::array{Fact{Fact::Form::same, a, b}});
}

guard::Place Store::place(Location base, FieldSlot f) {
  const TermId t = representative(base);
  const guard::Access& field = access(t, f);
  publish(field, t);
  WriteId w = view_.log(field.field).last();
  while (w != guard::kAtEntry) {
    w = oracle_.next_hit(c_.trace, t, w);
    if (w == guard::kAtEntry || may_be_same(t, view_.write(w).place.base)) break;
    w = view_.before(w);
  }
  return {&field, t, w};
}

const guard::TraceView::Read* Store::last_read(const guard::Place& at) {
  return oracle_.last_read(c_.trace, at.base, at.access->field);
}

std::optional<Value> Store::known_at(const guard::Place& at) {
  if (at.after != guard::kAtEntry) {
    const guard::Write& last = view_.write(at.after);
    if (oracle_.representative(c_.trace, last.place.base) == at.base)
      return value_of(view_, last.value);
  } else if (at.access->is_ghost) {
    return default_value(field_type(s_, ClassId(at.access->owner), FieldSlot(at.access->slot)));
  }
  const auto* read = last_read(at);
  if (read == nullptr) return std::nullopt;
  // A write of the value that was read changes nothing, whether or not it hits.
  for (WriteId w = at.after; w > read->place.after; w = view_.before(w))
    if (view_.write(w).value != read->value) return std::nullopt;
  return value_of(view_, read->value);
}

std::optional<Value> Store::known(Location base, FieldSlot f) {
  if (const auto holder = private_holder(base, f)) return c_.heap[*holder].fields[f.index()];
  return known_at(place(base, f));
}

std::optional<LocationSet> Store::private_holders(Location base, FieldSlot f) {
  if (!base.is_symbolic() || !view_.terms[base.index()].cases) return std::nullopt;
  LocationSet holders;
  // A select is newer than its cases, so each term is visited once, with its whole guard.
  std::map<TermId, Formula, std::greater<>> open{{term(base), guard::yes()}};
  for (const auto& [t, when] : open) {
    const Location l = location_of(view_, t);
    if (const auto cases = view_.terms[t].cases) {
      for (const auto& one : *cases) {
        Formula& reached = open.try_emplace(one.value, guard::no()).first->second;
        reached = s_.terms.either(reached, s_.terms.both(when, one.guard));
      }
      continue;
    }
    if (l.is_symbolic() || l.is_input()) return std::nullopt;
    const bool is_excluded = l.is_null() || f.index() >= c_.heap[l].fields.size() ||
                             oracle_.are_apart(c_.trace, term(base), t);
    if (!is_excluded && !private_holder(l, f)) return std::nullopt;
    holders.add(s_.terms, when, is_excluded ? Location::null() : l);
  }
  return holders;
}

std::optional<Value> Store::read_in_cases(Location base, FieldSlot f) {
  const auto holders = private_holders(base, f);
  if (!holders) return std::nullopt;
  LocationSet targets;
  std::optional<Value> value;
  for (const auto& [when, l] : *holders) {
    if (l.is_null()) {
      targets.add(s_.terms, when, l);
      continue;
    }
    const Value& own = c_.heap[l].fields[f.index()];
    const auto* r = std::get_if<Reference>(&own);
    if (r != nullptr) targets.add(s_.terms, when, r->location());
    value = value && r == nullptr ? if_then_else(s_.terms, when, own, *value) : own;
  }
  if (value && std::holds_alternative<Reference>(*value)) return Reference(select(targets));
  return value;
}

Value Store::read(Location base, FieldSlot f) {
  if (auto value = read_in_cases(base, f)) return *std::move(value);
  if (const auto holder = private_holder(base, f)) return c_.heap[*holder].fields[f.index()];
  const guard::Place at = place(base, f);
  if (auto value = known_at(at)) return *std::move(value);
  const syntax::Type type = field_type(s_, ClassId(at.access->owner), f);
  return type.is_reference() ? new_reference(at) : new_primitive(at, type);
}

Value Store::new_reference(const guard::Place& at) {
  guard::KindTable& table = view_.signature.kinds;
  guard::Term term{guard::Term::Form::read, at.access->all.admitted, at};
  if (at.after != guard::kAtEntry) term.kinds = table.join(term.kinds, view_.write(at.after).kinds);
  if (view_.terms[at.base].form == guard::Term::Form::select)
    term.kinds = table.join(term.kinds, guard::kOnlyNull);
  const auto* earlier = at.after != guard::kAtEntry ? last_read(at) : nullptr;
  if (earlier != nullptr) term.earlier = std::get<TermId>(earlier->value);
  const TermId t = add(std::move(term));
  if (view_.terms[t].earlier == guard::kNullTerm) initialise();
  if (!c_.ended()) oracle_.identify(c_.trace);
  return Reference(Location::symbolic(t));
}

Value Store::new_primitive(const guard::Place& at, syntax::Type type) {
  const guard::Content symbol = next_symbol(type);
  append(guard::Symbol{guard::Symbol::Form::read, symbol, at});
  if (at.access->slot == syntax::kLength.value &&
      syntax::has_length(s_.program, ClassId(at.access->owner)))
    bound_length(at, std::get<NumberTerm>(symbol));
  return value_of(view_, symbol);
}

void Store::bound_length(const guard::Place& at, NumberTerm length) {
  const Formula is_input = among(location_of(view_, at.base), &guard::Kind::is_input);
  const Formula admitted = s_.terms.implies(
      is_input,
      is_admitted_length(s_.program, s_.terms, s_.bounds, ClassId(at.access->owner), length));
  if (admitted.is_true()) return;
  append(guard::Literal{admitted, guard::Literal::Role::bound});
  c_.path = c_.path.with_fact(admitted, s_.ask(c_, admitted).model);
}

// RULE   deferred/read                                       ours
//   from   ⟨T φ η t (* $ f → k)⟩
//   when   t is not null: common/read-null has split that off
//          w is the last write of T to f whose base the literals of φ do not tell from t
//   to     ⟨T φ η v k⟩                    if w writes v to t itself, or v is a read of t.f and each later write wrote v
//          ⟨T + t.f@w φ′ η t.f@w k⟩       otherwise, with φ′ by deferred/initialise
//   also   a field of an allocated object is in the ordinary heap until deferred/publish
//          if t is a choice among such objects, v is the same choice among their fields
void read(const Step& s, Config& c, const Reference& r, FieldSlot f, syntax::ExprId) {
  Value value = Store(s, c).read(r.location(), f);
  if (c.ended()) return;
  c.yields(std::move(value));
  s.fired(RuleId::deferred_read, c);
}

}  // namespace heapsum::semantics::deferred
