// SPDX-License-Identifier: Apache-2.0
// Answers to conjunctions of pure number formulas, which live here: is there a model, and where there is
// none, which of them contradict each other? No answer `unknown` is kept.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

#include <heapsum/guard/formula.hpp>
#include <heapsum/guard/model.hpp>
#include <heapsum/guard/oracle.hpp>
#include <heapsum/solver/chain.hpp>

#include "key.hpp"
#include "parts/small_sets.hpp"
#include "question.hpp"
#include "ranges/small_ranges.hpp"
#include "sat/arithmetic.hpp"
#include "support.hpp"
#include "z3/integer_core.hpp"
#include "z3/z3_core.hpp"

namespace heapsum::solver {

struct PartAnswer {
  guard::Answer answer = guard::Answer::unknown;
  std::vector<std::pair<Unknown, std::int64_t>> values;  // sat
  std::vector<guard::Formula> core;                      // unsat: some of what was asked
  std::string reason{};                                  // unknown: why
};

class PartTable {
 public:
  PartTable(const Limits& limits, Stats& stats);

  guard::Terms& terms() { return terms_; }
  /// Larger than what is asked again makes worth while.
  [[nodiscard]] bool is_full() const;
  const std::vector<Unknown>& unknowns(guard::Formula f);
  bool has_arithmetic(guard::Formula f) { return arithmetic_.needed(f) != Reasoning::orders; }
  /// Until the next question. `base`, the model of the path, is guessed first. `turn` is that of Question, for Z3.
  const PartAnswer& ask(std::span<const guard::Formula> formulas, const guard::ModelPtr& base,
                        unsigned turn = 0);

 private:
  PartAnswer answer(std::span<const guard::Formula> formulas, const guard::ModelPtr& base,
                    unsigned turn);
  bool guess(const Question& q, const guard::ModelPtr& base, PartAnswer& answer);
  bool enumerate(const Question& q, const guard::ModelPtr& base, PartAnswer& answer);
  bool fits(const Question& q, const guard::ModelPtr& model, PartAnswer& answer);
  bool balance(const Question& q, const guard::ModelPtr& base, PartAnswer& answer);
  bool solve_without_overflow(const Question& q, std::size_t sums, PartAnswer& answer);
  bool solve_in_integers(const Question& q, unsigned effort, PartAnswer& answer);
  PartAnswer solve_in_turns(const Question& q);
  PartAnswer solve_in_bit_vectors(Z3Core& z3, const Question& q);
  bool take(const Question& q, SmallRanges::Result found, PartAnswer& answer);
  bool refute_without_unneeded(const Question& q, std::vector<guard::Formula>& core);
  bool refute(std::vector<guard::Formula> formulas, std::vector<guard::Formula>& core);
  void shrink(std::vector<guard::Formula>& core);
  bool solve_in_ranges(const Question& q, std::uint64_t most_points, PartAnswer& answer);
  [[nodiscard]] std::size_t nodes_of(std::span<const guard::Formula> formulas) const;

  guard::Terms terms_;
  PartStats* stats_;
  std::uint64_t* counted_work_;
  Supports supports_;
  Arithmetic arithmetic_;
  guard::Evaluator evaluator_;
  SmallSets small_;
  SmallRanges ranges_;
  SharedContext context_;
  IntegerCore integers_;
  Z3Core z3_, of_turns_;
  Budget budget_;
  unsigned effort_;                                    // as in Limits
  unsigned first_effort_ = IntegerCore::kEffortOfTry;  // of the next try in linear integers
  std::unordered_map<std::uint32_t, std::vector<Unknown>> unknowns_;  // by code
  std::unordered_map<Key, PartAnswer, HashKey> known_;                // by codes, ascending
  std::unordered_set<std::uint32_t> unneeded_;  // by code: dropped from a recent core
  PartAnswer open_;
};

}  // namespace heapsum::solver
