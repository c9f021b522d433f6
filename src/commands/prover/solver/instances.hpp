// SPDX-License-Identifier: Apache-2.0
// Decides formulas under facts about all numbers, by model-based instantiation. No query to Z3 has a quantifier.
//
// Promise: a formula without a model is false under the facts and the rules. A model satisfies only some instances, so it shows
// nothing, and only steers the next guess.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "houdini.hpp"

namespace heapsum::prover {

class ReferenceTranslation;

/// A fact about all values of one number.
struct Rule {
  /// An application of the symbol suggests values for the number.
  struct Trigger {
    Symbol symbol;
    std::function<std::vector<Term>(const Node& application)> values;
  };

  std::function<Term(Term)> instance;
  std::vector<Trigger> triggers{};
  Term anchor = kNoTerm;         // the rule is used only in queries that have this term
  std::vector<Term> points{};    // values that are tried in any case
  std::vector<Term> mentions{};  // terms that trigger as if the query had them
};

class Instances {
 public:
  using Model = Houdini::Model;

  Instances(Terms& terms, Meter& meter);
  Instances(const Instances&) = delete;
  Instances& operator=(const Instances&) = delete;
  ~Instances();

  void add(Rule rule) { rules_.push_back(std::move(rule)); }

  /// The generations of instances that a query tries. A statement about contents must also relate its own search to the method's.
  enum class Depth : std::uint8_t { shallow = 2, full = 5, of_contents = 8 };

  /// `premises` hold in this query alone.
  std::optional<Model> model_of(Term formula, std::span<const Rule* const> premises = {},
                                Depth depth = Depth::full);
  bool refutes(Term formula, std::span<const Rule* const> premises = {}) {
    return !model_of(formula, premises);
  }

  /// A literal that each query assumes. `needs_bound` says whether some refutation fails without it.
  [[nodiscard]] Term bound() const { return bound_; }
  [[nodiscard]] bool needs_bound() const { return needs_bound_; }

 private:
  class Query;

  Terms& t_;
  Meter& meter_;
  std::unique_ptr<ReferenceTranslation> z3_;
  std::deque<Rule> rules_;
  const Term bound_ = t_.fresh(kBool, 0);
  bool needs_bound_ = false;
};

}  // namespace heapsum::prover
