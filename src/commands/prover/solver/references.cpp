// SPDX-License-Identifier: Apache-2.0
#include "references.hpp"

#include <fmt/format.h>

namespace heapsum::prover {

namespace {

bool is_of_references(const z3::expr& e) { return !e.is_int() && !e.is_bool(); }

bool is_numeral_zero(const z3::expr& e) {
  int value = 1;
  return e.is_int() && e.is_numeral_i(value) && value == 0;
}

}  // namespace

z3::expr ReferenceTranslation::object(Wide number) {
  return context().constant(fmt::format("o{}", number).c_str(), sort());
}

z3::expr ReferenceTranslation::is_allocated(const z3::expr& reference) {
  return context().function("allocated", sort(), context().bool_sort())(reference);
}

z3::expr ReferenceTranslation::as_reference(const z3::expr& e) {
  if (is_of_references(e)) return e;
  return is_numeral_zero(e) ? object(0)
                            : context().function("object", context().int_sort(), sort())(e);
}

z3::expr ReferenceTranslation::as_number(const z3::expr& e) {
  return is_of_references(e) ? context().function("number", sort(), context().int_sort())(e) : e;
}

z3::expr ReferenceTranslation::compared(const z3::expr& low, const z3::expr& high) {
  if (is_numeral_zero(low) && is_of_references(high)) return !is_allocated(high);
  if (is_numeral_zero(high) && is_of_references(low)) return is_allocated(low) || low == object(0);
  return as_number(low) <= as_number(high);
}

z3::expr ReferenceTranslation::built(const Node& node, const z3::expr_vector& of) {
  if (node.op == Op::object) return object(node.constant);
  if (node.op == Op::at_most) return compared(of[0], of[1]);
  if (node.op == Op::equal && (is_of_references(of[0]) || is_of_references(of[1])))
    return as_reference(of[0]) == as_reference(of[1]);
  if (node.op == Op::choice && node.sort.is_reference)
    return z3::ite(of[0], as_reference(of[1]), as_reference(of[2]));
  if (node.op == Op::apply && node.sort.is_reference) {
    z3::sort_vector domain(context());
    for (const z3::expr& argument : of) domain.push_back(argument.get_sort());
    return context().function(context().int_symbol(static_cast<int>(node.constant)), domain,
                              sort())(of);
  }
  if (node.op == Op::apply) return Translation::built(node, of);
  z3::expr_vector numbers(context());
  for (const z3::expr& operand : of) numbers.push_back(as_number(operand));
  return Translation::built(node, numbers);
}

void ReferenceTranslation::add_range(const z3::expr& e, const Node& node, z3::solver& solver) {
  const Sort& of = node.sort;
  // Z3 would calculate with such a bound, which is slow, and no proof needs it.
  if (!of.is_reference && of.range.low == 0 && of.range.high > UINT32_MAX)
    return solver.add(e >= 0);
  if (!of.is_reference) return Translation::add_range(e, node, solver);
  if (node.op == Op::object) solver.add(as_number(e) == numeral(node.constant));
  if (of.range.low >= 0) solver.add(!is_allocated(e));
  if (of.range.high <= 0) solver.add(is_allocated(e) || e == object(0));
  if (of.is_nonzero) solver.add(e != object(0));
}

}  // namespace heapsum::prover
