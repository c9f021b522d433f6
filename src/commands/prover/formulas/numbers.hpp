// SPDX-License-Identifier: Apache-2.0
// Javalite's operations on numbers. Linear ones are exact, and wrap around. The others, and all on floats, are uninterpreted
// functions, of which some bounds are known. A float is a number that stands for its bits.
#pragma once

#include <map>

#include <heapsum/syntax/ast.hpp>

#include "terms.hpp"

namespace heapsum::prover {

/// Requires a type of numbers.
Range range_of(syntax::Type type);

class Numbers {
 public:
  enum class Family : std::uint8_t { binary, unary, conversion, comparison, equality };
  struct Operation {
    Family family;
    int code;  // the operator
    syntax::Type::Kind from, to;
    auto operator<=>(const Operation&) const = default;
  };

  explicit Numbers(Terms& terms) : t_(terms) {}

  [[nodiscard]] const Terms& terms() const { return t_; }
  /// Returns null unless the node is an operation that stayed uninterpreted.
  [[nodiscard]] const Operation* operation_of(const Node& node) const;

  /// A remainder gets its value where the quotient is 0 or 1, as in a ring buffer.
  void know_small_quotients() { knows_small_quotients_ = true; }

  /// The result means nothing for a divisor of zero.
  Term binary(syntax::ArithmeticOp op, syntax::Type result, Term a, Term b);
  Term unary(syntax::UnaryOp op, syntax::Type from, syntax::Type to, Term a);
  Term converted(syntax::Type from, syntax::Type to, Term a);
  Term compared(syntax::CompareOp op, syntax::Type type, Term a, Term b);
  Term equal(syntax::Type type, Term a, Term b);

 private:
  Term uninterpreted(const Operation& operation, Sort sort, Term a, Term b = kNoTerm);
  Term uninterpreted(syntax::ArithmeticOp op, syntax::Type type, Term a, Term b);
  Term product(syntax::Type type, Term a, Term b);
  Term division(syntax::ArithmeticOp op, syntax::Type type, Term a, Term b);
  Term shifted(syntax::ArithmeticOp op, syntax::Type type, Term a, Term b);
  Term bitwise(syntax::ArithmeticOp op, syntax::Type type, Term a, Term b);

  Terms& t_;
  std::map<Operation, Symbol> symbols_;
  bool knows_small_quotients_ = false;
};

}  // namespace heapsum::prover
