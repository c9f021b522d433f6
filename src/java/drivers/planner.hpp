// SPDX-License-Identifier: Apache-2.0
// Plans the calls and values that build the inputs of one driver. planner.cpp has the calls, planner_objects.cpp the objects of
// the program, planner_values.cpp the values of the language and of the JDK, and planner_fitting.cpp what has to fit among
// them. planner_types.cpp writes types and casts. It knows no method under test: method_planner.hpp adds one.
#pragma once

#include <optional>
#include <random>
#include <string>
#include <vector>

#include "array_shapes.hpp"
#include "effects.hpp"
#include "parameter_use.hpp"
#include "script_builder.hpp"
#include "sizes.hpp"
#include "value_type.hpp"

namespace heapsum::drivers {

class Planner {
 public:
  Planner(Api& api, FieldUses& uses, SizeParameters& sizes, const DriverWish& wish);
  Planner(const Planner&) = delete;
  Planner& operator=(const Planner&) = delete;
  virtual ~Planner() = default;

 private:
  friend class MethodPlanner;
  friend class LawPlanner;
  friend class TracePlanner;

  /// None if the value cannot be built.
  using Value = std::optional<Expression>;
  using Alternatives = std::vector<std::function<Value()>>;
  using Lengths = std::vector<std::size_t>;  // of an array, by dimension
  /// How much effort goes into a value.
  struct Effort {
    unsigned depth = 0;     // 0 for the method's receiver and arguments
    std::size_t calls = 0;  // on an object after it is built
    [[nodiscard]] Effort inner() const { return {depth + 1, 0}; }
  };
  struct Member {
    const classfile::ClassFile* owner;
    const classfile::Method* method;
    const classfile::Field* field = nullptr;  // in place of the method
  };
  struct Object {
    std::string type;
    Expression value{};  // none for the static members of the type
  };

  [[nodiscard]] bool is_sampled() const { return wish_.seed != 0; }
  /// A value of the type has handles that the callee may get only from this instance (callers/arguments.hpp).
  bool needs_own_handle(const Member& callee, const Object& on, const ValueType& type);
  /// The arguments at this depth are those of a tested call.
  [[nodiscard]] bool is_tested(Effort effort) const { return wish_.is_test && effort.depth == 0; }
  /// The first sample keeps the order. Unlike std::shuffle, this is the same with every C++ library.
  template <typename T>
  void shuffle(std::vector<T>& all, std::size_t kept) {
    for (std::size_t n = kept; wish_.seed > 1 && n < all.size(); ++n)
      std::swap(all[n], all[n + random_() % (all.size() - n)]);
  }

  // The demands of a method under test. Without one, any object will do.
  [[nodiscard]] virtual bool is_entry(const classfile::Method& /*m*/) const { return false; }
  /// The producer yields a receiver on which another method runs in its place.
  virtual bool overrides_entry(const Producer& /*p*/) { return false; }
  virtual const FieldUse& use_of_entry();
  /// Calls on the result may read other fields than the method itself.
  virtual bool returns_view() { return false; }
  [[nodiscard]] virtual bool has_outside_callers() const { return true; }
  /// Returns the argument of a tested call as the test needs it.
  virtual Expression watched(const ValueType& /*type*/, Expression argument) { return argument; }
  virtual void note_arguments(const Member& /*callee*/, const Object& /*on*/,
                              const std::vector<Expression>& /*arguments*/, Effort /*effort*/) {}

  // planner.cpp
  Value call(const Member& callee, const Object& on, Effort effort);
  Value argument(const Member& callee, std::size_t n, const ValueType& type, Effort effort);
  /// Returns the arguments beside those of the declared type.
  Alternatives other_arguments(const Member& callee, std::size_t n, const ValueType& type,
                               Effort effort);
  /// A method without a receiver is static.
  Expression invocation(const classfile::MemberName& m, const Expression& receiver,
                        const std::vector<Expression>& arguments);
  Expression static_field(const classfile::ClassFile& c, const classfile::Field& f);
  Expression cast(const ValueType& type, Expression value);
  /// Casts the only argument of a method if that has overloads.
  Expression unambiguous(const Member& callee, const Expression& argument);
  std::size_t variable(Slot::Kind kind, const ValueType& type);
  Expression named(const ValueType& type, Expression value);

  // planner_types.cpp
  std::string written(const std::string& internal_name);
  /// Has type arguments if the wish asks for them, down to this depth.
  std::string written(const ValueType& type, unsigned depth = 3);
  /// Returns the bounds of the type variables of a class if the wish asks for type arguments; none otherwise.
  std::vector<ValueType> type_variables(const std::string& internal_name);
  /// Returns the argument as javac needs it to choose this method among its overloads.
  Expression with_needed_cast(const Member& callee, std::size_t n, const ValueType& type,
                              Expression argument);
  /// Returns the text of an argument. It is "3" for "Integer.valueOf(3)" where javac boxes it for the same method.
  std::string argument_text(const classfile::MemberName& m, std::size_t n,
                            const Expression& argument);
  /// Returns the other methods of this name with as many parameters.
  std::vector<const classfile::Method*> overloads_of(const Member& callee);

  // planner_objects.cpp
  bool in_prefix(const ScriptBuilder::Option& option);
  Value object(const std::string& type, Effort effort);
  std::vector<const Producer*> producers_of(const std::string& type, Effort effort);
  bool produce(const Producer& producer, std::size_t slot, Effort effort);
  void fill_builder(const Object& builder, Effort effort);
  Value derived(const Object& object, Effort effort);
  Value changed_object(const std::string& type, Effort effort);
  void remember(const Object& object);
  void change(const Object& object, Effort effort);
  bool add_step(const Object& object, const Member& step, Effort effort);
  bool assign_field(const Object& object, const Member& step, Effort effort);
  std::vector<Member> steps_of(const std::string& type);
  /// A public subclass makes this public method of a package-private class callable, by a bridge of javac.
  bool is_behind_bridge(const Member& method);
  std::vector<Member> changing_methods(const classfile::ClassFile& c);
  std::vector<Member> collection_methods(const std::string& type);
  std::vector<Member> assignable_fields(const classfile::ClassFile& c);

  // planner_iterators.cpp
  /// Returns the methods that advance an iterator of this class.
  std::vector<const classfile::Method*> moves_of(const std::string& iterator);
  /// Adds the calls that must come before this method.
  void require_element(const Object& iterator, const classfile::Method& m);
  /// A loop has no room for such calls.
  bool is_repeatable_step(const Object& object, const classfile::Method& m);

  // planner_values.cpp
  static ValueType instantiated(ValueType type);
  Value value(const ValueType& type, Effort effort);
  Value own_value(const ValueType& type, Effort effort);
  Value simple_value(const ValueType& type);
  Expression parameter(const std::string& descriptor);
  Value class_object(const ValueType& type);
  Value one_of(const ValueType& type, const Alternatives& alternatives);
  /// Without `shapes`, the array has any small size.
  Value array(const ValueType& type, Effort effort, std::vector<Lengths> shapes = {});
  std::vector<Lengths> small_lengths(const ValueType& type, Effort effort);
  Value array_literal(const ValueType& type, std::vector<std::size_t> lengths, Effort effort);
  /// The elements repeat up to the size.
  Expression array_of(const ValueType& type, const std::vector<Expression>& elements,
                      std::size_t size);
  Value collection(const ValueType& type, Effort effort);
  bool add_element(const Expression& to, const ValueType& type, Effort effort);
  Value constant(const classfile::ClassFile& of);
  bool is_function(const std::string& type);
  Value lambda(const ValueType& type);
  Value library_value(const ValueType& type, Effort effort);
  Value by_recipe(const ValueType& type, const classfile::MemberName& recipe, Effort effort);
  static bool is_collection(const ValueType& type);

  // planner_fitting.cpp
  const ParameterUse& parameter_use(const Member& callee, std::size_t n);
  /// Returns an argument of the class that the method casts it to, or of the length that it fills or assumes.
  Value fitting_value(const Member& callee, std::size_t n, ValueType type, Effort effort);
  /// Returns the constants of a type of the JDK that the method's class compares values with.
  Alternatives compared_values(const Member& callee, const ValueType& type);
  /// Returns the sizes of a matrix argument whose rows are as long as the method assumes; none if it assumes nothing.
  std::vector<Lengths> assumed_lengths(const Member& callee, std::size_t n);
  /// The driver gives up if an array is shorter than the method assumes from another argument.
  void require_lengths(const Member& callee, const std::vector<Expression>& arguments);
  /// Code outside the class can set its links.
  bool is_node(const classfile::FieldType& type);
  /// The member builds or changes an object of the type from parts that its caller has to get right: nodes, or an array whose
  /// length it never reads beside other sizes. A wrong part would make every later call fail.
  bool takes_raw_parts(const Member& member, const std::string& type);
  /// The callee builds an object from one that needs such an object in turn, so only null can begin the chain.
  bool is_required_link(const Member& callee, std::size_t n);
  /// Returns the types that a caller needs, at any depth, for an object of the type; none if it can build one.
  const std::set<std::string>& unbuilt_behind(const std::string& type);

  Api& api_;
  FieldUses& uses_;
  SizeParameters& sizes_;
  const DriverWish& wish_;
  std::string package_;
  std::mt19937 random_;
  ArrayShapes shapes_{api_};
  std::map<std::pair<const classfile::Method*, std::size_t>, ParameterUse> parameter_uses_{};
  std::map<const classfile::ClassFile*, std::vector<const classfile::FieldRef*>> compared_{};
  std::map<std::string, std::set<std::string>> unbuilt_{};
  ScriptBuilder builder_{};
  std::vector<Object> around_{};    // the objects that are being changed, the outermost first
  std::optional<Object> keeper_{};  // the instance that has to return the handle being built
  ValueType wanted_{};              // of the innermost object of the program that is being built
  std::map<std::string, std::vector<std::size_t>>
      earlier_{};            // by type: slots with the latest objects
  std::string lacking_{};    // the type of an argument that cannot be built
  std::size_t objects_ = 0;  // that were planned
  bool has_steps_ = false;   // some object has the calls that the wish asks for
  bool is_in_loop_ = false;  // numbers and strings come from the counter i
};

/// The package in which the driver of a class lies.
std::string driver_package(const std::string& owner);

}  // namespace heapsum::drivers
