// SPDX-License-Identifier: Apache-2.0
// Facts about the inputs that a Java program can have, derived from its class files [S18].
//
// Each fact has a subject, a predicate and a ground. Code that the analysis does not understand is taken to read, write
// and keep all that it can reach, which drops the facts about it. Results are computed on demand and remembered.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include <heapsum/assumptions/ground.hpp>
#include <heapsum/base/budget.hpp>
#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::assumptions {

/// No longer array is demanded of an input: every input array would get room for that many elements.
inline constexpr std::int32_t kLongestInputArray = 8;

/// A field, independent of any Hierarchy.
struct FieldName {
  std::string owner;  // internal name
  const classfile::Field* field;
  auto operator<=>(const FieldName&) const = default;
};

/// An expression that creates a lambda or a method reference.
struct Lambda {
  const classfile::ClassFile* file;
  const classfile::Method* method;
  const classfile::Instruction* instruction;
  std::vector<bool> may_capture_null;  // by captured value
};

// Predicates on the value of a field, in every object whose constructor has returned.
struct NotNull {};
struct ClassAmong {
  std::set<std::string> classes;  // or null
};
struct LengthAmong {
  std::set<std::int32_t> lengths;  // or null
};
struct Apart {
  const classfile::Field* other;  // never holds the same object
};
/// The object was allocated before the one that has the field, so such fields form no cycle.
struct Older {};
/// If it is a LinkedHashMap, a lookup does not reorder it.
struct InInsertionOrder {};
/// The lambda captures nothing, or the object itself.
struct HoldsLambda {
  Lambda lambda;
};
/// The constructors checked this, and nothing changes the fields afterwards.
struct Constructed {
  std::string condition;  // in Javalite, on the object p0
};
/// It holds between calls. A method may break it for a moment.
struct Invariant {
  const classfile::Field *first, *second;  // `second` may be null
  std::string condition;                   // in Javalite, on {0} and {1}
  std::uint32_t length;                    // that an array must have, or 0
  bool is_of_identity;                     // it says "not null", or "not the same object"
};
/// Between calls, the collection has no null among its elements or keys (bit 0), or among its values (bit 1).
struct WithoutNull {
  unsigned parts;
};

struct Fact {
  FieldName subject;
  std::variant<NotNull, ClassAmong, LengthAmong, Apart, Older, InInsertionOrder, HoldsLambda,
               Constructed, Invariant, WithoutNull>
      predicate;
  Ground ground;
  std::string java;  // the condition for people; may be empty
};

/// A static method of the JDK.
struct Factory {
  std::string owner, name, descriptor;
};

struct FieldFacts {
  std::vector<Fact> facts{};
  bool is_unmodelled = false;  // it may hold a JDK object that no input can be
  bool is_confined = false;    // it is private, and no method returns the containers that it holds
  bool may_contain_itself = false;  // the program may put its container into that container
  bool is_immutable = false;  // it holds only results of `of` and `copyOf` of List, Set or Map
  std::optional<Factory> view_factory{};  // builds each unmodelled object from a usual collection
};

/// A static field, and the instance fields that lead on from it.
using Path = std::vector<FieldName>;

/// A location that earlier calls may have changed.
struct Cell {
  /// `value`: the location may have been assigned. `contents`: it has its first object, which an input must stand for.
  enum class Changed : std::uint8_t { value, contents };
  Path path;
  Changed changed;
  bool may_be_null = true;
  std::string of{};                 // contents: the object's class
  std::set<std::uint32_t> sites{};  // contents: cells with disjoint sites have different objects
  std::int32_t length = 0;          // contents: of an array, if it is a constant
};

/// An object that an initialiser allocated and that an input may refer to.
struct SharedObject {
  Path path;
  std::string of;
};

/// The state that a static field reaches. All but the cells is as the initialiser left it.
struct StaticState {
  std::vector<Cell> cells{};
  std::vector<SharedObject> shared{};
  std::map<const classfile::Field*, std::string>
      doubts{};                    // on state with neither a fact nor a cell, by its field
  Ground ground = Ground::proved;  // trusted: callers could write to it directly
  bool starts_empty = false;       // the field's value before initialisation matters
  bool is_immutable = false;
};

/// A reason to distrust a program that runs an initialiser and reads one of these fields.
struct InitialiserDoubt {
  std::set<const classfile::Field*> fields;
  std::string sentence;
};

/// A private method, or one of a private or anonymous class, that callers reach through a returned object.
struct HiddenEntry {
  std::string owner;
  const classfile::Method* method;
  bool has_captures;  // it uses local variables of the method that made the object
  bool
      is_speculative;  // it belongs to a function that may reach a caller, but by no flow that is known
};

/// A method that returns an object to callers, or a constant that they read.
struct Exit {
  const classfile::ClassFile* owner;
  const classfile::Method* method;
  const classfile::Field* field;
};

struct InputClasses;  // input_classes.hpp

class Facts {
 public:
  /// Analyses `seeds` and the classes that they refer to, the JDK aside. Callers may call private methods named `entry`.
  /// Once the budget has expired the analysis gives up and covers no class, so that no method may be lowered with its results.
  Facts(classfile::ClassPath& path, const std::vector<std::string>& seeds, const std::string& entry,
        const Budget& budget = {});
  [[nodiscard]] bool has_given_up() const { return has_given_up_; }
  Facts(const Facts&) = delete;
  Facts& operator=(const Facts&) = delete;
  ~Facts();

  /// Returns the facts that hold at any time.
  const FieldFacts& of(const FieldName& field);
  /// Returns further facts, which hold between calls: Invariant and WithoutNull.
  const std::vector<Fact>& between_calls(const FieldName& field);
  const StaticState& state_of(const FieldName& field);
  std::vector<InitialiserDoubt> doubts_of_initialiser(const std::string& of);
  /// Returns the classes of the program's enums and shared objects.
  const std::set<std::string>& shared_classes();
  /// Returns the classes of the objects at a reference comparison that an input may be as well.
  /// Enum among them stands for the constants of all enums, and for those of the compared types.
  std::set<std::string> shared_at(const std::string& owner, const classfile::Method& method,
                                  classfile::Pc pc);
  /// An object of this class at that comparison may come from a static method of the JDK.
  bool may_compare_result(const classfile::Method& method, classfile::Pc pc, const std::string& of);
  /// The method may test the identity of a function of which a JVM has only one, such as `() -> 0` or Function.identity().
  bool compares_shared_function(const std::string& owner, const classfile::Method& method);
  /// False if no `==` in the class depends on the identity of two boxes that the program has made.
  bool may_compare_boxes(const std::string& in);
  /// Word `n` of the instruction's operands may come from the input.
  bool may_be_input(const classfile::Method& method, classfile::Pc pc, std::size_t n);
  /// Returns the classes of the operand of this `instanceof`, if only boxes, strings and such values flow there.
  std::set<std::string> tested_values(const classfile::Method& method, classfile::Pc pc);
  /// False for a static field, or one of an enum, that stays as its initialiser left it.
  bool may_be_input(const FieldName& field);
  /// The values of a map are left out if the readers use only its keys.
  const InputClasses& inputs_of(const FieldName& field,
                                const std::set<const classfile::Method*>& readers);
  /// The field may hold a JDK object that no input can be, and the readers may tell it from a usual collection.
  bool may_notice(const FieldName& field, const std::set<const classfile::Method*>& readers);
  InputClasses inputs_of(const std::string& owner, const classfile::Method& entry);
  const InputClasses& inputs_of(const Lambda& lambda, std::size_t captured);
  /// Returns the input classes of the elements that a class inherits from a generic superclass.
  const InputClasses& inherited_inputs(const std::string& of);
  /// One of these elements may be a JDK object that no input can be, and the readers may tell it from a usual collection.
  bool may_notice_inherited(const std::string& of,
                            const std::set<const classfile::Method*>& readers);
  using Calls = std::set<std::pair<const classfile::Method*, classfile::Pc>>;
  /// One of the methods may pass an array to `compareTo`, to a comparator, or to a JDK method that calls these. `passing` has
  /// their calls that take an array for an Object.
  bool may_order_array(const std::set<const classfile::Method*>& methods, const Calls& passing);
  /// Returns the lambdas that may outlive the call that creates them.
  std::vector<Lambda> lasting_lambdas();
  std::vector<HiddenEntry> hidden_entries();
  /// Each use of the functions that run this method is known, and none gives one to a caller.
  bool is_confined(const classfile::Method& method);
  /// Returns the members through which callers get the functions that run this method, if each is inside a wrapper of the JDK.
  std::vector<Exit> exits_of_wrapped(const classfile::Method& method);
  /// Returns the fields of a class that code may assign outside a non-private method of the same object.
  std::set<std::string> assigned_from_outside(const std::string& of);
  /// Returns the subclasses of `of` that inherit the method.
  std::vector<std::string> other_receivers(const std::string& of, const classfile::Method& method);
  /// Returns a sentence for each obligation that exploring the entry does not decide: a JML invariant that it may break
  /// without asserting it, or a returned reference to a method outside the program.
  std::set<std::string> open_obligations(const classfile::Method& entry);
  /// A class initializer may call the method, at a time when the facts about static fields do not hold yet.
  bool runs_in_initialiser(const classfile::Method& method);
  bool is_recursive(const classfile::Method& method);
  /// The method may do something else if assertions are disabled.
  bool depends_on_assertions(const std::string& owner, const classfile::Method& method);
  /// Returns the number of edges of the points-to graph that the queries have followed so far.
  [[nodiscard]] std::size_t edges_walked() const;
  /// Returns the size of the points-to graph and its sets, to which the cost of the analysis is proportional.
  [[nodiscard]] std::size_t graph_weight() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
  bool has_given_up_;
};

}  // namespace heapsum::assumptions
