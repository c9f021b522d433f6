// SPDX-License-Identifier: Apache-2.0
// Replaces the symbols of formulas by other formulas and numbers, without recursion. Results are kept until `start_over`.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include <heapsum/guard/trace/entries.hpp>
#include <heapsum/guard/walk.hpp>

namespace heapsum::guard {

/// Builds a node from other operands.
Formula comparison_of(Terms& terms, FormulaKind kind, NumberTerm left, NumberTerm right);
NumberTerm rebuilt(Terms& terms, const NumberNode& n, Formula condition,
                   std::pair<NumberTerm, NumberTerm> operands);

class Substitution {
 public:
  struct Image {
    Content value;
    bool is_final =
        true;  // else the value is in the first table, and its own symbols are replaced too
  };
  using Leaf = std::function<Image(NodeRef symbol)>;
  /// Is told of each node that has got its image, after the nodes from which that was made.
  using Observer = std::function<void(NodeRef)>;

  Substitution(const Terms& from, Terms& to, Leaf leaf, Observer observer = {})
      : from_(from), to_(to), leaf_(std::move(leaf)), observer_(std::move(observer)) {}

  void start_over() { ++round_; }
  Formula operator()(Formula f);
  NumberTerm operator()(NumberTerm t);
  /// As `comparison_of` in the second table, with a cache of recent results.
  Formula comparison(FormulaKind kind, NumberTerm left, NumberTerm right);
  /// The number of nodes that were translated so far.
  [[nodiscard]] std::uint64_t work() const { return work_; }

 private:
  template <typename T>
  struct Memo {
    std::uint64_t round = 0;
    T image{};
  };

  struct Comparison {
    FormulaKind kind = FormulaKind::truth;
    NumberTerm left, right;
    Formula result;
  };

  void run();
  void translate_formula(std::uint32_t node);
  void translate_number(std::uint32_t node);
  /// Puts the operand on the stack if it has no image yet.
  bool is_ready(Formula f);
  bool is_ready(NumberTerm t);
  [[nodiscard]] Formula image(Formula f) const;
  [[nodiscard]] NumberTerm image(NumberTerm t) const;
  template <typename T>
  void replace(NodeRef symbol, std::vector<Memo<T>>& memos);

  const Terms& from_;
  Terms& to_;
  Leaf leaf_;
  Observer observer_;
  std::uint64_t round_ = 1, work_ = 0;
  std::vector<Memo<Formula>> formulas_;
  std::vector<Memo<NumberTerm>> numbers_;
  std::vector<NodeRef> stack_;
  std::vector<Comparison> recent_;  // by hash; the simplifier takes longer than all else here
};

}  // namespace heapsum::guard
