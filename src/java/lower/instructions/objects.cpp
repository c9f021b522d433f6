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
  const auto place = b.hierarchy.field(std::string(ref.owner.name), ref.name, ref.descriptor);
  std::string wrong;
  if (!place || place->field->flags.is_static() != of_class)
    wrong = fmt::format("the field {}.{}", classfile::java_name(ref.owner.type), ref.name);
  else
    wrong = b.symbols.field(*place).wrong;
  if (wrong.empty()) return place;
  b.stack.unsupported(wrong);
  return {};
}

/// Assumes the facts about a field. Its operands are the value and, unless the field is static, the object.
SymbolId facts_hole(Body& b, const FieldPlace& place) {
  const MemberName name(place);
  return b.symbols.hole(name.key("facts"),
                        [name](World& w) { return call_of(w.kept.read(name.field_in(w))); });
}

Value read_with_facts(Body& b, const FieldPlace& place, const Value& base) {
  const Type type = type_of(place.field->type);
  const std::string name = b.symbols.field(place).name;
  const SymbolId facts = facts_hole(b, place);  // also notes what the field may hold
  if (!b.method.may_have_facts(place)) return b.expr.field(type, base, name);
  if (!base.is_simple()) b.stack.spill_effects();
  const Value holder = b.stack.in_variable(base);
  Value held = b.expr.field(type, holder, name);
  held.expr = b.expr.hole(facts, {held.expr, b.expr.use(holder)});
  return held;
}

/// String's initializer does not run, so a model allocates its comparator.
void push_case_order(Body& b) {
  const Member m =
      b.symbols.model({std::string(kString), "case-order", "()Ljava/util/Comparator;"});
  b.stack.push({object("java/util/Comparator"),
                Value::How::effect,
                {},
                b.expr.called(b.expr.holder(m), m.name, {})});
}

void get_field(Body& b, const Instruction& i, bool of_class) {
  const auto& ref = b.method.named<classfile::FieldRef>(i);
  if (!of_class && access_by_model(b, i)) return;
  if (of_class && is_assertions_off(ref)) return b.stack.push(b.expr.literal(0));
  if (of_class && push_known_field(b, ref)) return;
  if (of_class && ref.owner.name == kString && ref.name == "CASE_INSENSITIVE_ORDER")
    return push_case_order(b);
  if (of_class && ref.name == "TYPE" && ref.type.class_name == "java/lang/Class")
    if (const std::string name = name_in_box(ref.owner.name); !name.empty())
      return push_class(b, name);
  const auto place = field_place(b, i, of_class);
  if (!place) return;
  const Member member = b.symbols.field(*place);
  const Type type = type_of(place->field->type);
  const auto typed = [&](Value v, const Generic& holder) {
    v.generic = b.types.field(holder, *place);
    return b.refs.taken(v);
  };
  if (of_class && place->field->constant_value && place->field->flags.is_final())
    return push_constant(b, place->owner->file->pool[*place->field->constant_value]);
  const MemberName field(*place);
  if (!b.method.job.is_initialiser || place->owner != &b.method.owner())
    b.symbols.note(field.key("read"), [field](World& w) { w.fields.is_read(field.field_in(w)); });
  if (of_class) {
    b.refs.start(place->owner->name);
    Value v = b.expr.field(type, b.expr.holder(member), member.name);
    v = b.expr.through(facts_hole(b, *place), v);
    const bool is_own = v.type.kind == Type::Kind::object && v.type.of == place->owner->name &&
                        place->field->flags.is_final();
    return b.stack.push(typed(is_own ? v : b.refs.constant_for(v), {}));
  }
  if (b.method.serves_contracts()) {
    const auto resolve = [of = field.owner](World& w) { return code_of(before_read(w, of)); };
    b.stack.emit(b.expr.hole(b.symbols.hole("before read " + field.owner, resolve)));
  }
  const Value popped = b.stack.pop();
  const Value base = b.refs.received(popped, object(std::string(ref.owner.name)));
  // Of a string of the input it is assumed that it is well formed: its methods of these names do.
  if (ref.owner.name == kString && (ref.name == "value" || ref.name == "coder") &&
      ref.descriptor != "[C") {
    const std::string by = b.symbols.model({field.owner, field.name, "()" + field.descriptor}).name;
    return b.stack.push({type, Value::How::effect, {}, b.expr.called(base, by, {}), base.reads});
  }
  const Value held = b.refs.constant_for(read_with_facts(b, *place, base));
  b.stack.push(b.refs.with_elements_noted(typed(held, b.types.of(popped)), *place));
  b.refs.assume_declared(i.pc);
}

/// `base` is a variable, or empty for a static field.
void mark_assigned(Body& b, const FieldPlace& place, const std::string& base) {
  const MemberName name(place);
  const auto resolve = [name, base](World& w) -> Filler {
    const FieldPlace field = name.field_in(w);
    const std::string mark = w.first_values.mark(field);
    if (mark.empty()) return {};
    return [mark, of = base.empty() ? w.fields.field(field).owner : base](const HoleSite& at) {
      return at.add(syntax::WriteField{of, {}, mark, at.add(syntax::Boolean{true})});
    };
  };
  b.stack.emit(b.expr.hole(b.symbols.hole(name.key("assigned " + base), resolve)));
}

/// What the program stores is no view, whatever the input had in the field.
void mark_replaced(Body& b, const MemberName& name, const std::string& base) {
  const auto resolve = [name, base](World& w) {
    return code_of(w.kept.replaced(name.field_in(w), base));
  };
  b.stack.emit(b.expr.hole(b.symbols.input_hole(name.key("replaced " + base), resolve)));
}

void note_starts_empty(Body& b, const MemberName& name) {
  b.symbols.note(name.key("empty"), [name](World& w) {
    const FieldPlace place = name.field_in(w);
    w.fields.starts_empty(w.fields.field(place), place.field->type);
  });
}

void put_field(Body& b, const Instruction& i, bool of_class) {
  const auto& ref = b.method.named<classfile::FieldRef>(i);
  if (!of_class && access_by_model(b, i)) return;
  if (of_class && is_assertions_off(ref)) return b.stack.drop(b.stack.pop());
  const auto place = field_place(b, i, of_class);
  if (!place) return;
  const Member member = b.symbols.field(*place);
  const Type type = type_of(place->field->type);
  b.expr.may_throw();
  if (of_class) {
    b.refs.start(place->owner->name);
    if (b.method.job.is_initialiser && place->owner == &b.method.owner())
      note_starts_empty(b, MemberName(*place));
    const Value v = b.refs.stored(b.stack.pop());
    b.stack.emit(
        b.expr.add(syntax::WriteField{member.owner, {}, member.name, b.expr.fitted(v, type)}));
    return mark_assigned(b, *place, {});
  }
  const std::string base = b.refs.base_below(1, object(std::string(ref.owner.name)));
  const Value v = b.refs.stored(b.stack.pop());
  b.stack.pop();
  b.stack.emit(b.expr.add(syntax::WriteField{base, {}, member.name, b.expr.fitted(v, type)}));
  mark_assigned(b, *place, base);
  if (type.kind == Type::Kind::object && !classfile::is_of_the_runtime(place->owner->name) &&
      !place->field->flags.is_final())
    mark_replaced(b, MemberName(*place), base);
}

/// The value, of which the types of the source promise that it is of the type.
Value promised(Body& b, const Value& v, const Type& type) {
  const auto resolve = [of = type.of](World& w) {
    w.remarks.trust(assumptions::Trust::type_arguments, {});
    return call_of(w.fitting.promised(of));
  };
  Value any = b.expr.through(b.symbols.input_hole("promised " + type.of, resolve), v);
  any.type = object(std::string(kObject));
  return any;
}

/// An input may have the type that the user's code tests for.
void note_tested(Body& b, const Instruction& i, const std::string& type) {
  b.symbols.may_be_given(type);
  const Value& v = b.stack.below_top(0);
  const bool is_cast = i.opcode == Opcode::checkcast;
  if (type.starts_with('[') || v.type.kind != Type::Kind::object ||
      b.method.owner().name.starts_with("heapsum/Jml") || (is_cast && b.types.promises(v, type)))
    return;
  // The flow analysis has no operand for a cast, and does not know generated code.
  const bool is_followed = !is_cast && !b.method.owner().is_made();
  b.symbols.note(
      fmt::format("tested {} {} {}", i.pc, v.type.of, type),
      [of = v.type.of, type, pc = i.pc, is_followed](World& w, const MethodPlace& in) {
        if (!w.part.is_stored_ && (!is_followed || w.assumed.may_be_input(*in.method, pc, 0)))
          w.implementations.note_test(of, type);
      });
}

/// An element of the input that is tested has one of the classes that the program can have put there.
Value as_stored(Body& b, const Instruction& i, const Value& v) {
  if (!b.method.serves_inputs() || classfile::is_of_the_runtime(b.method.owner().name) ||
      v.type.kind != Type::Kind::object || !classfile::is_of_the_runtime(v.type.of))
    return v;
  const auto resolve = [pc = i.pc](World& w, const MethodPlace& in) -> Filler {
    if (!w.entry.has_input() || !w.first_values.is_used()) return {};
    return call_of(w.inputs.as_stored(in, pc));
  };
  return b.expr.through(b.symbols.hole(fmt::format("as stored {}", i.pc), resolve), v);
}

void class_test(Body& b, const Instruction& i) {
  const Type type = object(std::string(b.method.named<classfile::ClassConstant>(i).name));
  if (b.refs.is_missing(type.of)) return;
  if (!classfile::is_of_the_runtime(b.method.owner().name)) note_tested(b, i, type.of);
  Value v = b.stack.pop();
  b.symbols.note(fmt::format("element {} {}", v.type.of, type.of),
                 [of = v.type.of, type = type.of](World& w, const MethodPlace& in) {
                   w.elements.note_test(in, of, type);
                 });
  if (i.opcode != Opcode::checkcast)
    b.symbols.note(fmt::format("choice {} {}", v.type.of, type.of),
                   [of = v.type.of, type = type.of](World& w, const MethodPlace& in) {
                     w.elements.note_choice(in, of, type);
                   });
  if (is_above_arrays(type.of) && may_be_array(v.type)) v = b.refs.no_array(v, type.of);
  if (i.opcode == Opcode::checkcast) {
    if (v.type.kind == Type::Kind::null) return b.stack.push(v);
    const bool is_tested = !b.hierarchy.is_below(v.type.of, type.of);
    const bool is_promised =
        is_tested && (b.types.promises(v, type.of) || models::is_lawful(type.of));
    const bool may_fail = is_tested && !is_promised;
    const Generic known = may_fail ? b.types.further_bound(v, type.of) : v.generic;
    if (may_fail && known) b.expr.casts_to_further_bound(type.of);
    v = b.refs.constant_for(b.expr.coerced(is_promised ? promised(b, v, type) : v, type));
    v.generic = known;
    return b.stack.push(is_promised ? b.refs.taken(v) : v);
  }
  const std::string name = b.symbols.type_name(type);
  if (type.of.starts_with("java/lang/") || type.of.starts_with("java/math/"))
    v = as_stored(b, i, v);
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
