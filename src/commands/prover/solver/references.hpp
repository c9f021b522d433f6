// SPDX-License-Identifier: Apache-2.0
// A translation in which references have a sort of their own. As integers, each would be a variable of Z3's simplex.
//
// Where a term uses a reference as a number or the other way round, an uninterpreted function converts it. The integers are a
// model of all that, so a refutation holds of them too.
#pragma once

#include "translation.hpp"

namespace heapsum::prover {

class ReferenceTranslation final : public Translation {
 public:
  using Translation::Translation;

  z3::expr built(const Node& node, const z3::expr_vector& of) override;

  /// Returns the reference with this number.
  z3::expr object(Wide number);
  z3::expr is_allocated(const z3::expr& reference);

 private:
  void add_range(const z3::expr& e, const Node& node, z3::solver& solver) override;
  z3::sort sort() { return context().uninterpreted_sort("Reference"); }
  z3::expr as_reference(const z3::expr& e);
  z3::expr as_number(const z3::expr& e);
  z3::expr compared(const z3::expr& low, const z3::expr& high);
};

}  // namespace heapsum::prover
