// SPDX-License-Identifier: Apache-2.0
// The scopes of an incremental solver. It keeps the formulas that a query shares with the one before, and introduces each term
// with its axiom in the first scope that needs it. Z3 and the written certificate both get their assertions from here.
#pragma once

#include "vocabulary.hpp"

namespace heapsum::certify {

class AssertionStack {
 public:
  explicit AssertionStack(Vocabulary& words) : words_(words) {}
  AssertionStack(const AssertionStack&) = delete;
  AssertionStack& operator=(const AssertionStack&) = delete;
  virtual ~AssertionStack() = default;

 protected:
  /// Makes these formulas the asserted ones.
  void move_to(std::span<const Term> formulas);
  /// Opens a scope without a formula. It must end before the next `move_to`, with the number that this returns.
  std::size_t begin_scope();
  void end_scope(std::size_t begun);
  /// Defines a term in the newest scope, unless an open one has it.
  void introduce(Term root);
  [[nodiscard]] Vocabulary& words() const { return words_; }
  /// The terms of the open scopes, operands first.
  [[nodiscard]] const std::vector<Term>& defined() const { return defined_; }

 private:
  virtual void push() = 0;
  virtual void pop(std::size_t scopes) = 0;
  virtual void define(Term t) = 0;
  virtual void add(Term formula) = 0;
  /// Gets the formula of the newest scope.
  virtual void assume(Term formula) { add(formula); }
  /// True if the term is defined without its operands.
  [[nodiscard]] virtual bool is_opaque(Term /*t*/) const { return false; }
  void forget_terms_from(std::size_t count);

  Vocabulary& words_;
  std::vector<std::pair<Term, std::size_t>>
      scopes_;  // a formula, and how many terms were defined before it
  std::vector<Term> defined_;
  std::vector<bool> is_defined_;
};

/// The text of a node in the export. Throws Undecided if SMT-LIB has no such operation.
std::string smt_text(const TermTable& terms, const Node& node, std::vector<std::string> operands);

}  // namespace heapsum::certify
