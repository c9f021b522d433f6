// SPDX-License-Identifier: Apache-2.0
#include "expressions.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "made/literals.hpp"

namespace heapsum::lower {

namespace {

syntax::Type::Kind conversion(Type::Kind to) {
  if (to == Type::Kind::byte) return syntax::Type::Kind::byte;
  if (to == Type::Kind::short_integer) return syntax::Type::Kind::short_integer;
  return syntax::Type::Kind::character;
}

}  // namespace

Expressions::ExprId Expressions::add(syntax::Node node) {
  const ExprId id(body_.exprs.size());
  body_.exprs.push_back({std::move(node), span_});
  body_.instructions.push_back(pc_);
  return id;
}

Expressions::ExprId Expressions::number(std::int64_t n, bool is_long) {
  return add(syntax::Integer{n, is_long});
}

Value Expressions::constant(Type type, syntax::Node node) {
  return {std::move(type), Value::How::constant, std::move(node)};
}

Value Expressions::literal(std::int64_t n) {
  const bool is_bit = n == 0 || n == 1;
  Value v = constant({is_bit ? Type::Kind::bit : Type::Kind::integer}, syntax::Integer{n});
  v.literal = n;
  return v;
}

Value Expressions::variable(Type type, const std::string& name) {
  return {std::move(type), Value::How::variable, syntax::Variable{name}, {}, {name}};
}

Value Expressions::made(Type type, Value::How how, syntax::Node node,
                        const std::vector<const Value*>& of) {
  Value v{std::move(type), std::max(how, Value::How::pure)};
  for (const Value* part : of) {
    v.how = std::max(v.how, part->how);
    v.reads_what(*part);
  }
  if (v.how == Value::How::effect) may_throw_ = true;
  v.expr = add(std::move(node));
  return v;
}

Value Expressions::field(Type type, const Value& of, const std::string& name) {
  return made(std::move(type), Value::How::effect, syntax::ReadField{use(of), name}, {&of});
}

Value Expressions::invoked(const Member& method, Type type, const std::vector<Value>& given) {
  Value v{std::move(type), Value::How::effect, {}, called(holder(method), method.name, given)};
  for (const Value& part : given) v.reads_what(part);
  v.generic = given[0].generic;
  return v;
}

Expressions::ExprId Expressions::use(const Value& v) {
  return v.is_simple() ? add(v.node) : v.expr;
}

Value Expressions::as_int(const Value& v) {
  if (v.type.kind != Type::Kind::boolean) return v;
  return made(kInt, Value::How::pure, syntax::If{use(v), number(1), number(0)}, {&v});
}

Value Expressions::coerced(const Value& v, const Type& to) {
  const Type::Kind from = v.type.kind;
  if (to.kind == Type::Kind::boolean && from != Type::Kind::boolean) {
    if (v.literal) return constant(to, syntax::Boolean{*v.literal != 0});
    const ExprId equal = add(syntax::Equal{use(v), number(0)});
    return made(to, Value::How::pure, syntax::Not{equal}, {&v});
  }
  const bool is_short = to.kind == Type::Kind::byte || to.kind == Type::Kind::short_integer ||
                        to.kind == Type::Kind::character;
  if (is_short && from != to.kind) {
    const Value n = as_int(v);
    return made(to, Value::How::pure, syntax::Convert{conversion(to.kind), use(n)}, {&n});
  }
  if (to.is_int() && to.kind != Type::Kind::boolean) return as_int(v);
  if (to.kind == Type::Kind::object && from == Type::Kind::object &&
      !method_.hierarchy.is_below(v.type.of, to.of)) {
    if (v.type.of.starts_with('[') && is_above_arrays(to.of)) {
      const ExprId first = use(v), ends = no_way("an array as a " + classfile::java_name(to.of));
      return made(to, Value::How::effect, syntax::Begin{{first, ends}}, {&v});
    }
    const std::string name = method_.symbols.type_name(to);
    return made(to, Value::How::effect, syntax::Cast{name, use(v)}, {&v});
  }
  return v;
}

Expressions::ExprId Expressions::hole(SymbolId symbol, std::vector<ExprId> operands) {
  const ExprId at = add(syntax::Begin{std::move(operands)});
  if (is_last_) body_.holes.emplace(at, symbol);
  return at;
}

Value Expressions::through(SymbolId symbol, const Value& v) {
  Value result{v.type, Value::How::effect, {}, hole(symbol, {use(v)})};
  result.reads_what(v);
  result.generic = v.generic;
  may_throw_ = true;
  return result;
}

Expressions::ExprId Expressions::no_way(const std::string& what) {
  if (is_last_) {
    const std::string where = fmt::format("{} ({}:{})", java_name(method_.job.place),
                                          method_.file().source_file.value_or("?"), line_);
    method_.symbols.note(fmt::format("unsupported {} {}", line_, what),
                         [what, where](World& w) { w.remarks.unsupported(what, where); });
  }
  return add(syntax::Unsupported{literal_of(what)});
}

Expressions::ExprId Expressions::decision(const syntax::If& made_here) {
  const ExprId at = add(made_here);
  const std::string_view in = method_.declared().name;
  if (is_last_ && !in.ends_with("$contract") && !in.ends_with("$mock"))
    body_.decisions.push_back(at);
  return at;
}

Expressions::ExprId Expressions::called(const Value& on, const std::string& name,
                                        const std::vector<Value>& values) {
  const ExprId receiver = use(on);
  std::vector<ExprId> given;
  for (const Value& v : values) given.push_back(use(v));
  may_throw_ = true;
  return add(syntax::Invoke{receiver, name, given});
}

void Expressions::go_to(const classfile::Instruction& i) {
  pc_ = i.pc;
  line_ = method_.code().line_of(i.pc).value_or(0);
  span_ = method_.symbols.line(line_);
}

void Expressions::begin_last_pass() {
  body_.exprs.clear();
  body_.instructions.clear();
  body_.further_bounds.clear();
  is_last_ = true;
}

}  // namespace heapsum::lower
