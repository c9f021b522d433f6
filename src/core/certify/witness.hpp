// SPDX-License-Identifier: Apache-2.0
// One input of a path: the values of terms on it, and the concrete machine's run.
#pragma once

#include "vocabulary.hpp"

namespace heapsum::certify {

class Witness {
 public:
  Witness(Vocabulary& words, const semantics::InputHeap& input) : words_(words), input_(input) {}

  [[nodiscard]] bool is_well_typed() const;
  /// Returns a constant.
  Term value(Term root);
  /// True if the concrete machine takes the decisions of the path, and ends with its outcome and this result. A cut path has only
  /// the first decisions of the run.
  bool runs_as(const semantics::Config& ended, std::optional<Term> result);

 private:
  [[nodiscard]] bool fits(const semantics::InputValue& v, syntax::Type type) const;
  Term constant(const semantics::InputValue& v, syntax::Type type);
  Term evaluated(Node node);
  Term result_of(const semantics::Config& concrete);

  Vocabulary& words_;
  const semantics::InputHeap& input_;
  std::unordered_map<Term, Term> values_;
};

}  // namespace heapsum::certify
