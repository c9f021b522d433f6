// SPDX-License-Identifier: Apache-2.0
// Asks Z3 which guessed invariants hold [houdini], and then which conditions may be true.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "formulas/meter.hpp"
#include "formulas/terms.hpp"

namespace heapsum::prover {

/// A guessed invariant. The formulas assume it wherever `active` holds.
struct Candidate {
  Term active;
  Term broken;  // it is false at the loop's entry, or after an iteration
  Time nest;    // of the outermost loop around it
  bool is_measure = false;
  std::string text{};         // for people; empty if the source has no name for a part of it
  bool is_of_region = false;  // each read of its field instantiates it
};

class Houdini {
 public:
  /// Takes the literal of a guess that is broken, and returns whether to go on.
  using OnDrop = std::function<bool(Term)>;
  /// Returns whether a formula is true in a model.
  using Model = std::function<bool(Term)>;
  /// Returns more facts. A model counts only if there are none.
  using Refine = std::function<std::vector<Term>(const Model&)>;

  Houdini(const Terms& terms, Meter& meter);
  Houdini(const Houdini&) = delete;
  Houdini& operator=(const Houdini&) = delete;
  ~Houdini();

  /// Keeps the greatest set of candidates of which none can be broken while all are assumed.
  /// Returns false if it was stopped. No query may follow then.
  bool find_invariants(const std::vector<Candidate>& candidates, const OnDrop& on_drop);
  /// Takes the literal of a candidate that no query is to assume.
  void drop(Term guess);
  /// Returns for each condition whether it has a model in which the invariants hold.
  std::vector<bool> possible(const std::vector<Term>& conditions, const Refine& refine);
  /// Takes the literal of a candidate.
  [[nodiscard]] bool holds(Term guess) const;

 private:
  class Queries;
  std::unique_ptr<Queries> queries_;
};

}  // namespace heapsum::prover
