// SPDX-License-Identifier: Apache-2.0
// One path at a time. The code runs from its start for each path, and repeats the decisions that it shares with the last one.
//
// A failure is an obligation, never an assumption. So each fact that may be false after a failure first ends the clause that has
// that failure.
#pragma once

#include "summaries/prefix.hpp"
#include "summaries/run/clauses.hpp"

namespace heapsum::unfold::trees {

class Path {
 public:
  /// Runs the code once for each way in which it can decide, and adds the clauses.
  static void explore(Subject& subject, std::vector<Clause>& clauses,
                      const std::function<void(Path&)>& code);

  /// Returns a constant that this path has not used.
  Expr fresh(const Expr& like);
  /// Returns the condition without the parts that this path has decided.
  Expr known(const Expr& condition);
  /// Takes one side, and leaves the other for a later path.
  bool decide(const Expr& condition);
  /// Returns a leaf of a term that is a tree of `if`.
  Expr chosen(Expr e);

  /// Requires: the fact only describes new constants, and some values satisfy it whatever has failed.
  void define(const Expr& fact);
  void assume(const Expr& fact);
  void assume(Use use);
  /// An `assume` of the program.
  void suppose(const Expr& condition);
  void fail_if(const Expr& condition, std::string what);
  void require(const Expr& condition, std::string what) {
    fail_if(logic_.negated(condition), std::move(what));
  }
  void claim(std::size_t number, const Expr& condition);
  void show(Use head) { end_clause(std::move(head)); }
  [[noreturn]] static void end();

  /// The place of the obligations that follow.
  std::optional<syntax::ExprId> at{};

 private:
  struct Decision {
    bool side, has_other_side;
  };
  struct End {};
  /// What outlasts a path.
  struct Exploration {
    Subject& subject;
    std::vector<Clause>& clauses;
    Prefix told{subject.facts};
    std::vector<Decision> decisions{};
    std::map<unsigned, Exprs> constants{};  // by sort
  };

  explicit Path(Exploration& of)
      : all_(of), logic_(of.subject.logic), repeated_(of.decisions.size()) {}

  void note(const Expr& formula, bool value);
  bool may_hold(const Expr& condition);
  void end_clause(std::optional<Use> head);

  Exploration& all_;
  Logic& logic_;
  std::size_t repeated_, decided_ = 0;
  std::map<unsigned, std::size_t> used_;
  ExprMap<bool> values_;
  ExprMap<Expr> known_;  // a cache
  Exprs facts_, supposed_;
  std::vector<Use> uses_;
  std::vector<Clause::Obligation> obligations_;
  std::vector<std::pair<std::size_t, Expr>> breaches_;
};

}  // namespace heapsum::unfold::trees
