// SPDX-License-Identifier: Apache-2.0
// The code that the paths of a search have run, and the code that could fail or write if larger states or arguments reached it.
#pragma once

#include "run.hpp"

namespace heapsum::closure {

class CodeCoverage {
 public:
  explicit CodeCoverage(World& world) : world_(world) {}

  [[nodiscard]] bool has(ExprId at) const {
    return at.index() < has_run_.size() && has_run_[at.index()];
  }
  /// The run evaluates the expression, as the first of all.
  void add(const Run& run, ExprId at);
  /// The run begins the body of the method.
  void enter(const Run& run, syntax::MethodId method);
  /// The expression is a write of the program that has led to no state within the bound yet.
  bool is_new_write(const Run& run, ExprId at);
  /// The run has led to such a state.
  void settle(const Run& run);
  /// A call of the member in a state of this size.
  struct Call {
    const Member* member;
    std::uint32_t size;
  };
  /// The state after the run is too large.
  void drop(const Run& run, Call call);
  /// Returns the smallest call of each write that has led only to such states, so that no call has seen what it did.
  [[nodiscard]] std::vector<Call> unseen_writes() const;
  [[nodiscard]] bool has_unseen_write(const Run& run) const;
  /// The number grows whenever code of the program runs for the first time, or a write is seen.
  [[nodiscard]] std::size_t progress() const { return progress_; }
  /// The code of an excluded member need not run in full.
  void watch(bool is_on) { is_watching_ = is_on; }
  /// The search starts again, and the code has to run in its new states.
  void forget_runs();
  /// Static state or a cut length limits the paths of a call whatever its operands are.
  void bound_all_calls() { are_all_bounded_ = true; }

  [[nodiscard]] const std::set<Line>& lines() const { return lines_; }
  [[nodiscard]] bool has_recursion() const { return has_recursion_; }
  [[nodiscard]] const std::set<syntax::MethodId>& entered() const { return entered_; }
  /// Returns such code in the methods that ran with an array or a collection. For --inputs built, all of the structure counts.
  /// In a pair, so does any code of a changed method. The methods that --exclude names go to `excluded` instead.
  [[nodiscard]] std::vector<Obstacle> unreached(std::set<std::string>* excluded = nullptr) const;

 private:
  [[nodiscard]] bool can_fail(const syntax::Node& node) const;
  [[nodiscard]] bool is_own_sink(ExprId at) const;
  [[nodiscard]] std::optional<ExprId> first_unreached(const syntax::Method& method) const;

  World& world_;
  std::vector<bool> has_run_{}, is_settled_{};  // by expression
  std::map<ExprId, Call> dropped_{};
  std::size_t progress_ = 0;
  std::set<syntax::MethodId> entered_{};
  std::set<Line> lines_{}, tests_{};
  std::map<syntax::MethodId, bool> watched_{};  // whether it ran in a call with bounded operands
  bool has_recursion_ = false, are_all_bounded_ = false, is_watching_ = true;
};

}  // namespace heapsum::closure
