// SPDX-License-Identifier: Apache-2.0
// The atoms from which the lemmas of a predicate are made: flags, the tests of the invariant, and small differences between
// numbers of one dimension. The plainest come first.
#pragma once

#include "summaries/run/system.hpp"

namespace heapsum::unfold::trees {

/// A stage of the learner.
struct Language {
  std::size_t width;   // the most atoms in a lemma
  bool with_children;  // their numbers count too, and so do larger differences
};

struct Atoms {
  Exprs all{};                   // about the formals of the predicate
  ExprMap<std::string> names{};  // of the terms in them
};

class AtomFinder {
 public:
  AtomFinder(const Measures& m, const Dimensions& dimensions, const std::optional<Holes>& holes);

  [[nodiscard]] Atoms of(const Predicate& predicate, Language language) const;

 private:
  class Collection;

  const Measures& m_;
  const Dimensions& dimensions_;
  const std::optional<Holes>& holes_;
  /// By key: the tests of a number that has few values, about `own`. Such a number is compared with no other.
  std::map<std::size_t, Exprs> cases_;
  std::set<std::size_t> counters_;  // keys that count the nodes
};

/// Returns a formula in the words of the source.
std::string text_of(const Subject& subject, const Atoms& atoms, const Expr& formula);

}  // namespace heapsum::unfold::trees
