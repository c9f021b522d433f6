// SPDX-License-Identifier: Apache-2.0
// The whole program at once, for the points-to graph: the role of each method, and the uses of each field.
#pragma once

#include <deque>
#include <map>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/base/budget.hpp>
#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::assumptions {

using analysis::calls_at_once, analysis::compares_by_equals, analysis::is_known_writer,
    analysis::is_null_check;
using analysis::Def, analysis::Flow, analysis::kUnknownDef, analysis::parameter, analysis::Trace,
    analysis::Word;
using analysis::is_container, analysis::is_input_class, analysis::is_logging_class,
    analysis::is_pooled_class, analysis::is_value_class;
using analysis::is_self_contained, analysis::never_returns_null, analysis::result_may_wrap,
    analysis::takes_only_text;
using analysis::JdkClass, analysis::JdkMethod, analysis::Use, analysis::is_among, analysis::is_in,
    analysis::use_of;
using classfile::FieldPlace, classfile::Hierarchy, classfile::Klass, classfile::MethodPlace;
using classfile::is_above_arrays, classfile::kObject, classfile::kString, classfile::top_level;

struct OwnMethod {
  std::size_t id;
  MethodPlace place;
  const Flow& flow;
  bool is_root = false;        // callers outside may call it
  bool is_overriding = false;  // they may call it through a supertype
  bool is_callback = false;    // it overrides a method of code that is not analysed
  bool is_constructing =
      false;  // a constructor, or a private method that only constructors call on `this`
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
  analysis::CallGraph& graph() { return code_; }
  const std::vector<const Klass*>& classes() { return code_.classes(); }
  [[nodiscard]] bool is_own(const std::string& name) const { return code_.is_own(name); }
  [[nodiscard]] const std::deque<OwnMethod>& methods() const { return methods_; }
  /// Returns null for a method without code or outside the own classes.
  [[nodiscard]] const OwnMethod* method(const classfile::Method* method) const;
  /// Returns the own subtypes of a class, itself included.
  const std::vector<const Klass*>& subtypes(const std::string& name) {
    return code_.subtypes(name);
  }
  /// Code outside its file can name the class or a subclass.
  bool is_nameable(const Klass& k) { return code_.is_nameable(k); }

  /// Returns the own field that the instruction reads or writes.
  std::optional<FieldPlace> field(const At& at);
  const std::vector<At>& stores(const classfile::Field* field) { return stores_[field]; }
  const std::vector<At>& loads(const classfile::Field* field) { return loads_[field]; }
  /// Returns the instructions that may select the method, or create a function that does.
  const std::vector<At>& calls(const OwnMethod& method);

  const Callees& callees(const classfile::MethodRef& ref, classfile::Opcode op);
  const Callees& callees(const At& at) { return callees(at.called(), at.op()); }
  [[nodiscard]] const std::vector<OwnLambda>& lambdas() const { return lambdas_; }
  /// Returns the lambda that the instruction creates, or null.
  [[nodiscard]] const OwnLambda* lambda(const At& at) const;
  /// Returns these methods and those that they may run, also through the JDK. Class initialisation is not a call.
  /// If the call graph has no complete answer, they may run every method that is not an initializer.
  std::vector<const OwnMethod*> reached_from(const std::vector<const OwnMethod*>& from);
  /// The call graph does not rule out that the method runs itself.
  bool may_recurse(const OwnMethod& m);

 private:
  std::vector<std::string> classes_from(const std::vector<std::string>& seeds);
  void add_access(const At& at);
  void find_roles(const std::string& entry);
  void find_overridden(OwnMethod& m);

  Budget budget_;
  Hierarchy hierarchy_;
  analysis::CallGraph code_;
  std::deque<OwnMethod> methods_{};
  std::map<const classfile::Method*, const OwnMethod*> by_method_{};
  std::map<const classfile::Field*, std::vector<At>> stores_{}, loads_{};
  std::map<const OwnMethod*, std::vector<At>> calls_{};
  std::map<std::pair<const classfile::MethodRef*, classfile::Opcode>, Callees> callees_{};
  std::vector<OwnLambda> lambdas_{};
  std::map<const OwnMethod*, bool> may_recurse_{};
};

}  // namespace heapsum::assumptions
