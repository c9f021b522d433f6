// SPDX-License-Identifier: Apache-2.0
// Expressions of the body at the place of the current instruction, and values as they are wanted: Java's boolean is an
// int of bytecode and a bool of Javalite. All parts of a body make expressions here.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "method_code.hpp"
#include "relocatable.hpp"
#include "value.hpp"

namespace heapsum::lower {

class Expressions {
 public:
  using ExprId = syntax::ExprId;

  Expressions(const MethodCode& method, RelocatableBody& body) : method_(method), body_(body) {}

  ExprId add(syntax::Node node);
  ExprId number(std::int64_t n, bool is_long = false);
  /// Code that each program makes for itself.
  ExprId hole(SymbolId symbol, std::vector<ExprId> operands = {});
  /// The value as the only operand of a hole that gives it back.
  Value through(SymbolId symbol, const Value& v);
  /// An expression that is an end of the path.
  ExprId no_way(const std::string& what);
  /// A branch of the bytecode.
  ExprId decision(const syntax::If& made);
  /// The current instruction is a cast to the class, which is a bound of its operand's type variable.
  void casts_to_further_bound(const std::string& target) { body_.further_bounds[pc_] = target; }
  ExprId called(const Value& on, const std::string& name, const std::vector<Value>& values);

  Value constant(Type type, syntax::Node node);
  Value literal(std::int64_t n);
  Value variable(Type type, const std::string& name);
  /// An expression that has these parts: it is as pure as they are, and `how` at most.
  Value made(Type type, Value::How how, syntax::Node node, const std::vector<const Value*>& of);

  Value field(Type type, const Value& of, const std::string& name);
  /// The class of a static member, as what is read or called.
  Value holder(const Member& member) { return constant({}, syntax::Variable{member.owner}); }
  /// A call of a static method. The result has the type in the source that the first argument has.
  Value invoked(const Member& method, Type type, const std::vector<Value>& given);
  ExprId use(const Value& v);
  Value as_int(const Value& v);
  Value coerced(const Value& v, const Type& to);
  ExprId fitted(const Value& v, const Type& to) { return use(coerced(v, to)); }

  /// Expressions are at the line of this instruction from here on.
  void go_to(const classfile::Instruction& i);
  /// What is made from here on stays; before, types were looked for.
  void begin_last_pass();
  [[nodiscard]] bool is_last_pass() const { return is_last_; }

  void begin_block() { may_throw_ = false; }
  /// Something in the block may throw.
  void may_throw() { may_throw_ = true; }
  [[nodiscard]] bool block_may_throw() const { return may_throw_; }

 private:
  const MethodCode& method_;
  RelocatableBody& body_;
  Span span_{};
  std::uint32_t line_ = 0;
  classfile::Pc pc_ = 0;
  bool is_last_ = false, may_throw_ = false;
};

}  // namespace heapsum::lower
