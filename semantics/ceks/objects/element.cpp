// SPDX-License-Identifier: Apache-2.0
// Elements of arrays, up to where the policies differ: the array is known not to be null, the index
// to be within its bounds, and what is stored to be one of its elements.
#include "ceks/rules.hpp"
#include "functions/functions.hpp"
#include "policies/policy.hpp"

namespace heapsum::semantics::ceks {

namespace {

using OnArray = std::function<void(Config&, const Reference& array)>;

// RULE   ceks/element-beyond                                 ours
//   from   ⟨L R φ η t (r at * → k)⟩
//   when   lengths are free;  t is within the length;  the elements are numbers or bools
//          φ′ = φ ∧ ¬∨ φ0 ∧ t < N over (φ0, l) ∈ L(r), l with room for N elements   may hold
//   to     ⟨L R φ′ η u k⟩                  u a fresh unknown
//   differs: such a path stands for more than the program does; it serves to show that nothing fails.
// RULE   ceks/element-cut                                    ours
//   when   the same, but the elements are references, or one is written: a frame condition would not see that
//   to     cut under φ′
void beyond_room(const Step& s, Config& c, ExprId at, const Reference& array) {
  const syntax::Type type =
      syntax::element_type(s.program, c.heap[objects_of(s, array)[0].value].of);
  if (type.is_reference() || std::holds_alternative<syntax::WriteElement>(s.program[at].node)) {
    c.ends({.kind = OutcomeKind::cut, .where = at, .bound = Bound::lengths});
    return s.fired(RuleId::ceks_element_cut, c);
  }
  c.yields(primitive_unknown(s.terms, c, {}, type));
  s.fired(RuleId::ceks_element_beyond, c);
}

void within_room(const Step& s, Config& c, ExprId at, const Reference& array, NumberTerm t,
                 const OnArray& then) {
  if (!s.bounds.is_length_free) return then(c, array);
  Formula has_room = guard::no();
  for (const auto& [guard, l] : objects_of(s, array)) {
    const auto room = NumberTerm::literal(static_cast<std::int32_t>(most_elements(c.heap[l])));
    has_room = s.terms.either(has_room, s.terms.both(guard, s.terms.less(t, room)));
  }
  const Event event{.kind = Event::Kind::bounds, .where = at, .left = array};
  s.decide(c, has_room, event, [&](Config& side, bool fits) {
    fits ? then(side, array) : beyond_room(s, side, at, array);
  });
}

// RULE   ceks/element-null                                   ours, design S6
//   from   ⟨L R φ η t (r at * → k)⟩        (x at t := *) with r = η(x)
//   when   φ′ = φ ∧ the guard of l_null in L(r)   may hold
//   to     null dereference under φ′
// RULE   ceks/element-out-of-bounds                          ours
//   when   n = a case for each (φ0, l) ∈ L(r), l ≠ l_null: R(l, length)
//          φ′ = φ ∧ (t < 0 ∨ n ≤ t)   may hold
//   to     index out of bounds under φ′; where its class has int fields bad-index and bad-length, they are t and n
void within_bounds(const Step& s, Config& c, ExprId at, const Reference& r, NumberTerm t,
                   const OnArray& then) {
  dereference(s, c, r, at, [&](Config& side, bool is_null, const Reference& array) {
    if (is_null) {
      raise(s, side, OutcomeKind::null_dereference, at);
      return s.fired(RuleId::ceks_element_null, side);
    }
    const NumberTerm n = s.policy.tests->length(s, side, array);
    const Formula within = s.terms.both(s.terms.less_equal(NumberTerm{}, t), s.terms.less(t, n));
    const Event event{.kind = Event::Kind::bounds, .where = at, .left = array};
    s.decide(side, within, event, [&](Config& one, bool is_within) {
      if (is_within) return within_room(s, one, at, array, t, then);
      using enum syntax::ErrorNumber;
      raise(s, one, OutcomeKind::index_out_of_bounds, at, {{index, t}, {length, n}});
      s.fired(RuleId::ceks_element_out_of_bounds, one);
    });
  });
}

// RULE   ceks/store-fails                                    ours
//   from   ⟨L R φ η v (x at t := * → k)⟩
//   when   x is declared as an array that may be one of a class below
//          fits = v is l_null, or ∨ φ0 ∧ φ1 over (φ0, l) ∈ L(η(x)), l an array of C, and
//                 (φ1, l′) ∈ L(v), l′ of class C or below;  φ′ = φ ∧ ¬fits   may hold
//   to     array store failure under φ′
void storable(const Step& s, Config& c, ExprId at, const Reference& array, const Value& v,
              const std::function<void(Config&, const Value&)>& then) {
  const auto* r = std::get_if<Reference>(&v);
  const ClassId declared = s.node<syntax::WriteElement>(at).declared;
  if (r == nullptr || s.program[declared].concrete.size() == 1) return then(c, v);
  identified(s, c, *r, [&](Config& known, const Reference& object) {
    const Event event{.kind = Event::Kind::class_test, .where = at, .left = object};
    s.decide(known, s.policy.tests->storable(s, known, array, object), event,
             [&](Config& side, bool fits) {
               if (fits) return then(side, object);
               raise(s, side, OutcomeKind::array_store, at);
               s.fired(RuleId::ceks_store_fails, side);
             });
  });
}

}  // namespace

void read_element(const Step& s, Config& c, const RightOf& k, const Value& index) {
  const NumberTerm t = std::get<NumberTerm>(index);
  within_bounds(s, c, k.at, std::get<Reference>(k.left), t,
                [&](Config& side, const Reference& array) {
                  s.policy.read_element(s, side, array, t, k.at);
                });
}

void write_element(const Step& s, Config& c, const RightOf& k, const Value& v) {
  const NumberTerm t = std::get<NumberTerm>(k.left);
  const auto x = std::get<Reference>(c.env[s.node<syntax::WriteElement>(k.at).array]);
  within_bounds(s, c, k.at, x, t, [&](Config& side, const Reference& array) {
    storable(s, side, k.at, array, v, [&](Config& one, const Value& fits) {
      s.policy.write_element(s, one, array, t, k.at, fits);
    });
  });
}

}  // namespace heapsum::semantics::ceks
