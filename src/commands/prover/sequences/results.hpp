// SPDX-License-Identifier: Apache-2.0
// The results that a statement may claim of a call. A claim that does not fit the type of the result is kFalse.
#pragma once

#include <string>
#include <vector>

#include "statements.hpp"

namespace heapsum::prover {

struct ResultsOfCall {
  using Results = std::vector<Statement::Result>;

  const contents::Role& role;
  const Call& call;
  const Layout& layout;
  Container& c;

  [[nodiscard]] Term value(Typed wanted) const;
  [[nodiscard]] Term number(Term n) const { return value({{n}, {syntax::Type::Kind::integer}}); }
  [[nodiscard]] Term truth(Term b) const { return value({{b}, {syntax::Type::Kind::boolean}}); }
  /// The index is one of the old sequence.
  [[nodiscard]] Statement::Result element_at(Term index, std::string text) const;

  /// Adds those that only say that the method has done its work, unless they could pass for one of the given elements.
  [[nodiscard]] Results or_success(Results elements = {}) const;
  [[nodiscard]] Results failure() const;
  /// Returns those that stand for no element or index, each as a value of the choice. A number must be less than `below`.
  [[nodiscard]] Results no_value(const char* choice, Wide below = kMostSteps) const;
};

}  // namespace heapsum::prover
