// SPDX-License-Identifier: Apache-2.0
// The meaning of a trace on the input of a lazy state. Each term is then one location, and each symbol a formula over the numbers
// of that input. This evaluates the definitions directly, and shares no code with the rules or the closure.
#pragma once

#include <map>
#include <memory>
#include <optional>

#include <heapsum/bisim/relation.hpp>
#include <heapsum/guard/trace/substitution.hpp>
#include <heapsum/semantics/deferred.hpp>

namespace heapsum::bisim {

struct Interpretation {
  std::uint32_t entries = 0, conjuncts = 0;  // of the trace and of the lazy path, so far
  std::size_t references = 0;                // of the lazy state, so far
  PersistentVector<semantics::Location> terms{};
  PersistentVector<guard::Content> bools{}, numbers{};
  guard::Formula condition{};  // of the lazy path, on its numbers
};
using InterpretationPtr = std::shared_ptr<const Interpretation>;

/// Formulas of both sides are translated into the right table, with one symbol for each field of the lazy input.
class Interpreter {
 public:
  Interpreter(const guard::Terms& left, const semantics::Machine& right);

  /// Turns to a pair of states. `before` is of their predecessors, or null. Returns how their path conditions differ.
  std::optional<Parting> turn_to(const semantics::Config& left, const semantics::Config& right,
                                 InterpretationPtr before);
  /// Goes on with the definitions that an expansion of the right state has added.
  void extend_to(const guard::Trace& expanded);
  [[nodiscard]] const InterpretationPtr& result() const { return now_; }

  semantics::Value of_left(const semantics::Value& v);
  semantics::Value of_right(const semantics::Value& v);
  /// Returns what the right state has in a field of the left one; l_un for a reference that was not read.
  semantics::Value field(semantics::Location l, semantics::FieldSlot f);
  semantics::Value at_entry(semantics::Location l, semantics::FieldSlot f);
  /// Can it hold on the lazy path?
  bool may_hold(guard::Formula f);
  [[nodiscard]] bool is_open() const { return is_open_; }

 private:
  using Key = std::pair<semantics::Location, std::uint32_t>;  // with null: a parameter

  Interpretation& begin_changes();
  guard::Formula add_entries(Interpretation& to);
  semantics::Location value_of(const guard::Term& term);
  guard::Content value_of(const guard::Symbol& symbol);
  [[nodiscard]] bool holds(const guard::Fact& fact) const;
  semantics::Value read(semantics::Location l, semantics::FieldSlot f, guard::WriteId after);
  semantics::Location target_at(const Key& key);
  guard::Content symbol_at(const Key& key, std::optional<guard::NumberType> type);
  guard::Content symbol_of_left(guard::NodeRef n);
  const std::vector<semantics::Event>& choices();

  const syntax::Program& program_;
  const guard::Terms& left_terms_;
  guard::Terms& terms_;
  guard::Oracle& oracle_;
  guard::TraceView& view_;
  guard::Substitution from_left_, from_right_;
  std::map<std::pair<Key, std::optional<guard::NumberType>>, std::size_t> symbols_;

  const semantics::Config *left_ = nullptr, *right_ = nullptr;
  InterpretationPtr now_;
  std::optional<std::vector<semantics::Event>> choices_;
  std::vector<Key> unread_;  // what only the lazy state has discovered
  bool is_open_ = false, is_undefined_ = false;
};

}  // namespace heapsum::bisim
