// SPDX-License-Identifier: Apache-2.0
#include "reference/operators.hpp"

#include <heapsum/certify/certifier.hpp>

namespace heapsum::certify {
namespace {

using guard::NumberKind;

/// Overloads have a suffix.
std::string plain_name(const syntax::Method& m) { return m.name.substr(0, m.name.find('-')); }

/// The machine runs the body of a method that has the name of an intrinsic and other types.
bool is_known(const syntax::Program& program, const syntax::Method& m) {
  static constexpr std::array kKnown{"select ZIII", "select ZJJJ", "select ZZZZ",  "select ZLLL",
                                     "less IIZ",    "less JJZ",    "between IIIZ", "both ZZZ",
                                     "either ZZZ",  "same LLZ",    "isA LLZ"};
  const auto letter = [&](syntax::Type type) {
    if (type.is_reference()) return is_array(program, type.of) ? '[' : 'L';
    if (type.kind == syntax::Type::Kind::long_integer) return 'J';
    return type.is_floating() ? 'F' : type.is_number() ? 'I' : 'Z';
  };
  std::string signature = plain_name(m) + ' ';
  for (const syntax::Parameter& p : m.parameters) signature += letter(p.type.resolved);
  signature += letter(m.result.resolved);
  const auto is_result = [&](std::size_t i) {
    return m.parameters[i].type.resolved == m.result.resolved;
  };
  return m.kind == syntax::Method::Kind::of_class && std::ranges::count(kKnown, signature) > 0 &&
         (plain_name(m) != "select" || (is_result(1) && is_result(2)));
}

}  // namespace

Term computed(TermTable& terms, syntax::ArithmeticOp op, Term a, Term b) {
  static constexpr std::array kKinds{
#define BINARY(name, ...) NumberKind::name,
#include <heapsum/syntax/operators.def>
  };
  // Only the distance of a shift may have another width.
  return terms.operation(kKinds.at(static_cast<std::size_t>(op)),
                         {a, terms.converted(b, terms.width(a))});
}

Term computed(TermTable& terms, syntax::CompareOp op, Term a, Term b) {
  switch (op) {
    case syntax::CompareOp::less: return terms.less(a, b);
    case syntax::CompareOp::less_equal: return terms.less_equal(a, b);
    case syntax::CompareOp::greater: return terms.less(b, a);
    case syntax::CompareOp::greater_equal: break;
  }
  return terms.less_equal(b, a);
}

Term computed(TermTable& terms, syntax::UnaryOp op, Term a) {
  const guard::NumberType width = terms.width(a);
  switch (op) {
    case syntax::UnaryOp::negate:
      return terms.operation(
          NumberKind::subtract,
          {terms.literal(is_float(width) ? negative_zero(width) : literal_of(width, 0)), a});
    case syntax::UnaryOp::complement:
      return terms.operation(NumberKind::bit_xor, {a, terms.literal(literal_of(width, -1))});
    case syntax::UnaryOp::square_root: return terms.operation(NumberKind::square_root, {a});
    case syntax::UnaryOp::absolute: return terms.operation(NumberKind::absolute, {a});
    case syntax::UnaryOp::bits:
    case syntax::UnaryOp::from_bits: break;
  }
  return terms.operation(NumberKind::bit_cast, {a});
}

Term computed(Vocabulary& words, const syntax::Method& intrinsic, std::span<const Term> x) {
  TermTable& terms = words.terms;
  const std::string name = plain_name(intrinsic);
  if (name == "select") return terms.cases({x[0], x[1], x[2]});
  if (name == "less") return terms.less(x[0], x[1]);
  if (name == "between")
    return terms.all({terms.less_equal(x[1], x[0]), terms.less_equal(x[0], x[2])});
  if (name == "both") return terms.all({x[0], x[1]});
  if (name == "either") return terms.any({x[0], x[1]});
  if (name == "same") return terms.same(x[0], x[1]);
  HS_CHECK(name == "isA");
  return words.is_instance(x[0], intrinsic.parameters[1].type.resolved.of);
}

void keep_known_intrinsics(syntax::Program& program) {
  for (syntax::Method& m : program.methods) m.is_intrinsic = m.is_intrinsic && is_known(program, m);
}

}  // namespace heapsum::certify
