// SPDX-License-Identifier: Apache-2.0
// Shared terms over mathematical integers, booleans and uninterpreted functions, simplified by constants and intervals.
//
// A fact belongs to a term, and a query has the facts of the terms that occur in it. Facts and intervals hold on all paths: each
// run of the program must have an interpretation that satisfies all of them, also those of terms that it never computes.
#pragma once

#include <array>
#include <cstdint>
#include <unordered_map>
#include <vector>

#include <heapsum/base/id.hpp>
#include <heapsum/base/index_table.hpp>

namespace heapsum::prover {

__extension__ using Wide = __int128;
using Term = Id<struct TermTag>;
using Symbol = Id<struct FreeSymbolTag>;
/// Each allocation and each loop has a time of its own. The input has time 0.
using Time = std::int32_t;

inline constexpr Term kNoTerm{0}, kFalse{1}, kTrue{2}, kZero{3};

struct Range {
  Wide low = 0, high = 0;
};
inline constexpr Range kInts{INT32_MIN, INT32_MAX}, kLongs{INT64_MIN, INT64_MAX};
inline constexpr Range kSizes{0, INT32_MAX}, kUnits{0, UINT16_MAX};

/// The results of an uninterpreted function.
struct Sort {
  bool is_bool = false;
  Range range{};
  bool is_nonzero = false;
  bool is_reference = false;  // null is the number 0, which has no such mark
};

inline Sort reference_in(Range range) { return {.range = range, .is_reference = true}; }
inline constexpr Sort kBool{true};

enum class Op : std::uint8_t {
  truth,
  number,
  object,  // a number with a time
  apply,
  negation,
  conjunction,
  choice,
  equal,
  at_most,
  sum,
  product,  // with a constant
  floor     // of the quotient by a positive constant
};

struct Shape {
  Op op = Op::truth;
  Wide constant = 0;  // of `apply`: the symbol
  std::array<Term, 3> operands{};
  bool operator==(const Shape&) const = default;
};

struct Node : Shape {
  Sort sort{};
  Time time =
      0;  // of its newest symbol or object; it has one value in all iterations of later loops
};

struct Fact {
  Term formula;
  Term guess = kTrue;  // it holds only if this activation literal does
};

class Meter;

class Terms {
 public:
  /// Each new term is a step of the meter.
  explicit Terms(Meter& meter);

  /// Gives up on kNoTerm.
  [[nodiscard]] Node operator[](Term t) const;
  [[nodiscard]] bool is_constant(Term t) const;
  [[nodiscard]] std::size_t size() const { return nodes_.size(); }

  static Term truth(bool b) { return b ? kTrue : kFalse; }
  Term number(Wide n);
  Term object(Wide n, Time time);
  Symbol declare(Sort sort, Time time = 0);
  Term apply(Symbol f, std::array<Term, 3> arguments);
  Term fresh(Sort sort, Time time) { return apply(declare(sort, time), {}); }

  Term no(Term a);
  Term both(Term a, Term b);
  Term either(Term a, Term b) { return no(both(no(a), no(b))); }
  Term implies(Term a, Term b) { return no(both(a, no(b))); }
  Term choice(Term condition, Term a, Term b);
  Term equal(Term a, Term b) { return equal(a, b, kDepthOfCases); }
  Term at_most(Term a, Term b);
  Term less(Term a, Term b) { return no(at_most(b, a)); }
  Term between(Term low, Term a, Term high) { return both(at_most(low, a), at_most(a, high)); }

  Term sum(Term a, Term b);
  Term minus(Term a, Term b);
  Term times(Term a, Wide factor);
  Term floor(Term a, Wide divisor);
  /// Returns the number of the range that is congruent to `a`.
  Term wrapped(Term a, Range range);
  /// The caller knows that the term is within the range, whatever its symbols are.
  Term known_within(Term a, Range range);

  /// Returns the number of cases if the term chooses among a few constants, and otherwise 0.
  [[nodiscard]] int count_constants(Term t, int depth = 4) const;
  /// Takes such a term, and returns it without the cases that the condition excludes.
  Term where(Term condition, Term t);
  /// Returns the terms that the choices in `t` select from. It does not look into choices that are older than `time`.
  [[nodiscard]] std::vector<Term> cases_of(Term t, Time time = 0) const;

  void add_fact(Term about, Fact fact);
  [[nodiscard]] const std::vector<Fact>& facts_of(Term t) const;

 private:
  static constexpr int kDepthOfCases = 4;
  struct Offset {
    Term rest;  // kNoTerm for a constant
    Wide constant;
  };

  Term make(const Shape& shape, Sort sort, Time time = 0);
  Term equal(Term a, Term b, int depth);
  Term plain_sum(Term a, Term b);
  [[nodiscard]] Offset offset_of(Term a) const;

  Meter& meter_;
  std::vector<Node> nodes_;
  std::vector<std::pair<Sort, Time>> symbols_;
  IndexTable index_;  // of nodes_
  std::unordered_map<Term, std::vector<Fact>> facts_;
};

}  // namespace heapsum::prover
