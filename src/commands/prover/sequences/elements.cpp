// SPDX-License-Identifier: Apache-2.0
#include "elements.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "formulas/substitution.hpp"

namespace heapsum::prover {

namespace {

bool are_of_one_sort(syntax::Type a, syntax::Type b) {
  return a.kind == b.kind || (is_whole_number(a) && is_whole_number(b));
}

/// Returns a call of `equals` that any object of the class can receive.
std::optional<syntax::ExprId> call_of_equals(const syntax::Program& program, syntax::ClassId of) {
  for (std::size_t e = 0; e < program.exprs.size(); ++e) {
    const auto* call = std::get_if<syntax::Invoke>(&program.exprs[e].node);
    if (call == nullptr || program.exprs[e].type.kind != syntax::Type::Kind::boolean) continue;
    const syntax::Method& callee = program[call->target];
    const bool takes_any = std::ranges::all_of(callee.parameters, [&](const syntax::Parameter& p) {
      return p.type.resolved.is_reference() && p.type.resolved.of == program.object;
    });
    const lower::MethodRole role = lower::role_by_name(callee.name);
    if (takes_any && lower::may_be_lowered_as("equals", callee.name) &&
        (call->of_class ? role == lower::MethodRole::on_anything
                        : role == lower::MethodRole::method && call->arguments.size() == 1 &&
                              syntax::is_subclass(program, of, program[call->object].type.of)))
      return syntax::ExprId(e);
  }
  return {};
}

/// The identity of a string or a box means nothing to a caller.
bool has_identity(const syntax::Program& program, const syntax::Roles& roles, syntax::ClassId of) {
  return !roles.values.contains(of) || roles.element_types.contains(of) ||
         (roles.ordinal && syntax::is_subclass(program, of, roles.ordinal->first));
}

}  // namespace

Term is_same_value(Container& c, const Logs& heap, Typed a, Typed b) {
  Terms& t = c.t;
  if (a.type.is_reference() == b.type.is_reference())
    return a.type.is_reference() || are_of_one_sort(a.type, b.type)
               ? t.equal(a.value.term, b.value.term)
               : kFalse;
  if (b.type.is_reference()) std::swap(a, b);
  Term some = kFalse;
  for (const syntax::FieldOf& content : c.task.boxes) {
    const Value box{a.value.term,
                    c.m.objects.common(a.value.kinds, c.m.objects.subtypes(content.first))};
    if (box.kinds == Kinds{} || c.type_of(content).kind != b.type.kind) continue;
    some = t.either(some, t.both(c.m.objects.is_among(a.value, box.kinds),
                                 t.equal(c.read(heap, box, content).term, b.value.term)));
  }
  return some;
}

Term Searches::is_index(Term index) const {
  return t_.both(t_.at_most(kZero, index), t_.less(index, layout_.length));
}

// PROVE prove/occurrence                                     ours
//   from   a test of the element at an arbitrary index of the input's sequence
//   to     a symbol for the first or last index that passes it, or for the length, and the rule that no nearer one does
//   also   if neighbours are in order, then so is each element with the one at that index
Term Searches::position_of(Term passes, From from) {
  const Term p = c_.any_index(), n = layout_.length;
  t_.add_fact(p, {t_.implies(t_.at_most(kZero, n), t_.at_most(p, n))});
  t_.add_fact(p, {t_.implies(t_.less(p, n), Substitution(t_, {{j_, p}})(passes))});
  Rule nearer = c_.p.rule_of(j_, t_.no(passes), [&t = t_, from, p, n](Term j) {
    return t.both(t.less(j, n),
                  from == From::front ? t.less(j, p) : t.either(t.less(p, j), t.equal(p, n)));
  });
  nearer.anchor = p;
  c_.p.solver.add(std::move(nearer));
  if (order() == Order::none) return p;
  const Term there = layout_.element(p).term;
  const Term is_in_order = t_.choice(t_.less(j_, p), t_.no(precedes(there, element_.term)),
                                     t_.no(precedes(element_.term, there)));
  Rule sorted = c_.p.rule_of(j_, is_in_order, [&t = t_, valid = c_.admitted, p, n](Term j) {
    return t.both(valid, t.both(t.less(j, n), t.less(p, n)));
  });
  sorted.anchor = p;
  c_.p.solver.add(std::move(sorted));
  return p;
}

Searches::Order Searches::order() {
  if (!is_whole_number(layout_.type)) return Order::none;
  const Term later = t_.sum(j_, t_.number(1)), next = layout_.element(later).term;
  if (c_.always(t_.implies(is_index(later), t_.at_most(element_.term, next)))) return Order::rising;
  return c_.always(t_.implies(is_index(later), t_.at_most(next, element_.term))) ? Order::falling
                                                                                 : Order::none;
}

Term Searches::precedes(Term a, Term b) {
  return order() == Order::rising ? t_.less(a, b) : t_.less(b, a);
}

Term Searches::place_of(Term number, Among among) {
  return position_of(among == Among::before_equals ? t_.no(precedes(element_.term, number))
                                                   : precedes(number, element_.term),
                     From::front);
}

/// Evaluates `sought.equals(element)` in the input. Returns nothing if that may fail, or is not a function of the two objects.
std::optional<Term> Searches::by_equals(Typed sought) {
  const syntax::Program& program = c_.m.program;
  const std::optional<syntax::ExprId> at = call_of_equals(program, sought.type.of);
  if (!at) return {};
  const auto& call = std::get<syntax::Invoke>(program[*at].node);
  std::vector operands{sought.value, element_};
  if (call.of_class) operands.insert(operands.begin(), Value{});
  const Term is_null = t_.equal(sought.value.term, kZero);
  State s{.is_dead = false, .logs = initialized_};
  c_.m.paths.assume(s, t_.no(is_null));
  const std::size_t obligations = evaluator_.result().obligations.size();
  const Time begin = c_.m.tick();
  const Value result = evaluator_.invoke(s, *at, call, std::move(operands));
  const auto is_impossible = [&](const Evaluation::Reached& r) {
    return c_.always(t_.no(t_.both(is_index(j_), r.when)));
  };
  if (s.is_dead || t_[result.term].time >= begin ||
      !std::ranges::all_of(std::span(evaluator_.result().obligations).subspan(obligations),
                           is_impossible))
    return {};
  return t_.choice(is_null, t_.equal(element_.term, kZero), result.term);
}

std::vector<Found> Searches::occurrences(Typed sought, From from) {
  const syntax::Type type = layout_.type;
  // Equal floats need not have the same bits.
  if (type.is_floating() || sought.type.is_floating()) return {};
  const Term is_same = is_same_value(c_, {}, sought, {element_, type});
  if (!type.is_reference() || !sought.type.is_reference()) return {{position_of(is_same, from)}};
  std::vector<Found> all;
  if (const std::optional<Term> equals = by_equals(sought))
    all.push_back({position_of(*equals, from), "equals"});
  const syntax::Roles& roles = c_.task.method.roles;
  if (has_identity(c_.m.program, roles, type.of) &&
      has_identity(c_.m.program, roles, sought.type.of))
    all.push_back({position_of(is_same, from), "=="});
  return all;
}

}  // namespace heapsum::prover
