// SPDX-License-Identifier: Apache-2.0
// Arrays of arrays that one instruction makes, and copies of arrays: loops over their elements.
#include <span>

#include "instructions.hpp"

namespace heapsum::lower {

namespace {

/// What is declared as an array of this type and not null is of no other type.
bool is_exact(Hierarchy& hierarchy, const std::string& type) {
  const classfile::FieldType element = *classfile::parse_class_constant(type);
  if (element.kind != classfile::TypeKind::reference) return true;
  const Klass& k = hierarchy.find(std::string(element.class_name));
  if (k.name == kString) return true;
  return k.file != nullptr && (k.file->flags.is_final() || k.file->flags.is_enum());
}

/// (begin (counter := 0) (while (counter < length) (begin body (counter := (counter + 1)))))
syntax::ExprId counted_loop(Body& b, const Value& counter, const Value& length,
                            syntax::ExprId body) {
  const std::string& name = counter.reads[0];
  const syntax::ExprId more =
      b.expr.add(syntax::Compare{syntax::CompareOp::less, b.expr.use(counter), b.expr.use(length)});
  const syntax::ExprId next = b.expr.add(
      syntax::Arithmetic{syntax::ArithmeticOp::add, b.expr.use(counter), b.expr.number(1)});
  const syntax::ExprId step =
      b.expr.add(syntax::Begin{{body, b.expr.add(syntax::Assign{name, next})}});
  const syntax::ExprId start = b.expr.add(syntax::Assign{name, b.expr.number(0)});
  return b.expr.add(syntax::Begin{{start, b.expr.add(syntax::While{more, step})}});
}

/// A new array of these lengths, as an expression: (begin (t := (new …)) loop t).
syntax::ExprId nested_arrays(Body& b, const std::string& type, std::span<const Value> lengths) {
  const syntax::ExprId array = b.expr.add(new_array(b, type, lengths[0]));
  if (lengths.size() == 1) return array;
  const std::string to = b.stack.temporary(object(type));
  const Value counter = b.expr.variable(kInt, b.stack.temporary(kInt));
  const syntax::ExprId assigned = b.expr.add(syntax::Assign{to, array});
  const syntax::ExprId element = nested_arrays(b, type.substr(1), lengths.subspan(1));
  const syntax::ExprId written =
      b.expr.add(syntax::WriteElement{to, {}, b.expr.use(counter), element});
  return b.expr.add(syntax::Begin{
      {assigned, counted_loop(b, counter, lengths[0], written), b.expr.add(syntax::Variable{to})}});
}

}  // namespace

syntax::NewArray new_array(Body& b, const std::string& type, const Value& length) {
  return {{b.symbols.type_name(object(type)), {}}, b.expr.use(length)};
}

/// No length may be negative, not even one of arrays that there are none of.
void new_arrays(Body& b, const Instruction& i) {
  const auto& operand = std::get<classfile::MultiNewArray>(i.operand);
  const std::string type(b.method.file().pool.get<classfile::ClassConstant>(operand.type).name);
  if (b.refs.is_missing(type)) return;
  std::vector<Value> lengths(operand.dimensions);
  for (std::size_t d = lengths.size(); d-- > 0;) lengths[d] = b.expr.as_int(b.stack.pop());
  b.stack.spill_effects();
  for (Value& length : lengths) length = b.stack.in_variable(length);
  b.expr.may_throw();
  for (std::size_t d = 1; d < lengths.size(); ++d) {
    const syntax::ExprId wrong = b.expr.add(
        syntax::Compare{syntax::CompareOp::less, b.expr.use(lengths[d]), b.expr.number(0)});
    const syntax::ExprId made_wrong = b.expr.add(new_array(b, "[I", lengths[d]));
    b.stack.add_statement(b.expr.add(syntax::If{wrong, made_wrong, b.expr.add(syntax::Null{})}));
  }
  b.stack.push(
      b.stack.copied({object(type), Value::How::effect, {}, nested_arrays(b, type, lengths)}));
}

/// Where an array that is declared so is one of exactly that class.
bool copy_array(Body& b, const MethodRef& ref) {
  const std::string type(ref.owner.name);
  if (!type.starts_with('[') || ref.name != "clone" || !is_exact(b.hierarchy, type)) return false;
  const Value popped = b.refs.received(b.stack.pop(), object(type));
  b.stack.spill_effects();
  const Value from = b.stack.in_variable(popped);
  const std::string to = b.stack.temporary(object(type));
  const Value counter = b.expr.variable(kInt, b.stack.temporary(kInt));
  const Value length = b.expr.variable(kInt, b.stack.temporary(kInt));
  b.expr.may_throw();
  b.stack.assign(length.reads[0], b.expr.add(syntax::ReadField{b.expr.use(from), "length"}));
  b.stack.assign(to, b.expr.add(new_array(b, type, length)));
  const syntax::ExprId value =
      b.expr.add(syntax::ReadElement{b.expr.use(from), b.expr.use(counter)});
  const syntax::ExprId written =
      b.expr.add(syntax::WriteElement{to, {}, b.expr.use(counter), value});
  b.stack.add_statement(counted_loop(b, counter, length, written));
  b.stack.push(b.expr.variable(object(type), to));
  return true;
}

}  // namespace heapsum::lower
