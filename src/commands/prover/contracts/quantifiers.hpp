// SPDX-License-Identifier: Apache-2.0
// The quantifiers and sums that an evaluation has passed. The formula has only a symbol for each. When the solver finds a model,
// those on the model's path are instantiated at the array indices and witnesses of that path. Each instance is a true fact.
#pragma once

#include <deque>
#include <functional>
#include <set>
#include <utility>
#include <vector>

#include "solver/houdini.hpp"
#include "state/memory.hpp"

namespace heapsum::prover {

/// In each run that reaches the state, the body returns at each index of the range, and writes no older object.
struct Quantifier {
  State state;
  syntax::ExprId at;
  syntax::MethodId body;  // takes the function and an index
  Term first, last;
  Value function;
  Term value;  // a truth value that the body has at each index, or the sum of its values
};

class Quantifiers {
 public:
  /// Returns a formula that can be satisfied if the body returns the value at the index.
  using Returns = std::function<Term(const Quantifier&, Term index, Term value)>;
  struct Mark {
    std::size_t quantifiers, indices;
  };

  Quantifiers(Memory& m, Returns returns) : m_(m), t_(m.t), returns_(std::move(returns)) {}

  void add(Quantifier q) { all_.push_back(std::move(q)); }
  void note_index(const State& s, Term index);
  [[nodiscard]] Mark mark() const { return {all_.size(), indices_.size()}; }
  void undo(const Mark& m);

  /// Returns new facts about the path of a model. There are only finitely many.
  std::vector<Term> instances(const Houdini::Model& is_true);
  [[nodiscard]] bool empty() const { return all_.empty(); }

 private:
  struct Index {
    Term term, when;
    int generation;  // an instance at an index of generation n uses indices of generation n + 1
  };

  void instantiate(const std::vector<std::size_t>& passed, const Houdini::Model& is_true);
  void add_instance(const Quantifier& q, Term index, Term value);
  Term summand(const Quantifier& q, Term index);
  void relate_sums(const Quantifier& a, const Quantifier& b);

  Memory& m_;
  Terms& t_;
  Returns returns_;
  std::deque<Quantifier> all_;  // an instance adds the nested ones
  std::vector<Index> indices_;
  int generation_ = 0;
  std::set<std::pair<std::size_t, Term>> instantiated_;
  std::set<std::pair<std::size_t, std::size_t>> related_;
  std::vector<Term> facts_;
};

}  // namespace heapsum::prover
