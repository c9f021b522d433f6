// SPDX-License-Identifier: Apache-2.0
// The program's own classes, their methods with the value flow of each, and their call graph.
// Virtual calls go to every override in these classes (class hierarchy analysis).
#pragma once

#include <deque>
#include <map>

#include <boost/graph/adjacency_list.hpp>

#include <heapsum/base/budget.hpp>
#include <heapsum/classfile/hierarchy.hpp>

#include "flow.hpp"

namespace heapsum::assumptions {

using classfile::FieldPlace, classfile::Hierarchy, classfile::Klass, classfile::MethodPlace;
using classfile::is_above_arrays, classfile::kObject, classfile::kString, classfile::top_level;

struct OwnMethod {
  std::size_t id;
  MethodPlace place;
  Flow flow;
  bool is_root = false;        // callers outside may call it
  bool is_overriding = false;  // they may call it through a supertype
  bool is_callback = false;    // it overrides a method of code that is not analysed
  bool is_constructing =
      false;  // a constructor, or a private method that only constructors call on `this`
  bool is_recursive = false;
  std::vector<const Klass*> initialisers{};  // the classes whose initialisers may call it

  [[nodiscard]] const classfile::ClassFile& file() const { return *place.owner->file; }
  [[nodiscard]] const auto& code() const { return place.method->code->instructions; }
  /// Returns the position among the declared parameters; nothing for `this` and for an instruction.
  [[nodiscard]] std::optional<std::size_t> parameter_number(Def def) const;
  [[nodiscard]] bool is_this(const Word& word) const {
    return !place.method->flags.is_static() && word.is(parameter(0));
  }
};

/// An instruction of the program's own code.
struct At {
  const OwnMethod* in;
  std::size_t index;

  [[nodiscard]] const classfile::Instruction& instruction() const { return in->code()[index]; }
  [[nodiscard]] classfile::Opcode op() const { return family(instruction().opcode); }
  [[nodiscard]] const std::vector<Word>& operands() const { return in->flow.operands(index); }
  [[nodiscard]] const classfile::MethodRef& called() const {
    return classfile::called(in->file(), instruction());
  }
  [[nodiscard]] bool is_on_this() const { return in->is_this(operands()[0]); }
  [[nodiscard]] At def(Def def) const { return {in, static_cast<std::size_t>(def)}; }
  bool operator==(const At&) const = default;
};

/// Returns the instructions that may take the definition's value, each with the word of its operands.
std::vector<std::pair<At, std::size_t>> uses_of(const OwnMethod& m, Def def);

struct Callees {
  std::vector<const OwnMethod*> own{};
  std::string library{};    // the class outside the own code that declares the method, or empty
  bool is_unknown = false;  // a lambda, a native method or an unknown implementation may run
};

struct OwnLambda {
  At at;
  const classfile::InvokeDynamic* site;
  const classfile::MethodRef* target;
  classfile::Opcode call;
};

class OwnCode {
 public:
  /// The result is incomplete if the budget expires.
  OwnCode(classfile::ClassPath& path, const std::vector<std::string>& seeds,
          const std::string& entry, const Budget& budget);

  /// An analysis that runs later, on demand, bounds its own steps and asks only this.
  [[nodiscard]] bool is_cancelled() const { return budget_.is_cancelled(); }
  Hierarchy& hierarchy() { return hierarchy_; }
  [[nodiscard]] const std::vector<const Klass*>& classes() const { return classes_; }
  [[nodiscard]] bool is_own(const std::string& name) const { return names_.contains(name); }
  [[nodiscard]] const std::deque<OwnMethod>& methods() const { return methods_; }
  /// Returns null for a method without code or outside the own classes.
  [[nodiscard]] const OwnMethod* method(const classfile::Method* method) const;
  /// Returns the own subtypes of a class, itself included.
  const std::vector<const Klass*>& subtypes(const std::string& name) { return subtypes_[name]; }
  /// Code outside its file can name the class or a subclass.
  bool is_nameable(const Klass& k);

  /// Returns the own field that the instruction reads or writes.
  std::optional<FieldPlace> field(const At& at);
  const std::vector<At>& stores(const classfile::Field* field) { return stores_[field]; }
  const std::vector<At>& loads(const classfile::Field* field) { return loads_[field]; }
  const std::vector<At>& calls(const OwnMethod& method) { return calls_[&method]; }

  const Callees& callees(const classfile::MethodRef& ref, classfile::Opcode op);
  const Callees& callees(const At& at) { return callees(at.called(), at.op()); }
  [[nodiscard]] const std::vector<OwnLambda>& lambdas() const { return lambdas_; }
  /// Returns the lambda that the instruction creates, or null.
  [[nodiscard]] const OwnLambda* lambda(const At& at) const;
  /// Returns the methods that these may call, directly or not, and themselves. Class initialisation is no call.
  [[nodiscard]] std::vector<const OwnMethod*> reached_from(
      const std::vector<const OwnMethod*>& from) const;

 private:
  void add_classes(const std::vector<std::string>& seeds);
  void add_class(const Klass& k);
  void add_lambda(const At& at);
  void add_edges(const At& at);
  void find_roles(const std::string& entry);
  void find_overridden(OwnMethod& m);

  Budget budget_;
  Hierarchy hierarchy_;
  std::vector<const Klass*> classes_{};
  std::set<std::string> names_{};
  std::map<std::string, std::vector<const Klass*>> subtypes_{};
  std::deque<OwnMethod> methods_{};
  std::map<const classfile::Method*, const OwnMethod*> by_method_{};
  std::map<const classfile::Field*, std::vector<At>> stores_{}, loads_{};
  std::map<const OwnMethod*, std::vector<At>> calls_{};
  std::map<std::pair<const classfile::MethodRef*, classfile::Opcode>, Callees> callees_{};
  std::vector<OwnLambda> lambdas_{};
  boost::adjacency_list<> graph_{};  // by OwnMethod::id
};

}  // namespace heapsum::assumptions
