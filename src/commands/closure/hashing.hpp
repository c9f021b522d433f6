// SPDX-License-Identifier: Apache-2.0
// The facts that a state keeps about the bits and remainders of its numbers, such as the bucket of a hash code.
//
// Each fact is a conjunct of the path, or the equation of a stored number with its own term. So the path implies it, and the
// state still stands for each heap at the end of the path.
#pragma once

#include <compare>
#include <map>
#include <set>
#include <vector>

#include <heapsum/guard/trace/substitution.hpp>

#include "run.hpp"

namespace heapsum::closure {

/// A formula about two numbers of a state, by their indices. The two are one, unless `number` is computed from `source`.
struct HashFact {
  std::size_t number = 0, source = 0;
  Formula holds{};  // its symbols 0 and 1 stand for them
  auto operator<=>(const HashFact&) const = default;
};

class Hashing {
 public:
  struct Kept {
    std::vector<HashFact> facts{};  // sorted
    std::set<Formula> conjuncts{};  // of the path, which the facts restate
    std::vector<NumberTerm>
        ordered{};         // the numbers, with a new symbol for each that needs no order
    Relations elements{};  // of the run, and what their hash codes add
  };

  explicit Hashing(World& world);
  Hashing(const Hashing&) = delete;
  Hashing& operator=(const Hashing&) = delete;

  Kept facts_of(const Run& run, const std::vector<NumberTerm>& numbers);
  void assume_facts(Run& run, const std::vector<NumberTerm>& numbers,
                    const std::vector<HashFact>& facts);

 private:
  using Joined = std::map<std::pair<std::size_t, std::size_t>, Formula>;  // by number and source

  void move_to_sources(const std::vector<NumberTerm>& numbers, Joined& joined);
  void replace_order_of_mixed_codes(const Run& run, const std::vector<NumberTerm>& numbers,
                                    Kept& kept);
  std::optional<NumberTerm> hashed_symbol(guard::NodeRef root);
  std::optional<HashFact> equation(NumberTerm stored, NumberTerm term,
                                   const std::vector<NumberTerm>& numbers);
  std::optional<HashFact> fact_in(Formula conjunct, const std::vector<NumberTerm>& numbers);
  NumberTerm variable(std::uint32_t n, NumberTerm like);
  guard::Substitution& renaming(std::map<NumberTerm, NumberTerm> images);
  HashFact canonical(HashFact fact, const std::vector<NumberTerm>& numbers);

  World& world_;
  bool is_on_;
  std::map<NumberTerm, NumberTerm> images_{};
  guard::Substitution substitution_;
  /// By the variables of the formulas.
  std::map<std::pair<NumberTerm, NumberTerm>, std::map<Formula, Formula>> representatives_{};
};

}  // namespace heapsum::closure
