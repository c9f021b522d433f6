// SPDX-License-Identifier: Apache-2.0
// Fields, new objects, casts and tests of classes.
#include <fmt/format.h>

#include "contracts/by_contract.hpp"
#include "instructions.hpp"

namespace heapsum::lower {

namespace {

/// A variable of the type may hold an array.
bool may_be_array(const Type& type) {
  return type.kind == Type::Kind::object &&
         (type.of == kObject || type.of.starts_with('[') || is_above_arrays(type.of));
}

bool is_assertions_off(const classfile::FieldRef& ref) {
  return ref.name == kAssertionsOff && ref.descriptor == "Z";
}

/// Where the field is, or nothing and an end of the block.
std::optional<FieldPlace> field_place(Body& b, const Instruction& i, bool of_class) {
  const auto& ref = b.method.named<classfile::FieldRef>(i);
  const auto place = b.world.hierarchy.field(std::string(ref.owner.name), ref.name, ref.descriptor);
  std::string wrong;
  if (!place || place->field->flags.is_static() != of_class)
    wrong = fmt::format("the field {}.{}", classfile::java_name(ref.owner.type), ref.name);
  else
    wrong = b.world.fields.field(*place).wrong;
  if (wrong.empty()) return place;
  b.stack.unsupported(wrong);
  return {};
}

void get_field(Body& b, const Instruction& i, bool of_class) {
  const auto& ref = b.method.named<classfile::FieldRef>(i);
  if (!of_class && access_by_model(b, i)) return;
  if (of_class && is_assertions_off(ref)) return b.stack.push(b.expr.literal(0));
  if (of_class && push_known_field(b, ref)) return;
  if (of_class && ref.name == "TYPE" && ref.type.class_name == "java/lang/Class")
    if (const std::string name = name_in_box(ref.owner.name); !name.empty())
      return push_class(b, name);
  const auto place = field_place(b, i, of_class);
  if (!place) return;
  const Member member = b.world.fields.field(*place);
  const Type type = type_of(place->field->type);
  const auto typed = [&](Value v, const Generic& holder) {
    v.generic = b.types.field(holder, *place);
    return b.refs.taken(v);
  };
  if (of_class && place->field->constant_value && place->field->flags.is_final())
    return push_constant(b, place->owner->file->pool[*place->field->constant_value]);
  if (!b.method.job.is_initialiser || place->owner != &b.method.owner())
    b.world.fields.is_read(*place);
  if (of_class) {
    b.refs.start(place->owner->name);
    Value v = b.expr.field(type, b.expr.holder(member), member.name);
    if (const auto kept = b.world.kept.read(*place)) v = b.expr.invoked(*kept, type, {v});
    const bool is_own = v.type.kind == Type::Kind::object && v.type.of == place->owner->name &&
                        place->field->flags.is_final();
    return b.stack.push(typed(is_own ? v : b.refs.constant_for(v), {}));
  }
  if (const std::string asked = before_read(b.method.world, place->owner->name); !asked.empty())
    b.stack.emit(b.expr.grafted(asked));
  const Value popped = b.stack.pop();
  const Value base = b.refs.received(popped, object(std::string(ref.owner.name)));
  // Of a string of the input it is assumed that it is well formed: its methods of these names do.
  if (ref.owner.name == kString && (ref.name == "value" || ref.name == "coder") &&
      ref.descriptor != "[C") {
    const std::string by = b.world.models.called(std::string(kString), std::string(ref.name),
                                                 fmt::format("(){}", ref.descriptor));
    return b.stack.push({type, Value::How::effect, {}, b.expr.called(base, by, {}), base.reads});
  }
  const auto kept = b.world.kept.read(*place);
  if (kept) b.stack.spill_effects();
  const Value holder = kept ? b.stack.in_variable(base) : base;
  Value held = b.expr.field(type, holder, member.name);
  if (kept) held = b.expr.invoked(*kept, type, {held, holder});
  held = typed(b.refs.constant_for(held), b.types.of(popped));
  b.stack.push(b.world.first_values.without_null(*place) != 0 ? b.refs.with_keys_noted(held, true)
                                                              : held);
}

void mark_assigned(Body& b, const FieldPlace& place, const std::string& base) {
  if (const std::string mark = b.world.first_values.mark(place); !mark.empty())
    b.stack.emit(b.expr.add(syntax::WriteField{base, {}, mark, b.expr.add(syntax::Boolean{true})}));
}

void put_field(Body& b, const Instruction& i, bool of_class) {
  const auto& ref = b.method.named<classfile::FieldRef>(i);
  if (!of_class && access_by_model(b, i)) return;
  if (of_class && is_assertions_off(ref)) return b.stack.drop(b.stack.pop());
  const auto place = field_place(b, i, of_class);
  if (!place) return;
  const Member member = b.world.fields.field(*place);
  const Type type = type_of(place->field->type);
  b.expr.may_throw();
  if (of_class) {
    b.refs.start(place->owner->name);
    if (b.method.job.is_initialiser && place->owner == &b.method.owner())
      b.world.fields.starts_empty(member, place->field->type);
    const Value v = b.refs.stored(b.stack.pop());
    b.stack.emit(
        b.expr.add(syntax::WriteField{member.owner, {}, member.name, b.expr.fitted(v, type)}));
    return mark_assigned(b, *place, member.owner);
  }
  const std::string base = b.refs.base_below(1, object(std::string(ref.owner.name)));
  const Value v = b.refs.stored(b.stack.pop());
  b.stack.pop();
  b.stack.emit(b.expr.add(syntax::WriteField{base, {}, member.name, b.expr.fitted(v, type)}));
  mark_assigned(b, *place, base);
}

/// The value, of which the types of the source promise that it is of the type.
Value promised(Body& b, const Value& v, const Type& type) {
  b.world.remarks.trust(assumptions::Trust::type_arguments);
  return b.expr.invoked(b.world.fitting.promised(type.of), object(std::string(kObject)), {v});
}

void class_test(Body& b, const Instruction& i) {
  const Type type = object(std::string(b.method.named<classfile::ClassConstant>(i).name));
  if (b.refs.is_missing(type.of)) return;
  if (!classfile::is_of_the_runtime(b.method.owner().name)) b.world.stubs.may_be_given(type.of);
  Value v = b.stack.pop();
  if (is_above_arrays(type.of) && may_be_array(v.type)) v = b.refs.no_array(v, type.of);
  if (i.opcode == Opcode::checkcast) {
    if (v.type.kind == Type::Kind::null) return b.stack.push(v);
    const bool is_tested = !b.world.hierarchy.is_below(v.type.of, type.of);
    const bool is_promised = is_tested && b.types.promises(v, type.of);
    const Generic known = is_tested && !is_promised ? nullptr : v.generic;
    v = b.refs.constant_for(b.expr.coerced(is_promised ? promised(b, v, type) : v, type));
    v.generic = known;
    return b.stack.push(is_promised ? b.refs.taken(v) : v);
  }
  const std::string name = b.world.classes.type_name(type);
  b.stack.push(
      b.expr.made(kBoolean, Value::How::pure, syntax::InstanceOf{b.expr.use(v), name}, {&v}));
}

}  // namespace

bool object_instruction(Body& b, const Instruction& i) {
  // In an initializer, what is unsupported throws (initialisers/resumption.hpp).
  if (b.method.job.is_initialiser) b.expr.may_throw();
  switch (i.opcode) {
    case Opcode::getfield: get_field(b, i, false); return true;
    case Opcode::getstatic: get_field(b, i, true); return true;
    case Opcode::putfield: put_field(b, i, false); return true;
    case Opcode::putstatic: put_field(b, i, true); return true;
    case Opcode::checkcast:
    case Opcode:: instanceof: class_test(b, i); return true;
    case Opcode::new_: {
      const auto& c = b.method.named<classfile::ClassConstant>(i);
      b.refs.start(std::string(c.name));
      b.stack.push({{Type::Kind::fresh, std::string(c.name), i.pc}});
      return true;
    }
    default: return false;
  }
}

}  // namespace heapsum::lower
