// SPDX-License-Identifier: Apache-2.0
// Plans the driver of one method. method_planner.cpp has its call, planner_results.cpp the calls after it, and
// planner_observers.cpp the observers of a test.
#pragma once

#include "planner.hpp"

namespace heapsum::drivers {

class MethodPlanner final : public Planner {
 public:
  /// `entry` is the method of the wish.
  MethodPlanner(Api& api, FieldUses& uses, SizeParameters& sizes, const DriverWish& wish,
                const classfile::MethodPlace& entry)
      : Planner(api, uses, sizes, wish), entry_{entry.owner->file, entry.method} {}

  /// Fails, in a sentence, if the input cannot be built, or if there are no calls to make as the wish asks.
  Result<Script, std::string> script() &&;

 private:
  friend class LawPlanner;

  struct Key {
    classfile::FieldType type;
    Expression value;
  };

  /// The driver reads the objects that its results reach.
  [[nodiscard]] bool reads_objects() const {
    return wish_.is_test && (wish_.values == Values::given || wish_.values == Values::recorded);
  }

  // method_planner.cpp
  [[nodiscard]] bool is_entry(const classfile::Method& m) const override;
  bool overrides_entry(const Producer& p) override;
  const FieldUse& use_of_entry() override;
  bool returns_view() override;
  [[nodiscard]] bool has_outside_callers() const override;
  void note_arguments(const Member& callee, const Object& on,
                      const std::vector<Expression>& arguments, Effort effort) override;

  // planner_invariants.cpp
  std::optional<Expression> call_of_invariant(const java::KeptInvariant& kept, const Object& on);
  /// Assumes the kept invariants in the setup and asserts them otherwise. Returns false if no field leads to their object.
  bool add_invariants(const Object& on, Role role);

  // planner_results.cpp
  void add_last_call(const Expression& call, const Object& on);
  Expression add_result(const ValueType& type, Expression call);
  /// Returns the methods of the type by which a caller runs the code of classes that are nested in the method's class.
  std::vector<Member> hidden_methods(const ValueType& type);
  void follow(const ValueType& type, const Expression& result, unsigned depth);
  bool follow_by(const Member& method, const ValueType& type, const Expression& result,
                 unsigned depth);
  /// Shows the objects first, and then calls their observers, which may change them.
  void observe_all(const std::optional<Object>& result, const Object& on, bool is_followed);
  /// The tested method writes a field of the class, of a supertype, or of a class that its fields refer to.
  bool is_written(const std::string& type);
  /// Gives a variable to an argument that the tested method may change.
  Expression watched(const ValueType& type, Expression argument) override;

  // planner_observers.cpp
  /// Notes the first argument of a call that builds the input of a test.
  void note_key(const Member& callee, const Expression& argument);
  /// Returns the different values of this type that the test has passed as first arguments.
  std::vector<Expression> keys_of(const classfile::FieldType& type);
  std::vector<Member> observers_of(const std::string& type);
  /// Returns the method that shows the contents of the object by changing it, if the pure observers do not show them.
  std::optional<Member> revealing_method(const std::string& type, const std::vector<Member>& pure);
  /// The method looks like a removal by what it does: it changes links or elements that the earlier calls have added.
  bool unlinks(const Member& method);
  void observe_by(const Member& observer, const Object& object, std::size_t most_keys);
  void observe(const Object& object);
  /// No JVM walks through the objects of a recorded test, so its shortest access paths are observers. Those through null throw.
  void observe_paths(const std::vector<Object>& roots);
  /// Ends a recorded test with the elements of the first iterable object that no observer has changed.
  void observe_elements(const std::vector<Object>& objects);

  const Member entry_;
  std::vector<Expression> watched_{};
  std::vector<Object> passed_{};         // the tested call's arguments of the program's classes
  std::vector<ValueType> read_types_{};  // of the values that a test shows
  Value key_{};                          // the first argument of the tested call
  std::vector<Key> keys_{};              // of the earlier calls on the receiver
};

/// Returns the method of the wish. Fails, in a sentence, if a driver cannot call it.
Result<classfile::MethodPlace, std::string> callable_entry(Api& api, const DriverWish& wish);

}  // namespace heapsum::drivers
