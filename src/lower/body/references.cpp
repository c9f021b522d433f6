// SPDX-License-Identifier: Apache-2.0
#include "references.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "java/left_out.hpp"
#include "type_arguments.hpp"

namespace heapsum::lower {

Value References::constant_for(const Value& v) {
  if (v.type.kind != Type::Kind::object) return v;
  const auto method = method_.world.shared.constant_for(v.type.of);
  if (!method) return v;
  expr_.may_throw();
  const syntax::ExprId owner = expr_.add(syntax::Variable{method->owner}), given = expr_.use(v);
  return expr_.made(v.type, Value::How::effect, syntax::Invoke{owner, method->name, {given}}, {&v});
}

std::optional<Value> References::same_value(const Value& a, const Value& b, classfile::Pc pc) {
  World& world = method_.world;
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
  if (classes.empty()) return {};
  for (const std::string& of : classes) world.mentioned.also(of);
  std::string pooled;
  for (const std::string& of : classes)
    if (is_pooled(of) && world.hierarchy.find(of).file != nullptr)
      pooled += world.models.resolved(fmt::format(
          "({{{0}}} @ {{call {0} same-value (Ljava/lang/Object;Ljava/lang/Object;)Z}} p0 p1) ",
          of));
  const Member by = world.shared.same(classes, pooled);
  expr_.may_throw();
  const syntax::ExprId on = expr_.add(syntax::Variable{by.owner}), left = expr_.use(a),
                       right = expr_.use(b);
  return expr_.made({Type::Kind::boolean}, Value::How::effect,
                    syntax::Invoke{on, by.name, {left, right}}, {&a, &b});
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
    stack_[i] =
        base.how == Value::How::constant
            ? expr_.made(type, Value::How::pure,
                         syntax::Cast{method_.world.classes.type_name(type), expr_.use(base)}, {})
            : base;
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
  return passed_through(method_.world.keys.noting(v.type.of, keys), v);
}

Value References::taken(const Value& v) {
  if (!says_arguments(v.generic) || !TypeArguments(method_).is_generic(v)) return v;
  return passed_through(method_.world.instantiations.noting(v.type.of, v.generic), v);
}

Value References::stored(const Value& v) {
  if (!TypeArguments(method_).is_generic(v)) return v;
  return passed_through(method_.world.instantiations.sparing(v.type.of), v);
}

Value References::receiver_for(const Value& v, const classfile::MethodRef& ref) {
  const auto by =
      v.type.kind == Type::Kind::object ? method_.world.shared.receiver_for(ref) : std::nullopt;
  if (!by) return v;
  expr_.may_throw();
  Value resolved = passed_through(*by, expr_.coerced(v, object(std::string(ref.owner.name))));
  resolved.type = object(std::string(ref.owner.name));
  resolved.generic = v.generic;
  return resolved;
}

Value References::passed_through(const Member& by, const Value& v) {
  const syntax::ExprId in = expr_.add(syntax::Variable{by.owner}), given = expr_.use(v);
  Value noted = expr_.made(v.type, Value::How::effect, syntax::Invoke{in, by.name, {given}}, {&v});
  noted.generic = v.generic;
  return noted;
}

Value References::received(const Value& v, const Type& type) {
  if (v.type.kind != Type::Kind::null) return expr_.coerced(v, type);
  const std::string name = method_.world.classes.type_name(type);
  const syntax::ExprId operand = expr_.use(v);
  return expr_.made(type, Value::How::pure, syntax::Cast{name, operand}, {&v});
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
