// SPDX-License-Identifier: Apache-2.0
// The classes of a Java program, and what one instruction of them refers to. All is computed on demand and remembered, so one
// thread at a time may use it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include <heapsum/analysis/flow.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::analysis {

using classfile::FieldPlace, classfile::Hierarchy, classfile::Klass, classfile::MethodPlace;

/// An instruction of a method.
struct Point {
  MethodPlace in;
  std::size_t index;

  [[nodiscard]] const classfile::ClassFile& file() const { return *in.owner->file; }
  [[nodiscard]] const classfile::Instruction& instruction() const {
    return in.method->code->instructions[index];
  }
  [[nodiscard]] classfile::Opcode op() const { return family(instruction().opcode); }
  [[nodiscard]] const classfile::MethodRef& called() const {
    return classfile::called(file(), instruction());
  }
  [[nodiscard]] const classfile::FieldRef& field() const { return field_of(file(), instruction()); }
  [[nodiscard]] Point def(Def def) const { return {in, static_cast<std::size_t>(def)}; }
  /// Returns the declared type of each operand word of a call or an invokedynamic.
  [[nodiscard]] std::vector<classfile::FieldType> operand_types() const;
};

/// Returns none for a method without code.
std::vector<Point> points_of(const MethodPlace& method);
/// Returns nothing if the code does not declare it, as for an element of an array.
std::optional<classfile::FieldType> type_of(const MethodPlace& in, Def def);

/// An expression that creates a lambda or a method reference.
struct Function {
  Point at;
  const classfile::InvokeDynamic* site;
  const classfile::MethodRef* target;
  classfile::Opcode call;

  [[nodiscard]] std::string type() const { return name_of(*site->type->returns); }
};

/// The methods that a call may select, by class hierarchy analysis.
struct Dispatch {
  struct Selected {
    const Klass* receiver;
    MethodPlace method;
  };
  std::optional<MethodPlace> resolved{};
  std::vector<Selected> selected{};  // of a virtual call, for each own subtype
};

/// For a hierarchy in which each class has a file.
inline std::optional<std::string> no_built_in(std::string_view) { return {}; }

class Code {
 public:
  /// `classes` are the *own* classes: those whose overrides and lambdas the code can meet.
  Code(Hierarchy& hierarchy, std::vector<std::string> classes);

  [[nodiscard]] Hierarchy& hierarchy() const { return hierarchy_; }
  [[nodiscard]] bool is_own(std::string_view name) const { return own_.contains(name); }
  /// The class is the JDK's and not an own one, so the table of jdk.hpp stands for its code.
  [[nodiscard]] bool is_jdks(std::string_view name) const;
  const std::vector<const Klass*>& classes();
  /// Returns the own methods with code.
  const std::vector<MethodPlace>& methods();
  /// Returns the own subtypes of a class, itself included.
  const std::vector<const Klass*>& subtypes(const std::string& name);
  /// Code outside its file can name the class or a subclass.
  bool is_nameable(const Klass& k);

  const Flow& flow(const MethodPlace& method);
  const std::vector<Word>& operands(const Point& at) { return flow(at.in).operands(at.index); }
  const Dispatch& dispatch(const classfile::MethodRef& ref, classfile::Opcode op);
  /// Returns the methods outside the JDK that the call may select and that have code.
  std::vector<MethodPlace> bodies(const classfile::MethodRef& ref, classfile::Opcode op);
  /// Returns the method that a call resolves to, also in the JDK, or for an abstract one of the program its first implementation.
  /// It serves guesses about what the call does with its arguments.
  std::optional<MethodPlace> typical_body(const classfile::MethodRef& ref);
  /// Returns null if the instruction creates none.
  const Function* function(const Point& at);
  const std::vector<const Function*>& functions();

  /// Returns the own instructions that read or write the field.
  std::vector<Point> accesses(const classfile::Field& field);
  /// Returns the own instructions that may select the method, or create a function that does.
  const std::vector<Point>& calls(const classfile::Method& method);

 private:
  /// Returns the instructions that name a field or a method of this name.
  const std::vector<Point>& naming(std::string_view member);

  Hierarchy& hierarchy_;
  std::vector<std::string> unread_;
  std::set<std::string, std::less<>> own_;
  std::vector<const Klass*> classes_{};
  std::vector<MethodPlace> methods_{};
  std::unordered_map<std::string, std::vector<const Klass*>> subtypes_{};
  std::unordered_map<const classfile::Method*, Flow> flows_{};
  std::map<std::pair<const classfile::MethodRef*, classfile::Opcode>, Dispatch> dispatches_{};
  std::map<const classfile::Instruction*, Function> by_instruction_{};
  std::optional<std::vector<const Function*>> functions_{};
  std::unordered_map<std::string_view, std::vector<Point>> naming_{};
  std::set<std::string_view> resolved_names_{};
  std::unordered_map<const classfile::Method*, std::vector<Point>> calls_{};
};

}  // namespace heapsum::analysis
