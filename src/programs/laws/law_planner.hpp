// SPDX-License-Identifier: Apache-2.0
// Plans the driver of a law. All calls of the program belong to the setup, so an exception only ends the run.
#pragma once

#include "drivers/planner.hpp"
#include "members.hpp"

namespace heapsum::programs {

class LawPlanner {
 public:
  explicit LawPlanner(Planner& planner)
      : p_(planner), builder_(planner.builder_), own_{planner.wish_.owner} {}

  Result<Script, std::string> script() &&;

 private:
  using Value = Planner::Value;
  using Values = std::vector<Expression>;

  /// One value of a state. Its text and its code follow those of the object.
  struct View {
    Expression suffix;
    const char* adder = "and";
  };
  using Views = std::vector<View>;

  // scripts.cpp. Each law returns the call that tests it.
  Value law();
  Value equality(const char* method);
  Value order();
  Value comparator();
  Value alias();
  bool add_aliased_calls(const AliasPair& pair, const std::vector<std::size_t>& states);
  Value copy();
  Value collection();
  Value viewed(const Expression& all);
  bool walk(const Expression& all);

  Value operand(const ValueType& type);
  /// Objects of successive calls have scripts of one shape, and a fuzzer gives them nearly the same values.
  Value alike(const ValueType& type);
  /// Runs the same calls so many times. Returns none if there are no such calls.
  Values copies(const ValueType& type, std::size_t count);
  Expression entry_call(Values operands);
  /// Calls a class of this folder.
  Expression law_call(const classfile::MemberName& m, const Expression& receiver,
                      const Values& arguments);
  [[nodiscard]] bool is_a(const std::string& type) const {
    return p_.api_.hierarchy().is_below(own_.name, type);
  }

  // states.cpp
  Expression access(const std::string& type, const Accessor& member, const Values& arguments = {});
  Views views_of(const ValueType& type, const std::optional<Accessor>& part);
  void add_fields(const std::string& type, const Expression& prefix, Views& to);
  void add_observers(const std::string& type, Views& to);
  /// Shows people the views once, as the function that state_of names.
  void declare_state(const ValueType& type, const Views& views);
  Expression state_of(const Expression& object, const Views& views);
  /// The driver gives up unless they are two objects with one state.
  void require_copies(const Expression& a, const Expression& b, const Views& views);

  Planner& p_;
  ScriptBuilder& builder_;
  const ValueType own_;
};

inline constexpr const char* kLawState = "Lheapsumlaws/LawState;";

/// Returns `object.east` for `object` and `.east`.
Expression followed_by(Expression object, const Expression& suffix);

}  // namespace heapsum::programs
