// SPDX-License-Identifier: Apache-2.0
// Arrays: new ones, their elements and lengths.
#include <array>

#include "instructions.hpp"

namespace heapsum::lower {

namespace {

/// For an array that is only known to be null, the instruction decides.
std::string array_type(const Value& array, Opcode op) {
  if (array.type.kind == Type::Kind::object && array.type.of.starts_with('[')) return array.type.of;
  constexpr std::array kUsualArrays{"[I", "[J", "[F", "[D", "[Ljava/lang/Object;",
                                    "[B", "[C", "[S"};
  return kUsualArrays.at(offset(op < Opcode::iastore ? Opcode::iaload : Opcode::iastore, op));
}

void push_array(Body& b, const std::string& type) {
  if (b.refs.is_missing(type)) return;
  const Value length = b.expr.as_int(b.stack.pop());
  b.stack.push(
      b.expr.made(object(type), Value::How::effect, new_array(b, type, length), {&length}));
}

void read_element(Body& b, Opcode op) {
  const Value index = b.expr.as_int(b.stack.pop());
  const Value popped = b.stack.pop();
  const std::string of = array_type(popped, op);
  const Value array = b.refs.received(popped, object(of));
  Value v = b.refs.constant_for(
      b.expr.made(type_of(element_of(of)), Value::How::effect,
                  syntax::ReadElement{b.expr.use(array), b.expr.use(index)}, {&array, &index}));
  v.generic = Generics::element(popped.generic);
  b.stack.push(b.refs.taken(v));
}

/// Makes the entry so far below the top an array of Object, and says so.
std::string widened_below(Body& b, std::size_t depth) {
  const std::size_t i = b.stack.size() - 1 - depth;
  b.stack.spill(i);
  const Type type = object("[Ljava/lang/Object;");
  const std::string to = b.stack.temporary(type);
  b.stack.assign(to, b.expr.use(b.stack[i]));
  b.stack[i] = b.expr.variable(type, to);
  return type.of;
}

void write_element(Body& b, Opcode op) {
  std::string of = array_type(b.stack.below_top(2), op);
  // What does not fit is stored as into an array of Object: whether it may be is seen then.
  const Value& stores = b.stack.below_top(0);
  const bool fits = stores.type.kind != Type::Kind::object ||
                    b.hierarchy.is_below(stores.type.of, name_of(element_of(of)));
  if (!fits) of = widened_below(b, 2);
  const std::string element = name_of(element_of(of));
  if (op == Opcode::aastore && !classfile::is_of_the_runtime(b.method.owner().name) &&
      element[0] != '[')
    b.symbols.note("stores " + element, [element](World& w) { w.arrays.stores_into(element); });
  const std::string array = b.refs.base_below(2, object(of));
  const Value v = b.refs.stored(b.stack.pop());
  const Value index = b.expr.as_int(b.stack.pop());
  b.stack.pop();
  b.expr.may_throw();
  const syntax::ExprId n = b.expr.use(index);
  const syntax::ExprId value = b.expr.fitted(v, type_of(element_of(of)));
  b.stack.emit(b.expr.add(syntax::WriteElement{array, {}, n, value}));
}

}  // namespace

bool array_instruction(Body& b, const Instruction& i) {
  if (is_within(i.opcode, Opcode::iaload, Opcode::saload)) {
    read_element(b, i.opcode);
  } else if (is_within(i.opcode, Opcode::iastore, Opcode::sastore)) {
    write_element(b, i.opcode);
  } else if (i.opcode == Opcode::newarray) {
    push_array(b, classfile::name_of({std::get<classfile::NewArray>(i.operand).element, 1, {}}));
  } else if (i.opcode == Opcode::anewarray) {
    push_array(b, "[" + descriptor_of(b.method.named<classfile::ClassConstant>(i).type));
  } else if (i.opcode == Opcode::multianewarray) {
    new_arrays(b, i);
  } else if (i.opcode == Opcode::arraylength) {
    Value array = b.stack.pop();
    if (array.type.kind == Type::Kind::null) array = b.refs.received(array, object("[I"));
    b.stack.push(b.expr.field(kInt, array, "length"));
  } else {
    return false;
  }
  return true;
}

}  // namespace heapsum::lower
