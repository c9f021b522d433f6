// SPDX-License-Identifier: Apache-2.0
// Plans the driver of a law. All calls of the program belong to the setup, so an exception only ends the run.
#pragma once

#include "members.hpp"
#include "method_planner.hpp"
#include "names.hpp"

namespace heapsum::drivers {

class LawPlanner {
 public:
  explicit LawPlanner(MethodPlanner& planner)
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

  // collections.cpp
  /// A collection, view or iterator, under an interface of the JDK.
  struct Compared {
    std::string type;
    Expression object;
    ValueType key, value;  // the elements of a collection count as its keys
    unsigned depth = 0;    // the calls that led to it
    bool is_of_map = false, has_entries = false;
  };
  using Methods = std::vector<const classfile::Method*>;
  Value collection();
  Value own_set(const Expression& all);
  /// Adds calls on a proxy of the object. Returns the call that ends them.
  Expression compare(Compared on);
  Methods methods_of(const Compared& on);
  /// Each step chooses among `width` methods, and the last among so many views.
  void add_steps(const Compared& on, std::size_t width, std::size_t views);
  void add_step(const Compared& on, const Methods& methods, std::size_t most);
  bool add_call(const Compared& on, const classfile::Method& m);
  Value argument_of(const Compared& on, const classfile::Method& m, std::size_t n);
  Value element(const ValueType& type);

  // containers.cpp
  Value container();
  /// Builds a container, and assigns its law to a slot. The capacity is 0 if it takes none.
  bool add_empty(const Container& container, const classfile::Method& constructor,
                 std::size_t capacity, std::size_t law);
  void add_named_steps(const Container& container, const Expression& law);
  /// `kind` is an action or a repetition.
  void add_named_step(const Container& container, const Expression& law,
                      const std::vector<const NamedMethod*>& methods, Statement::Kind kind);
  /// Returns a boxed number or a word.
  Expression plain_value(const ValueType& type);

  // checkers.cpp
  Value checker();
  /// A class may call its checker itself, and then no call returns with a broken invariant.
  [[nodiscard]] Expression test_for_throw_of_checker() const;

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

  MethodPlanner& p_;
  ScriptBuilder& builder_;
  const ValueType own_;
};

/// Returns the method that the law of the wish is about. Fails, in a sentence, if it has no code.
Result<classfile::MethodPlace, std::string> law_entry(Api& api, const DriverWish& wish);

inline constexpr const char* kLawState = "Lheapsumlaws/LawState;";

/// `text` needs no escapes.
Expression string_literal(const std::string& text);
/// Returns `object.east` for `object` and `.east`.
Expression followed_by(Expression object, const Expression& suffix);

}  // namespace heapsum::drivers
