// SPDX-License-Identifier: Apache-2.0
// The values of terms in a model of Z3. The terms need not be known to Z3.
#pragma once

#include <array>
#include <map>
#include <unordered_map>
#include <utility>

#include "references.hpp"

namespace heapsum::prover {

class ModelValues {
 public:
  ModelValues(const Terms& terms, ReferenceTranslation& z3, const z3::model& model)
      : t_(terms), z3_(z3), model_(model) {
    number_of(model_.eval(z3.object(0), true));
  }

  /// A formula is 0 or 1. A reference is 0 if it is null, and negative if it is allocated.
  Wide of(Term t);
  [[nodiscard]] std::size_t size() const { return values_.size(); }

 private:
  Wide computed(const Node& node);
  Wide asked(const Node& node);
  Wide number_of(const z3::expr& value);

  const Terms& t_;
  ReferenceTranslation& z3_;
  z3::model model_;
  std::unordered_map<Term, Wide> values_;
  std::map<std::tuple<Op, Wide, std::array<Wide, 3>>, Wide> answers_;
  std::unordered_map<unsigned, Wide> numbers_;  // by Z3's id of a reference
  std::map<Wide, z3::expr> references_;
};

}  // namespace heapsum::prover
