// SPDX-License-Identifier: Apache-2.0
// What the proof is about: one holder with one root, one class of nodes, and the method under test.
#pragma once

#include <heapsum/unfold/any_size.hpp>

#include "logic/facts.hpp"

namespace heapsum::unfold::trees {

/// These end the attempt with an `Unproved`.
[[noreturn]] void refuse(std::string reason, std::optional<syntax::ExprId> where = {});

inline syntax::FieldOf id_of(const Field& f) { return {f.owner, f.slot}; }

/// The code that a method or a loop may run, with all that it calls.
struct Code {
  std::set<syntax::ExprId> parts{};
  std::set<syntax::MethodId> methods{};
  std::set<syntax::FieldOf> reads{}, writes{};
};

class Subject {
 public:
  /// The limits and the costs must outlive it.
  Subject(TreeTask of, const Limits& limits, Costs& costs);

  [[nodiscard]] bool is_node(syntax::Type type) const;
  /// True for the class to which an implied invariant narrows the keys.
  [[nodiscard]] bool is_key(syntax::Type type) const {
    return task.plan.keys && type == syntax::Type{syntax::Type::Kind::object, task.plan.keys->of};
  }
  [[nodiscard]] bool is_of_node(const Field& f) const;
  /// The receiver or the statics may have the field.
  [[nodiscard]] bool is_of_holder(const Field& f) const;
  [[nodiscard]] bool is_holder(const Expr& e) const {
    return is(e, logic.self) || is(e, logic.statics);
  }
  [[nodiscard]] std::optional<std::size_t> link_number(const Field& f) const;
  [[nodiscard]] std::string shown_name(const Field& f) const {
    return task.names.field(f.owner, f.slot);
  }
  [[nodiscard]] bool is_written(const Field& f) const { return code.writes.contains(id_of(f)); }
  [[nodiscard]] Code code_of(const std::vector<syntax::ExprId>& bodies) const;

  /// States what each value of the type satisfies. An object that is no node is of the input, or is a box.
  Expr is_typed(const Expr& value, syntax::Type type);
  Expr is_box(const Expr& value);
  /// The classes whose objects the method may write.
  [[nodiscard]] std::vector<syntax::ClassId> changing_classes() const;

  /// A query without an answer proves nothing. Once a limit is reached, these end the attempt.
  Answer check(const Exprs& assumptions);
  bool proves(const Expr& claim, const Expr& given);
  bool proves(const Expr& claim) { return proves(claim, logic.yes); }

  /// A field of the holder beside the root, with its value at entry.
  struct Own {
    const Field* field;
    Expr at_entry;
  };
  [[nodiscard]] std::optional<std::size_t> own_number(const Field& f) const;

  TreeTask task;  // its plan also has the recursions of the method
  const syntax::Program& program;
  const std::size_t passes;  // the first recursions of the plan are those of the invariant
  Logic logic;
  Facts facts;
  const bool keeps;
  syntax::MethodId method{};
  Code code{}, of_invariant{};
  Exprs arguments{};  // with the receiver
  syntax::ClassId node{};
  const Field* root = nullptr;
  std::vector<const Field*> links{};
  std::vector<Own> own{};
  std::set<const Field*> framed{};  // of other objects, which a path has written by trees/frame

 private:
  void drop_facts_with_marks();
  void find_method();
  void find_tree();
  void find_own_fields();
};

}  // namespace heapsum::unfold::trees
