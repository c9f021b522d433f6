// SPDX-License-Identifier: Apache-2.0
// The search for an input that the bounds leave out: a given term is fresh on it, and either its base has depth k, or its
// class has no room left in the scope.
#pragma once

#include <cstdint>
#include <vector>

#include "aliases/splits.hpp"

namespace heapsum::solver::aliases {

class Overflow {
 public:
  explicit Overflow(Workspace& ws) : ws_(ws) {}

  /// Bounds the depth of each class from above. Returns false if that shows the term to be within k.
  bool may_exceed_k(const Closure& c, TermId term, std::uint32_t k);
  /// Returns what keeps the term from exceeding k. Requires `may_exceed_k` at the start of the search.
  Split of_depth(Closure& c);
  /// Returns what keeps the terms before `end` from filling the scope.
  Split of_scope(const Closure& c, guard::Signature::Scope scope, TermId end);
  [[nodiscard]] std::uint32_t deepest_if_fresh(TermId t) const { return deepest_[t].if_fresh; }

 private:
  struct Deepest {
    std::uint32_t if_fresh = 0, any = 0;
  };
  struct Record {
    KindSet kinds;
    std::uint32_t depth;
  };

  Workspace& ws_;
  std::vector<Deepest> deepest_;  // by term
  std::vector<Record> records_;   // the deepest fresh term so far, by its kinds
  // The search has made the chain of bases fresh up to this term, which needs this depth. They are on the trail.
  TermId at_ = kNullTerm;
  std::uint32_t need_ = 0;
  Why why_ = 0;
};

}  // namespace heapsum::solver::aliases
