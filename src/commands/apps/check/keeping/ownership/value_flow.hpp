// SPDX-License-Identifier: Apache-2.0
// A points-to analysis of one call. It is sensitive to the order of assignments and to the arguments of each callee, and it has one
// abstract object for each allocation and call of the user's code that leads there. A subclass says what the objects of the input are.
//
// Each run of the call makes only loads and stores that the analysis reports. Ghost fields, initializers, assumed and asserted
// invariants, and the static fields of the JDK are not part of it.
#pragma once

#include <cstdint>
#include <flat_set>
#include <map>
#include <tuple>
#include <vector>

#include <heapsum/programs/target.hpp>
#include <heapsum/syntax/loops.hpp>
#include <heapsum/syntax/roles.hpp>

namespace heapsum::check {

/// How many layers of arrays and collections the invariant goes down from an object: to read anything, to read what may change,
/// and to read what callers could change. 0 is the object itself, and a negative number says that it does not.
struct Depths {
  std::int8_t read = -1, changing = -1, open = -1;
  auto operator<=>(const Depths&) const = default;
};

struct AbstractObject {
  enum class Kind : std::uint8_t {
    allocated,  // its class is exact
    asserted,
    part,      // of an asserted object
    inner,     // its outer object is asserted
    stranger,  // a part of any other object
    shared,    // the invariant reaches it from a static field
    foreign
  };
  Kind kind;
  std::uint32_t number = 0;  // of the allocation, or of the asserted object
  Depths depths{};
  syntax::ClassId type{};
  auto operator<=>(const AbstractObject&) const = default;
};
using AbstractObjects = std::flat_set<AbstractObject>;

class ValueFlow {
 public:
  ValueFlow(const ValueFlow&) = delete;
  ValueFlow& operator=(const ValueFlow&) = delete;
  virtual ~ValueFlow() = default;

 protected:
  using Contents = std::map<syntax::FieldOf, AbstractObjects>;
  /// The program lacks the body of a method that the analysis needs, or is too large for it.
  struct GaveUp {
    syntax::ExprId at;
    std::optional<syntax::ExprId> body{};
  };

  ValueFlow(const programs::Target& target, const syntax::Roles& roles);

  /// Takes the receiver and the arguments, and returns the result. It may throw GaveUp.
  AbstractObjects run(syntax::MethodId m, const std::vector<AbstractObjects>& operands);
  [[nodiscard]] const AbstractObjects& thrown() const { return thrown_; }
  const Contents& contents_of(const AbstractObject& allocated) { return heap_[allocated.number]; }
  /// Returns nothing for a type whose values need no tracking, such as a number or a string.
  AbstractObjects typed(AbstractObject object, syntax::Type type);

  // In these, the holder is not allocated by the call, and `at` is an expression of the user's code.
  virtual AbstractObjects loaded(const AbstractObject& holder, const syntax::FieldOf& f,
                                 syntax::Type type) = 0;
  virtual AbstractObjects loaded_static(const syntax::FieldOf& f, syntax::Type type) = 0;
  /// There is no holder for a static field.
  virtual void stored(syntax::ExprId at, const AbstractObject* holder, const syntax::FieldOf& f,
                      const AbstractObjects& value) = 0;
  /// Code of the caller gets the objects.
  virtual void given_away(syntax::ExprId at, const AbstractObjects& objects) = 0;

  const syntax::Program& program_;
  const syntax::Roles& roles_;

 private:
  /// It is empty if no run gets there.
  using Locals = std::vector<AbstractObjects>;
  struct Activation {
    syntax::MethodId method;
    syntax::ExprId origin;  // the innermost call in the user's code
    std::map<syntax::Label, Locals> at_label{};
    Locals ever{};  // all that a variable holds at any time
    bool has_finally = false;
    AbstractObjects result{};
    std::size_t pass = 0;
  };

  AbstractObjects call(syntax::MethodId m, syntax::ExprId origin, Locals operands);
  AbstractObjects call_without_body(syntax::MethodId m, syntax::ExprId origin,
                                    const Locals& operands);
  AbstractObjects dispatch(const syntax::Invoke& e, syntax::ExprId origin, Locals operands);
  AbstractObjects eval(syntax::ExprId at, Activation& in, Locals& locals);
  AbstractObjects eval_control(syntax::ExprId at, Activation& in, Locals& locals);
  AbstractObjects eval_try(const syntax::Try& e, Activation& in, Locals& locals);
  AbstractObjects apply(syntax::ExprId at, Activation& in, Locals& locals, Locals operands);
  AbstractObjects load(const AbstractObjects& holders, const syntax::FieldOf& f, syntax::Type type);
  void store(syntax::ExprId at, const AbstractObjects& holders, const syntax::FieldOf& f,
             const AbstractObjects& value);
  void assign(syntax::LocalSlot slot, const AbstractObjects& value, Activation& in, Locals& locals);
  AbstractObjects narrowed(const AbstractObjects& objects, syntax::ClassId to);
  const std::vector<syntax::ClassId>& subtypes(syntax::ClassId of);
  void grow(AbstractObjects& known, const AbstractObjects& more);
  void jump(Locals& at_label, Locals& locals);

  const programs::Target& target_;
  std::map<std::tuple<syntax::MethodId, syntax::ExprId, Locals>, Activation> activations_;
  std::map<std::pair<syntax::ExprId, syntax::ExprId>, std::uint32_t> allocations_;
  std::map<std::uint32_t, Contents> heap_;
  std::map<syntax::ClassId, std::vector<syntax::ClassId>> subtypes_;
  AbstractObjects thrown_;
  std::size_t pass_ = 0, steps_ = 0, depth_ = 0;
  bool has_grown_ = false;
};

}  // namespace heapsum::check
