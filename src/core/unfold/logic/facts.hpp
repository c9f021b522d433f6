// SPDX-License-Identifier: Apache-2.0
// An incremental solver of Z3 with a stack of scopes. Its users put their own tables back when a scope ends.
//
// Promise: a query ends within the limits, and its answer is then `unknown`. Its work is counted.
#pragma once

#include <functional>
#include <optional>

#include <heapsum/guard/oracle.hpp>
#include <heapsum/solver/watch.hpp>
#include <heapsum/unfold/limits.hpp>

#include "logic/logic.hpp"

namespace heapsum::unfold {

using guard::Answer;

class Facts {
 public:
  /// The limits and the costs must outlive it.
  Facts(Logic& logic, const Limits& limits, Costs& costs);

  void add(const Expr& fact);
  void push();
  void pop();
  /// Runs `undo` when the current scope ends.
  void on_pop(std::function<void()> undo) { undos_.push_back(std::move(undo)); }
  /// Adds an entry until the current scope ends. Returns false if the key has one.
  template <typename Table, typename Key, typename... Value>
  bool note(Table& table, const Key& key, const Value&... value) {
    if (!table.emplace(key, value...).second) return false;
    on_pop([&table, key] { table.erase(key); });
    return true;
  }
  /// Appends an element until the current scope ends.
  template <typename List, typename Value>
  auto& append(List& list, Value&& value) {
    on_pop([&list] { list.pop_back(); });
    return list.emplace_back(std::forward<Value>(value));
  }

  /// A core has only those assumptions that are boolean constants.
  Answer check(const Exprs& assumptions = {});
  /// Returns whether the goal may hold beside the facts.
  Answer admits(const Expr& goal);
  [[nodiscard]] bool refutes(const Expr& goal) { return admits(goal) == Answer::unsat; }
  /// Of the last query.
  [[nodiscard]] Exprs core() const;
  [[nodiscard]] z3::model model() const { return solver_.get_model(); }

  [[nodiscard]] bool is_stopped() const;

 private:
  Logic& logic_;
  const Limits& limits_;
  Costs& costs_;
  z3::solver solver_;
  std::vector<std::function<void()>> undos_;
  std::vector<std::size_t> scopes_;     // the size of undos_ at each push
  std::optional<solver::Watch> watch_;  // last: its thread ends first
};

/// A scope that ends with the C++ scope.
class Scope {
 public:
  explicit Scope(Facts& facts) : facts_(facts) { facts.push(); }
  ~Scope() { facts_.pop(); }
  Scope(const Scope&) = delete;
  Scope& operator=(const Scope&) = delete;

 private:
  Facts& facts_;
};

}  // namespace heapsum::unfold
