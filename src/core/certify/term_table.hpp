// SPDX-License-Identifier: Apache-2.0
// The terms of a certificate: the nodes of the SMT-LIB export, in one table for all paths.
//
// Equal terms are one node, so most claims of the engine are the very term that the reference interpreter makes, and need no query.
// The table is trusted. It therefore only computes with constants and applies the laws of `not`, `and`, `=` and `ite`.
#pragma once

#include <deque>
#include <stdexcept>
#include <unordered_map>

#include <heapsum/guard/formula.hpp>
#include <heapsum/report/graph.hpp>

namespace heapsum::certify {

using Term = report::PathGraph::Index;
using Node = report::PathGraph::Node;
using Kind = report::PathGraph::Kind;
using Sort = report::PathGraph::Sort;
inline constexpr Term kTrue = 0, kFalse = 1, kNull = 2;

/// A check cannot be made. The text says why.
struct Undecided : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A name under which the written certificate states its operand. Only that file has such terms.
inline bool is_stated_name(const Node& n) {
  return n.kind == Kind::parameter && !n.operands.empty();
}

/// A parameter, or a cell of the heap at entry.
inline bool is_unknown(const Node& n) {
  return (n.kind == Kind::parameter && !is_stated_name(n)) || n.kind == Kind::field ||
         n.kind == Kind::element;
}

/// Visits the nodes from the root down that are not done, operands first. A visit must make its node done.
void post_order(const auto& nodes, Term root, const auto& is_done, const auto& visit) {
  std::vector<Term> stack{root};
  while (!stack.empty()) {
    const Term t = stack.back();
    if (!is_done(t)) {
      for (const Term operand : nodes[t].operands)
        if (!is_done(operand)) stack.push_back(operand);
      if (stack.back() != t) continue;
      visit(t);
    }
    stack.pop_back();
  }
}

class TermTable {
 public:
  TermTable();

  const Node& operator[](Term t) const { return nodes_[t]; }
  /// Adds the node as it is.
  Term verbatim(Node node);
  /// Adds the node through the functions below.
  Term simplified(Node node);
  /// No law looks through the name, so a claim about it stays one if somebody edits its definition.
  Term named(std::string name, Term t);

  Term negation(Term a);
  Term all(std::vector<Term> parts);
  Term any(std::vector<Term> parts);
  Term implies(Term a, Term b) { return negation(all({a, negation(b)})); }
  /// Takes guard, value, guard, value, …, last value.
  Term cases(const std::vector<Term>& parts);
  Term same(Term a, Term b);
  Term differ(Term a, Term b) { return negation(same(a, b)); }

  Term literal(guard::NumberTerm value);
  Term integer(std::int64_t value) { return literal(guard::NumberTerm::literal(value)); }
  [[nodiscard]] guard::NumberType width(Term t) const { return width_of(nodes_[t].type); }
  Term equal(Term a, Term b);
  Term less(Term a, Term b);
  Term less_equal(Term a, Term b);
  Term operation(guard::NumberKind kind, std::vector<Term> operands);
  Term converted(Term a, guard::NumberType to);

  /// The object with this index in a semantics::InputHeap.
  Term input_object(const std::string& of, std::size_t index);
  Term allocated_object(const std::string& of, std::size_t number);
  Term has_class(Term reference, const std::string& of);
  Term is_allocated(Term reference);
  /// The predicate behind `is_allocated`, as a field without an owner.
  Term allocation_mark(Term reference);

  /// How many nodes were looked up so far.
  [[nodiscard]] std::uint64_t lookups() const { return lookups_; }

 private:
  [[nodiscard]] bool is_constant(Term t) const;
  [[nodiscard]] guard::NumberTerm number(Term t) const;

  std::deque<Node> nodes_;
  std::vector<bool> may_be_allocated_;
  std::unordered_multimap<std::size_t, Term> by_hash_;
  guard::Terms arithmetic_;  // gets only literals, as in a concrete run
  std::uint64_t lookups_ = 0;
};

}  // namespace heapsum::certify
