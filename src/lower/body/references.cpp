// SPDX-License-Identifier: Apache-2.0
#include "references.hpp"

#include <fmt/format.h>

#include "java/left_out.hpp"
#include "type_arguments.hpp"

namespace heapsum::lower {

namespace {

/// Two objects may stand for one cached box (models/texts/identity.txt). Returns the method that tells, if both may be boxes.
std::optional<Member> same_box(World& world, const std::string& in, const Type& a, const Type& b) {
  const auto may_both_be = [&](std::string_view pooled) {
    const std::string box(pooled);
    return box != kString && world.hierarchy.is_below(box, a.of) &&
           world.hierarchy.is_below(box, b.of);
  };
  if (!world.part.is_symbolic() || a.kind != Type::Kind::object || b.kind != Type::Kind::object ||
      std::ranges::none_of(kPooled, may_both_be) || !world.assumed.may_compare_boxes(in))
    return {};
  return Member{world.classes.class_of_objects(),
                world.models.called(std::string(kObjectMethods), "same-box",
                                    "(Ljava/lang/Object;Ljava/lang/Object;)Z")};
}

}  // namespace

bool References::is_missing(const std::string& name) {
  const std::string wrong = method_.world.classes.wrong_class(name);
  if (!wrong.empty()) stack_.unsupported(wrong);
  return !wrong.empty();
}

Value References::constant_for(const Value& v) {
  if (v.type.kind != Type::Kind::object) return v;
  const auto method = method_.world.shared.constant_for(v.type.of);
  return method ? expr_.invoked(*method, v.type, {v}) : v;
}

/// A string of the input may be the one of the pool.
std::optional<Value> References::same_string(const Value& a, const Value& b) {
  const std::string string(kString);
  if (a.type.kind != Type::Kind::object || b.type.kind != Type::Kind::object ||
      (a.type.of != string && b.type.of != string) ||
      classfile::is_of_the_runtime(method_.owner().name))
    return {};
  const Member by{
      method_.world.classes.home(string).name,
      method_.world.models.called(string, "same-value", "(Ljava/lang/Object;Ljava/lang/Object;)Z")};
  return expr_.invoked(by, kBoolean, {a, b});
}

std::optional<Value> References::same_value(const Value& a, const Value& b, classfile::Pc pc) {
  World& world = method_.world;
  const auto of_boxes = same_box(world, method_.owner().name, a.type, b.type);
  const auto as_boxes = [&] {
    return of_boxes ? std::optional(expr_.invoked(*of_boxes, kBoolean, {a, b})) : std::nullopt;
  };
  if (world.part.is_stored_) return of_boxes ? as_boxes() : same_string(a, b);
  if (!world.entry.has_input() || a.type.kind != Type::Kind::object ||
      b.type.kind != Type::Kind::object)
    return {};
  const auto is_resolved = [&](const std::string& of) {
    return of.starts_with('[') || world.shared.constant_for(of) ||
           (!classfile::is_of_the_runtime(of) && !world.hierarchy.find(of).is_interface());
  };
  if (is_resolved(a.type.of) && is_resolved(b.type.of)) return {};
  std::set<std::string> classes =
      world.assumed.shared_at(method_.owner().name, method_.declared(), pc);
  for (const std::string& of : {a.type.of, b.type.of})
    if (is_pooled(of) && !classfile::is_of_the_runtime(method_.owner().name)) classes.insert(of);
  std::erase_if(classes, [&](const std::string& of) {
    return of.starts_with('[') || !world.hierarchy.is_below(of, a.type.of) ||
           !world.hierarchy.is_below(of, b.type.of);
  });
  if (classes.empty()) return as_boxes();
  for (const std::string& of : classes) world.mentioned.also(of);
  std::string pooled =
      of_boxes ? fmt::format("({} @ {} p0 p1) ", of_boxes->owner, of_boxes->name) : "";
  for (const std::string& of : classes)
    if (is_pooled(of) && world.hierarchy.find(of).file != nullptr)
      pooled += world.models.resolved(fmt::format(
          "({{{0}}} @ {{call {0} same-value (Ljava/lang/Object;Ljava/lang/Object;)Z}} p0 p1) ",
          of));
  return expr_.invoked(world.shared.same(classes, pooled), kBoolean, {a, b});
}

void References::start(const std::string& owner) {
  // An object of the input is there before anything was initialised.
  const classfile::Method& m = method_.declared();
  const bool is_on_input =
      method_.world.entry.has_input() && !m.flags.is_static() && m.name != "<init>";
  const std::string code =
      method_.world.initialisers.started(owner, is_on_input ? "" : method_.owner().name);
  if (code.empty() || !started_.insert(owner).second) return;
  expr_.may_throw();
  stack_.emit(expr_.grafted(code));
}

void References::start(const classfile::MethodRef& ref) {
  const auto place = method_.world.hierarchy.method(ref);
  if (place) start(place->owner->name);
}

std::string References::base_below(std::size_t depth, const Type& type) {
  const std::size_t i = stack_.size() - 1 - depth;
  Value base = received(stack_[i], type);
  if (base.how != Value::How::variable) {
    if (base.how == Value::How::constant)
      base = expr_.made(type, Value::How::pure,
                        syntax::Cast{method_.world.classes.type_name(type), expr_.use(base)}, {});
    stack_[i] = base;
    stack_.spill(i);
    base = stack_[i];
  }
  return std::get<syntax::Variable>(base.node).name;
}

Value References::with_keys_noted(const Value& v, bool of_lists) {
  const std::string keys = TypeArguments(method_).keys_of(v, of_lists);
  if (keys.empty()) return v;
  if (keys == kObject) {
    if (method_.world.keys.is_ordered(v.generic->name))
      method_.world.stubs.may_be_given("java/lang/Comparable");
    return v;
  }
  method_.world.stubs.may_be_given(keys);
  method_.world.mentioned.also(keys);
  return expr_.invoked(method_.world.keys.noting(v.type.of, keys), v.type, {v});
}

Value References::taken(const Value& v) {
  if (!says_arguments(v.generic) || !TypeArguments(method_).is_generic(v)) return v;
  return expr_.invoked(method_.world.instantiations.noting(v.type.of, v.generic), v.type, {v});
}

Value References::stored(const Value& v) {
  if (!TypeArguments(method_).is_generic(v)) return v;
  return expr_.invoked(method_.world.instantiations.sparing(v.type.of), v.type, {v});
}

Value References::receiver_for(const Value& v, const classfile::MethodRef& ref) {
  const auto by =
      v.type.kind == Type::Kind::object ? method_.world.shared.receiver_for(ref) : std::nullopt;
  if (!by) return v;
  const Type type = object(std::string(ref.owner.name));
  Value resolved = expr_.invoked(*by, type, {expr_.coerced(v, type)});
  resolved.generic = v.generic;
  return resolved;
}

Value References::received(const Value& v, const Type& type) {
  if (v.type.kind != Type::Kind::null) return expr_.coerced(v, type);
  const std::string name = method_.world.classes.type_name(type);
  return expr_.made(type, Value::How::pure, syntax::Cast{name, expr_.use(v)}, {&v});
}

Value References::no_array(const Value& of, const std::string& type) {
  stack_.spill_effects();
  const Value v = stack_.in_variable(of);
  const syntax::ExprId given = expr_.use(v), tested = expr_.use(v), value = expr_.use(v);
  const syntax::ExprId none = expr_.add(syntax::Equal{given, expr_.add(syntax::Null{})});
  const syntax::ExprId is_object =
      expr_.add(syntax::InstanceOf{tested, method_.world.classes.class_of_objects()});
  const syntax::ExprId ends = expr_.no_way("an array as a " + classfile::java_name(type));
  const syntax::ExprId known = expr_.add(syntax::Or{none, is_object});
  return expr_.made(v.type, Value::How::effect, syntax::If{known, value, ends}, {&v});
}

}  // namespace heapsum::lower
