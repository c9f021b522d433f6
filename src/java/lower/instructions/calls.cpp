// SPDX-License-Identifier: Apache-2.0
// Calls and constructors. An object is made when its constructor is called.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "instructions.hpp"

namespace heapsum::lower {

namespace {

/// Whoever checks a method against its contract runs what the method does.
std::optional<Member> own_body(Body& b, const MethodRef& ref, CallKind kind) {
  const bool is_check = b.method.declared().name == fmt::format("{}$contract", ref.name);
  if (!is_check || !b.method.serves_contracts() || ref.owner.name != b.method.owner().name)
    return {};
  if (const auto place = b.hierarchy.method(ref); !place || !has_body(*place)) return {};
  const MemberName name(ref);
  return b.symbols.member(name.key("own"), [name, kind](World& w) {
    if (w.by_contract.empty()) return w.calls.call(name.method(), kind);
    return w.calls.own(name.method()).value();
  });
}

/// It keeps its type in the source.
Value with_source_type(Body& b, const Value& v, const Type& to) {
  Value fitted = b.expr.coerced(v, to);
  fitted.generic = b.types.of(v);
  return fitted;
}

/// Returns the elements of a collection on which the JDK's method calls methods, with no cast of the program before.
Elements elements_used_by(const MethodRef& ref) {
  constexpr auto kOnAll = std::to_array<std::string_view>(
      {"append", "containsValue", "equals", "hashCode", "print", "println", "toString", "valueOf"});
  if (std::ranges::count(kOnAll, ref.name) > 0) return Elements::all;
  return ref.name == "sort" || ref.name == "stream" ? Elements::of_lists : Elements::keys;
}

/// getClass tells each class of a type from all others.
void note_exact_test(Body& b, const MethodRef& ref) {
  if (ref.name != "getClass" || ref.descriptor != "()Ljava/lang/Class;" ||
      classfile::is_of_the_runtime(b.method.owner().name) || b.stack.size() == 0)
    return;
  const std::string of = b.stack.below_top(0).type.of;
  b.symbols.note("exact " + of, [of](World& w) { w.implementations.note_test(of, {}); });
}

/// What is given to it is evaluated before.
void no_call(Body& b, const std::string& what, const std::vector<Value>& values) {
  for (const Value& v : values) b.stack.drop(v);
  b.stack.unsupported(what);
}

syntax::ExprId with_message(Body& b, syntax::ExprId error, const std::optional<Value>& message) {
  if (!message) return error;
  const Type type = object("java/lang/AssertionError");
  const Member by =
      b.symbols.model({type.of, "with-message",
                       "(Ljava/lang/AssertionError;Ljava/lang/String;)Ljava/lang/AssertionError;"});
  return b.expr.invoked(by, type, {Value{type, Value::How::effect, {}, error}, *message}).expr;
}

/// Wherever the fresh object is, it is this one now.
void constructed(Body& b, const Value& fresh, Value made_object) {
  const auto is_same = [&](const Type& t) { return t == fresh.type; };
  const auto copies =
      std::ranges::count_if(b.stack.all(), [&](const Value& v) { return is_same(v.type); });
  const bool in_local = b.locals.any_is(fresh.type);
  if (copies == 0 && !in_local) return b.stack.emit(made_object.expr);
  if (copies == 1 && !in_local && is_same(b.stack.below_top(0).type)) {
    b.stack.below_top(0) = std::move(made_object);
    return;
  }
  b.stack.spill_effects();
  const Value kept = b.stack.in_variable(made_object);
  for (Value& v : b.stack.all())
    if (is_same(v.type)) v = kept;
  b.locals.replace(fresh.type, kept);
}

}  // namespace

bool call_instruction(Body& b, const Instruction& i) {
  if (!is_call(i.opcode)) return false;
  const auto& ref = b.method.named<MethodRef>(i);
  if (b.frames.instruction(i, ref) || switch_on_string(b, i)) return true;
  const bool of_class = i.opcode == Opcode::invokestatic;
  note_stores(b, i, ref);
  note_exact_test(b, ref);
  note_default_locale(b, ref);
  note_default_charset(b, ref);
  const std::optional<Value> message = make_message(b, i, ref);
  if (replace_call(b, i, ref)) return true;
  note_arrays_as_elements(b, i, ref);
  of_class ? b.refs.start(ref) : assume_comparable(b, ref);
  std::vector<Value> values = pop_arguments(b, ref.type->parameters);
  if (classfile::is_of_the_runtime(ref.owner.name))
    for (Value& v : values)
      v = b.refs.with_keys_noted(v, std::max(Elements::of_lists, elements_used_by(ref)));
  if (ref.name == "<init>") return construct(b, ref, values, message), true;
  if (replace_call(b, ref, values)) return true;
  const CallKind on_receiver =
      i.opcode == Opcode::invokespecial ? CallKind::of_this_class : CallKind::on_object;
  const CallKind kind = of_class ? CallKind::of_class : on_receiver;
  Member m = b.symbols.call(ref, kind);
  if (const auto own = own_body(b, ref, kind)) m = *own;
  if (!m.wrong.empty()) return no_call(b, m.wrong, values), true;
  if (!of_class && i.opcode != Opcode::invokespecial) dispatch(b, ref);
  if (m.takes_receiver)
    values.insert(values.begin(), b.refs.with_keys_noted(b.stack.pop(), elements_used_by(ref)));
  Value on = b.expr.holder(m);
  if (!of_class && !m.takes_receiver) {
    const Value popped = b.refs.without_excluded(b.stack.pop());
    on = b.refs.received(popped, object(std::string(ref.owner.name)));
    on.generic = b.types.of(popped);
    on = b.refs.with_keys_noted(on, elements_used_by(ref));
  }
  call_member(b, ref, on, m, values);
  if (ref.type->returns) b.refs.assume_declared(i.pc);
  return true;
}

void call_member(Body& b, const MethodRef& ref, const Value& on, const Member& method,
                 const std::vector<Value>& values) {
  const auto& returns = ref.type->returns;
  Value v{returns ? type_of(*returns) : kBoolean, Value::How::effect};
  v.expr = b.expr.called(on, method.name, values);
  v.reads = on.reads;
  std::vector<Generic> given;
  for (const Value& a : values) {
    v.reads_what(a);
    given.push_back(b.types.of(a));
  }
  v.generic = b.types.result(on.generic, given, ref);
  returns ? b.stack.push(std::move(v)) : b.stack.emit(v.expr);
}

void call_virtual(Body& b, const MethodRef& ref, const Value& on,
                  const std::vector<Value>& values) {
  const Member m = b.symbols.call(ref, CallKind::on_object);
  if (!m.wrong.empty()) return no_call(b, m.wrong, values);
  call_member(b, ref, on, m, values);
}

std::vector<Value> pop_arguments(Body& b, const std::vector<classfile::FieldType>& parameters) {
  std::vector<Value> values(parameters.size());
  for (std::size_t i = values.size(); i-- > 0;) {
    const Value given = b.stack.pop();
    // Code that has it as an Object does not see that it stores a generic one.
    const bool is_erased = parameters[i].class_name == kObject;
    values[i] =
        with_source_type(b, is_erased ? b.refs.stored(given) : given, type_of(parameters[i]));
  }
  return values;
}

void construct(Body& b, const MethodRef& ref, const std::vector<Value>& values,
               const std::optional<Value>& message) {
  const Value on = b.stack.pop();
  const std::string of(ref.owner.name);
  const bool is_standard =
      language_class(of).has_value() && of != kString && b.hierarchy.find(of).file == nullptr;
  Member m;
  if (!is_standard) m = b.symbols.constructor(ref);
  if (!m.wrong.empty()) return no_call(b, m.wrong, values);
  if (is_standard)
    for (const Value& v : values) b.stack.drop(v);
  if (on.type.kind != Type::Kind::fresh) {  // this(…), super(…)
    if (!is_standard) b.stack.emit(with_message(b, b.expr.called(on, m.name, values), message));
    return;
  }
  const Type type = object(of);
  const syntax::ExprId made_here = b.expr.add(syntax::New{b.symbols.type_name(type)});
  Value object = {type, Value::How::effect, {}, made_here};
  object.is_assertion = is_assert(b.method, on.type.made_at);
  if (!is_standard) object.expr = with_message(b, b.expr.called(object, m.name, values), message);
  if (message) object.reads_what(*message);
  for (const Value& v : values) object.reads_what(v);
  b.expr.may_throw();
  constructed(b, on, std::move(object));
}

/// An `assert` allocates an AssertionError in code that no run reaches while assertions are disabled.
bool is_assert(const MethodCode& method, classfile::Pc made_at) {
  const classfile::Code& code = method.code();
  const auto& all = code.instructions;
  const std::size_t made = code.index_of(made_at);
  if (all[made].opcode != Opcode::new_ ||
      method.named<classfile::ClassConstant>(all[made]).name != "java/lang/AssertionError")
    return false;
  std::vector<bool> is_reached(all.size());
  for (std::vector<std::size_t> waiting{0}; !waiting.empty();) {
    const std::size_t at = waiting.back();
    waiting.pop_back();
    if (at >= all.size() || is_reached[at]) continue;
    is_reached[at] = true;
    const bool is_disabled = at > 0 && all[at - 1].opcode == Opcode::getstatic &&
                             field_of(method.file(), all[at - 1]).name == kAssertionsOff;
    if (goes_on(all[at]) && !(is_disabled && all[at].opcode == Opcode::ifne))
      waiting.push_back(at + 1);
    if (!(is_disabled && all[at].opcode == Opcode::ifeq))
      for (const classfile::Pc target : targets(all[at])) waiting.push_back(code.index_of(target));
    for (const auto& h : code.handlers)
      if (h.start_pc <= all[at].pc && all[at].pc < h.end_pc)
        waiting.push_back(code.index_of(h.handler_pc));
  }
  return !is_reached[made];
}

}  // namespace heapsum::lower
