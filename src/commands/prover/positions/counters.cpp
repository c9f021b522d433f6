// SPDX-License-Identifier: Apache-2.0
#include "counters.hpp"

#include <algorithm>
#include <functional>
#include <ranges>

#include <heapsum/syntax/reach.hpp>

namespace heapsum::prover {

namespace {

/// A number that is always so near the length of an array is its capacity.
constexpr Wide kFewCells = 1 << 16;

bool is_small_step(const syntax::Program& program, syntax::ExprId value) {
  const auto* step = std::get_if<syntax::Arithmetic>(&program[value].node);
  if (step != nullptr && step->op == syntax::ArithmeticOp::subtract) return true;
  if (step != nullptr && step->op == syntax::ArithmeticOp::add) value = step->right;
  return std::holds_alternative<syntax::Integer>(program[value].node);
}

std::set<syntax::FieldOf> jumping_fields(const syntax::Program& program) {
  std::set<syntax::FieldOf> all;
  for (const syntax::ExprId e : syntax::CallGraph(program).code(program[program.entry].body))
    if (const auto* write = std::get_if<syntax::WriteField>(&program[e].node);
        write != nullptr && !is_small_step(program, write->value))
      all.insert(syntax::field_of(program, *write));
  return all;
}

}  // namespace

void bound_counters(const State& s, Value object, syntax::ClassId of, Positions& p) {
  const syntax::Program& program = p.m.program;
  Terms& t = p.t;
  const std::set jumping = jumping_fields(program);
  std::vector<Term> numbers, counters, lengths;
  for (std::size_t slot = 0; syntax::has_slot(program, of, syntax::FieldSlot(slot)); ++slot) {
    const syntax::FieldOf field = syntax::field_of(program, of, syntax::FieldSlot(slot));
    const syntax::Field& declared = syntax::field(program, field);
    if (declared.is_gap() || declared.is_ghost) continue;
    const syntax::Type type = declared.type.resolved;
    const Term value =
        p.m.heap.read(s.logs, {p.m.column(p.m.field(of, field.second)), object}).term;
    if (type.kind == syntax::Type::Kind::object && syntax::is_array(program, type.of))
      lengths.push_back(t.choice(t.equal(value, kZero), t.number(-1), p.m.length_of(value)));
    if (type.kind != syntax::Type::Kind::integer) continue;
    numbers.push_back(value);
    if (!jumping.contains(field)) counters.push_back(value);
  }
  const Term is_valid = t.both(p.m.paths.reached(s), t.no(t.equal(object.term, kZero)));
  const auto counts_in = [&](Term counter, Term length) {
    const Term unused = t.minus(length, counter);
    return p.solver.refutes(t.both(is_valid, t.less(unused, kZero))) &&
           !p.solver.refutes(t.both(is_valid, t.less(t.number(kFewCells), unused)));
  };
  // An index that always has a cell delimits no elements on its own.
  const auto delimits = [&](Term counter, Term length) {
    const Term has_cell = t.both(t.at_most(kZero, counter), t.less(counter, length));
    return counts_in(counter, length) && (!p.solver.refutes(t.both(is_valid, t.no(has_cell))) ||
                                          std::ranges::any_of(numbers, [&](Term other) {
                                            return other != counter && counts_in(other, length);
                                          }));
  };
  for (const Term counter : counters)
    if (std::ranges::any_of(lengths, std::bind_front(delimits, counter)))
      t.add_fact(counter, {t.implies(t.both(p.solver.bound(), is_valid),
                                     t.at_most(counter, t.number(Wide{1} << kBitsOfElements)))});
}

}  // namespace heapsum::prover
