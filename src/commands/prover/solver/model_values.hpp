// SPDX-License-Identifier: Apache-2.0
// The values of terms in a model of Z3. The terms need not be known to Z3.
#pragma once

#include <array>
#include <map>
#include <unordered_map>
#include <utility>

#include "translation.hpp"

namespace heapsum::prover {

class ModelValues {
 public:
  ModelValues(const Terms& terms, Translation& z3, const z3::model& model)
      : t_(terms), z3_(z3), model_(model) {}

  /// A formula is 0 or 1.
  Wide of(Term t);
  [[nodiscard]] std::size_t size() const { return values_.size(); }

 private:
  Wide computed(const Node& node);
  Wide applied(const Node& node);

  const Terms& t_;
  Translation& z3_;
  z3::model model_;
  std::unordered_map<Term, Wide> values_;
  std::map<std::pair<Wide, std::array<Wide, 3>>, Wide> applications_;
};

}  // namespace heapsum::prover
