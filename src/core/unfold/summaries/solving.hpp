// SPDX-License-Identifier: Apache-2.0
// Finds lemmas under which the clauses of a method hold, and checks them. The proofs of the invariant and of contents share this.
#pragma once

#include <memory>
#include <type_traits>

#include "summaries/learn/learner.hpp"

namespace heapsum::unfold::trees {

/// The clauses of the method with one kind of arithmetic.
struct Attempt {
  Attempt(const Measures& m, Outline known, Overflow kind, const Claims* claims)
      : overflow(kind),
        outline(std::move(known)),
        system(clauses_of_method(m, outline, kind, claims)) {}

  Overflow overflow;
  Outline outline;
  System system;
};

struct Solved {
  std::shared_ptr<const Attempt> attempt;
  std::vector<Atoms> atoms;
  Solution solution;  // not checked yet; with claims, it has all lemmas that were found
};

/// Gives the variables that meet a key the class of the keys. Each use of one is an obligation, so a wrong guess only loses the proof.
void narrow_keys(Subject& subject, const Dimensions& dimensions);

/// Tries ever richer lemmas, and throws an `Unproved` after the last. The claims may be null.
Solved solved(const Measures& bounded, const Dimensions& dimensions, const Claims* claims);

/// Returns the lemmas at the uses of the clause, and then its facts.
Exprs premises_of(const Logic& logic, const Clause& clause, const Predicates& predicates,
                  const Solution& solution);

/// Each clause holds under the lemmas. A verdict rests on this, and not on the learner.
bool is_solved(Subject& subject, const Attempt& attempt, const Solution& solution);
void require_solved(Subject& subject, const Attempt& attempt, const Solution& solution);

/// Runs a proof, and turns each way in which it gives up into a value.
template <typename Proof>
Result<std::invoke_result_t<Proof>, Unproved> attempted(const Names& names, const Proof& proof) {
  try {
    return proof();
  } catch (Unproved& why) {
    return Failure{std::move(why)};
  } catch (const Misfit& misfit) {
    return Failure{
        Unproved{Unproved::Kind::misfit, sentence_of(misfit, names.method), misfit.where}};
  } catch (const z3::exception&) {
    return Failure{Unproved{Unproved::Kind::limit, "it reached its limit"}};
  }
}

}  // namespace heapsum::unfold::trees
