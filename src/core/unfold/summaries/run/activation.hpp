// SPDX-License-Identifier: Apache-2.0
// One path through the entry, or through the body of one recursion. It gives the evaluator a heap, and turns each recursive
// call (calls.cpp) and each loop (loops.cpp) into clauses.
#pragma once

#include "invariant/evaluator.hpp"
#include "summaries/heap/whole.hpp"
#include "summaries/run/system.hpp"

namespace heapsum::unfold::trees {

/// A signature has changed, so the clauses so far are void.
struct Restart {};

class Activation final : public Effects {
 public:
  struct Shared {
    const Measures& measures;
    Outline& outline;
    System& system;
    Overflow overflow;
    const Claims* claims;               // may be null
    std::vector<RecursionId> called{};  // the recursions whose bodies need clauses
  };

  Activation(Shared& shared, Path& path);

  void run_entry();
  void run_recursion(RecursionId id);

 private:
  using Role = Signature::Role;

  /// A loop whose iteration is running.
  struct Iteration {
    RecursionId id;
    Places fixed;            // the places that no iteration changes
    Exprs first_values;      // of its variables
    Expr rank;               // at the start of the iteration
    std::deque<Cell> frame;  // the cells that it was not given
    std::size_t version;     // of the forest
    std::set<std::size_t> apart{};
  };

  // activation.cpp
  Expr known(const Expr& condition) override { return path_.known(condition); }
  void write(const syntax::WriteField& e, const Expr& holder, const Expr& value,
             const Expr& guard) override;
  std::optional<Expr> allocated(syntax::ClassId of) override;
  Expr same(const Expr& a, const Expr& b) override;
  Expr unknown(syntax::Type type) override { return forest_.unknown(type); }
  std::optional<Expr> instead_of(syntax::MethodId m, const Exprs& arguments,
                                 const Expr& guard) override;
  Expr read(const Field& f, const Expr& holder);
  void fail(const Site& site, const Expr& guard);
  void write_own(const Field& f, const Expr& value);
  /// Returns the value as a field, an argument or a result can hold it.
  Expr stored(const Expr& value, syntax::Type type);
  /// Returns the cell that a reference is, if it is one.
  Expr entered(const Expr& node);
  /// Returns the measure of the whole tree.
  Measure require_invariant(const std::string& what);

  // claims.cpp
  void claim_on_return(const Measure& tree, const Expr& result);
  void claim_unchanged(const Measure& tree);
  void claim_on_throw();

  // signatures.cpp
  Signature& signature_of(RecursionId id);
  void raise(const Expr& node, Role role);
  void give_cursor(RecursionId loop);
  Use use_of(RecursionId id, Predicate::Kind kind, const Places& places);
  [[nodiscard]] std::string name_of(RecursionId id, std::size_t parameter) const;
  [[nodiscard]] Place scalar_place(RecursionId id, std::size_t parameter, const Expr& value) const;
  /// Adds the fields of the holder that the recursion uses, or with a mark those that it writes.
  void add_own_places(const Signature& signature, Places& places, const std::string& mark) const;
  void add_sought_places(Places& places) const;
  void forget_own(const Code& writer);
  void require_holder(const Expr& argument, syntax::Type type);
  [[nodiscard]] static Place top_place(std::string name, const Top& top);
  [[nodiscard]] static Place cursor_place(std::string name, const Zipper& zipper);
  [[nodiscard]] Expr count_of(const Top& top) const { return m_.folded(top).measure[kCount]; }

  // calls.cpp
  Exprs call(RecursionId id, const Exprs& arguments);
  Places given_back(RecursionId id, const Exprs& arguments, const Expr& result);
  Expr take_back(RecursionId id, const Exprs& arguments, const Taken& given, Places places);
  [[nodiscard]] bool is_in_place(RecursionId id);

  // loops.cpp
  Exprs enter_loop(RecursionId id, const Exprs& arguments);
  [[noreturn]] void repeat_loop(const Iteration& iteration, const Exprs& arguments);
  Exprs values_at_head(RecursionId id, Exprs arguments);
  Places fixed_places(RecursionId id, const Exprs& arguments);
  /// These return the places that an iteration may change, and the rank.
  std::pair<Places, Expr> at_head(RecursionId id, const Exprs& arguments, Taken& taken);
  std::pair<Places, Expr> at_any_head(RecursionId id, Exprs& arguments,
                                      const std::set<std::size_t>& apart);
  [[nodiscard]] Expr with_flags(const Iteration& iteration, const Expr& rank,
                                const Exprs& arguments) const;
  [[nodiscard]] bool is_assigned(RecursionId id, std::size_t parameter) const;

  Shared& shared_;
  const Measures& m_;
  Subject& subject_;
  Logic& logic_;
  const std::vector<Recursion>& recursions_;
  Path& path_;
  Forest forest_;
  Hooks hooks_;
  std::optional<Whole> whole_;          // in the entry
  std::optional<RecursionId> current_;  // elsewhere
  std::optional<Expr> nodes_given_;     // to the current recursion
  Exprs own_;                           // by Subject::own
  bool has_written_ = false;
  std::set<std::size_t> rebuilt_;  // the cells that calls have given back
  std::vector<Iteration> iterations_;
  std::optional<Zipper> unopened_;  // between `at_any_head` and the assumption of its predicate
  ExprMap<std::pair<RecursionId, std::size_t>> parameters_;  // the references that stand for one
};

}  // namespace heapsum::unfold::trees
