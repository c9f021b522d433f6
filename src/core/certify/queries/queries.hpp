// SPDX-License-Identifier: Apache-2.0
// The queries of a certificate. Each is asked once, counted, and written to the script.
#pragma once

#include <map>
#include <unordered_set>

#include <heapsum/certify/certifier.hpp>

#include "queries/prefixes.hpp"
#include "queries/script.hpp"
#include "queries/z3_session.hpp"

namespace heapsum::certify {

class Queries {
 public:
  Queries(Vocabulary& words, const Options& options, Counts& counts);

  Prefix extended(Prefix p, Term t) { return prefixes_.extended(p, t); }
  /// Returns an input on which the prefix holds and the claim does not. A query without an answer is counted as open.
  std::optional<semantics::InputHeap> counterexample(Prefix p, Term claim, const Flaw& otherwise);
  /// Returns nothing if there is none. Throws Undecided.
  std::optional<semantics::InputHeap> input_of(Prefix p);
  /// Returns null unless a certificate is written.
  [[nodiscard]] Script* script() const { return script_.get(); }
  /// Throws Undecided if a limit is reached.
  void check_limits() const;

 private:
  void charge_terms(std::span<const Term> formulas);
  bool has_sum(std::span<const Term> formulas);
  guard::Answer check(Numbers numbers, Depths depths, std::span<const Term> formulas);
  guard::Answer check_in_integers(Depths depths, std::span<const Term> formulas);
  bool is_refuted_without_depths(std::span<const Term> formulas);
  std::optional<semantics::InputHeap> solve(std::span<const Term> formulas);

  Vocabulary& words_;
  Options options_;
  Counts& counts_;
  Prefixes prefixes_;
  std::unordered_set<std::uint64_t> asked_;
  std::unordered_map<Term, std::uint32_t> nested_cases_;  // of the terms that were charged
  std::unordered_map<Term, bool> has_sum_;
  std::map<std::pair<Numbers, Depths>, std::unique_ptr<Z3Session>> sessions_;
  std::uint64_t opaque_wins_ = 0, opaque_losses_ = 0;
  std::unique_ptr<Script> script_;
};

}  // namespace heapsum::certify
