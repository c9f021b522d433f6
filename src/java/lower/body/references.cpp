// SPDX-License-Identifier: Apache-2.0
#include "references.hpp"

#include <array>

#include <fmt/format.h>

#include "java/left_out.hpp"
#include "type_arguments.hpp"

namespace heapsum::lower {

namespace {

/// Equal types have equal keys.
std::string key_of_type(const GenericType& type) {
  std::string key = fmt::format("{};{} {:d}{:d}{:d}{:d}<", type.name, type.dimensions,
                                type.is_variable, type.is_open, type.is_bound, type.of_elements);
  for (const GenericType& argument : type.arguments) key += key_of_type(argument);
  return key + ">";
}

using ComparedTypes = std::array<std::string, 2>;

/// Two objects may stand for one cached box (models/texts/identity.txt). Returns the method that tells, if both may be boxes.
std::optional<Member> same_box(World& world, const std::string& in, const ComparedTypes& types) {
  const auto may_both_be = [&](std::string_view pooled) {
    const std::string box(pooled);
    return box != kString && world.hierarchy.is_below(box, types[0]) &&
           world.hierarchy.is_below(box, types[1]);
  };
  if (std::ranges::none_of(kPooled, may_both_be) || !world.assumed.may_compare_boxes(in)) return {};
  return Member{world.classes.class_of_objects(),
                world.models.called(std::string(kObjectMethods), "same-box",
                                    "(Ljava/lang/Object;Ljava/lang/Object;)Z")};
}

syntax::ExprId same_reference(const HoleSite& at) {
  return at.add(syntax::Equal{at.operands[0], at.operands[1]});
}

/// A string that a driver draws may be the one of the pool.
std::optional<Member> same_string(World& world, const std::string& in, const ComparedTypes& types) {
  const std::string string(kString);
  if (!world.part.is_stored_ || std::ranges::count(types, string) == 0 ||
      classfile::is_of_the_runtime(in))
    return {};
  return model_in(world, {string, "same-value", "(Ljava/lang/Object;Ljava/lang/Object;)Z"});
}

bool has_public_constants(World& world, const std::string& of) {
  const classfile::ClassFile* file = of.starts_with('[') ? nullptr : world.hierarchy.find(of).file;
  return file != nullptr && std::ranges::any_of(file->fields, [&](const classfile::Field& f) {
           return f.flags.is_public() && f.flags.is_static() && f.type.class_name == of;
         });
}

/// No stand-in can have the class behind an abstract type, such as that of Collections.emptyList().
void doubt_hidden_classes(World& world, const MethodPlace& in,
                          const std::set<std::string>& classes) {
  if (classfile::is_of_the_runtime(in.owner->name)) return;
  for (const std::string& of : classes)
    if (of != kEnum && classfile::is_of_the_runtime(of) &&
        world.hierarchy.find(of).super != kEnum && world.hierarchy.find(of).is_abstract())
      world.remarks.doubts.insert(fmt::format(
          "{} compares an input with a {} from the JDK by ==, and no input was that object",
          java_name(in), classfile::java_name(of)));
}

/// A factory of the JDK may return an object that no field names, as Thread.currentThread() and BigInteger.valueOf(5) do.
/// Returns tests that end the path on which an input is such an object.
std::string cached_results(World& world, const MethodPlace& in, classfile::Pc pc,
                           const std::set<std::string>& classes) {
  const std::string& owner = in.owner->name;
  if (classfile::is_of_the_runtime(owner) && owner != kObject &&
      !owner.starts_with("java/util/concurrent/atomic/"))
    return {};
  std::string all;
  for (const std::string& of : classes) {
    const Klass& k = world.hierarchy.find(of);
    if (k.file == nullptr || k.is_abstract() || is_pooled(of) || world.shared.may_be_shared(of) ||
        (of.starts_with("java/lang/") &&
         k.file->flags.is_final()) ||  // boxes and Class have rules of their own
        !world.assumed.may_compare_result(*in.method, pc, of))
      continue;
    const std::string type = world.classes.reach(of).as.name;
    all += fmt::format(
        "(and (p0 instanceof {0}) (p1 instanceof {0}) (((cast {0} p0) $ {1}) != ((cast {0} p1) $ "
        "{1})) "
        "(unsupported \"an input that is the JDK's own {2}\")) ",
        type, world.fields.added(of, "is-cached-" + type, "Z", false), classfile::java_name(of));
  }
  return all;
}

bool compares_shared_function(World& world, const MethodPlace& in, const ComparedTypes& types) {
  const auto admits_functions = [&](const std::string& of) {
    return of == kObject || (!of.starts_with('[') && world.hierarchy.find(of).is_interface());
  };
  return std::ranges::all_of(types, admits_functions) &&
         world.assumed.compares_shared_function(in.owner->name, *in.method);
}

/// Compares values of the two types, of which one may stand for a shared object.
Filler comparison_of(World& world, const MethodPlace& in, classfile::Pc pc,
                     const ComparedTypes& types) {
  if (!world.part.is_symbolic()) return same_reference;
  if (auto of_strings = same_string(world, in.owner->name, types))
    return call_of(std::move(of_strings));
  const auto of_boxes = same_box(world, in.owner->name, types);
  Filler unshared = of_boxes ? call_of(of_boxes) : same_reference;
  if (!world.entry.has_input()) return unshared;
  std::set<std::string> classes = world.assumed.shared_at(in.owner->name, *in.method, pc);
  for (const std::string& of : types)
    if (is_pooled(of) ? !classfile::is_of_the_runtime(in.owner->name)
                      : classes.contains(std::string(kEnum)) && has_public_constants(world, of))
      classes.insert(of);
  std::erase_if(classes, [&](const std::string& of) {
    return of.starts_with('[') || !world.hierarchy.is_below(of, types[0]) ||
           !world.hierarchy.is_below(of, types[1]);
  });
  const bool has_functions = compares_shared_function(world, in, types);
  if (classes.empty() && !has_functions) return unshared;
  doubt_hidden_classes(world, in, classes);
  for (const std::string& of : classes)
    if (of != kEnum) world.mentioned.also(of);
  std::string pooled =
      of_boxes ? fmt::format("({} @ {} p0 p1) ", of_boxes->owner, of_boxes->name) : "";
  for (const std::string& of : classes)
    if (is_pooled(of) && world.hierarchy.find(of).file != nullptr)
      pooled += world.models.resolved(fmt::format(
          "({{{0}}} @ {{call {0} {1} (Ljava/lang/Object;Ljava/lang/Object;)Z}} p0 p1) ", of,
          of == kString && world.fields.has_modelled_strings() ? "same-value-at-once"
                                                               : "same-value"));
  if (has_functions) pooled += world.shared.same_function("p0", "p1") + " ";
  return call_of(world.shared.same(classes, pooled + cached_results(world, in, pc, classes)));
}

struct KeyedCollection {
  std::string type, source_type, keys, values;
  Elements which;

  [[nodiscard]] std::string key() const {
    return fmt::format("keys {};{};{};{};{}", type, source_type, keys, values,
                       which == Elements::all);
  }

  Filler operator()(World& world) const {
    const bool checks_values = which == Elements::all && !values.empty();
    if (checks_values) {
      world.stubs.may_be_given(values);
      world.mentioned.also(values);
      world.keys.check_values(values);
    }
    if (keys == kObject) {
      if (world.keys.is_ordered(source_type)) world.stubs.may_be_given("java/lang/Comparable");
      if (!checks_values) return {};
    }
    world.stubs.may_be_given(keys);
    world.mentioned.also(keys);
    return call_of(world.keys.noting(type, keys, values));
  }
};

/// It runs once all symbols of the body are resolved, so it sees the classes that they reach.
syntax::ExprId exclude_classes(const HoleSite& at, const Type& type, const GenericType& generic) {
  World& world = at.world;
  syntax::ExprId value = at.operands[0];
  const auto pass_through = [&](const Member& promise) {
    value = at.call(promise, std::array{value});
    if (type.of != kObject) value = at.add(syntax::Cast{world.classes.type_name(type), value});
  };
  for (const std::string& name : world.classes.own_subtypes(generic.name)) {
    const Klass& k = world.hierarchy.find(name);
    if (k.file != nullptr && !k.is_made() && world.generics.excludes(generic, k))
      pass_through(world.fitting.promised_not(name));
  }
  // Strings, boxes and enums are the inputs from the JDK that fix a type argument.
  const GenericType& first = generic.arguments[0];
  if (generic.name == "java/lang/Comparable" && !first.is_open && !first.is_variable)
    pass_through(world.fitting.promised_comparable(key_of_type(generic), generic));
  return value;
}

}  // namespace

bool References::is_missing(const std::string& name) {
  const std::string wrong = method_.wrong_class(name);
  if (!wrong.empty()) stack_.unsupported(wrong);
  return !wrong.empty();
}

Value References::constant_for(const Value& v) {
  if (v.type.kind != Type::Kind::object || !method_.may_be_shared(v.type.of)) return v;
  const auto resolve = [of = v.type.of](World& w) { return call_of(w.shared.constant_for(of)); };
  return expr_.through(method_.symbols.hole("shared " + v.type.of, resolve), v);
}

std::optional<Value> References::same_value(const Value& a, const Value& b, classfile::Pc pc) {
  if (!method_.serves_inputs() || a.type.kind != Type::Kind::object ||
      b.type.kind != Type::Kind::object)
    return {};
  const auto is_resolved = [&](const std::string& of) {
    return of.starts_with('[') || method_.may_be_shared(of);
  };
  if (is_resolved(a.type.of) && is_resolved(b.type.of)) return {};
  const SymbolId symbol = method_.symbols.hole(
      fmt::format("same {} {};{}", pc, a.type.of, b.type.of),
      [pc, types = std::array{a.type.of, b.type.of}](World& w, const MethodPlace& in) {
        return comparison_of(w, in, pc, types);
      });
  Value same{kBoolean, Value::How::effect, {}, expr_.hole(symbol, {expr_.use(a), expr_.use(b)})};
  same.reads_what(a);
  same.reads_what(b);
  expr_.may_throw();
  return same;
}

void References::start(const std::string& owner) {
  // An object of the input is there before anything was initialised.
  const classfile::Method& m = method_.declared();
  const bool is_on_object = method_.serves_inputs() && !m.flags.is_static() && m.name != "<init>";
  if (!started_.insert(owner).second ||
      !method_.may_start(owner, is_on_object ? "" : method_.owner().name))
    return;
  expr_.may_throw();
  const auto resolve = [owner, is_on_object](World& w, const MethodPlace& in) {
    return code_of(
        w.initialisers.started(owner, is_on_object && w.entry.has_input() ? "" : in.owner->name));
  };
  stack_.emit(expr_.hole(method_.symbols.hole("start " + owner, resolve)));
}

void References::start(const classfile::MethodRef& ref) {
  const auto place = method_.hierarchy.method(ref);
  if (place) start(place->owner->name);
}

std::string References::base_below(std::size_t depth, const Type& type) {
  const std::size_t i = stack_.size() - 1 - depth;
  Value base = received(stack_[i], type);
  if (base.how != Value::How::variable) {
    if (base.how == Value::How::constant)
      base = expr_.made(type, Value::How::pure,
                        syntax::Cast{method_.symbols.type_name(type), expr_.use(base)}, {});
    stack_[i] = base;
    stack_.spill(i);
    base = stack_[i];
  }
  return std::get<syntax::Variable>(base.node).name;
}

Value References::with_keys_noted(const Value& v, Elements which) {
  const std::string keys = TypeArguments(method_).keys_of(v, which != Elements::keys);
  if (keys.empty()) return v;
  const KeyedCollection collection{v.type.of, v.generic->name, keys,
                                   TypeArguments(method_).values_of(v), which};
  return expr_.through(method_.symbols.input_hole(collection.key(), collection), v);
}

Value References::with_elements_noted(const Value& v, const FieldPlace& place) {
  const std::string keys = TypeArguments(method_).keys_of(v, true);
  if (keys.empty()) return v;
  const KeyedCollection collection{v.type.of, v.generic->name, keys,
                                   TypeArguments(method_).values_of(v), Elements::of_lists};
  const MemberName field(place);
  const auto resolve = [collection, field](World& w) {
    return w.first_values.without_null(field.field_in(w)) != 0 ? collection(w) : Filler{};
  };
  return expr_.through(method_.symbols.input_hole(field.key(collection.key()), resolve), v);
}

Value References::without_excluded(const Value& v) {
  if (v.type.kind != Type::Kind::object || !TypeArguments(method_).may_exclude(v)) return v;
  const auto resolve = [type = v.type, generic = v.generic](World&) -> Filler {
    return [type, generic](const HoleSite& at) { return exclude_classes(at, type, *generic); };
  };
  const std::string key = fmt::format("excluded {};{}", v.type.of, key_of_type(*v.generic));
  return expr_.through(method_.symbols.input_hole(key, resolve), v);
}

Value References::taken(const Value& v) {
  if (!says_arguments(v.generic) || !TypeArguments(method_).is_generic(v)) return v;
  const auto resolve = [of = v.type.of, generic = v.generic](World& w) {
    return call_of(w.instantiations.noting(of, generic));
  };
  const std::string key = fmt::format("taken {};{}", v.type.of, key_of_type(*v.generic));
  return expr_.through(method_.symbols.input_hole(key, resolve), v);
}

void References::assume_declared(classfile::Pc pc) {
  const std::string of = TypeArguments(method_).uncast_class(stack_.below_top(0), pc);
  if (of.empty()) return;
  const auto resolve = [of, pc](World& w, const MethodPlace& in) {
    return call_of(w.inputs.as_declared(in, pc, of));
  };
  const std::string key = fmt::format("declared {} {}", pc, of);
  stack_.push(expr_.through(method_.symbols.input_hole(key, resolve), stack_.pop()));
}

Value References::stored(const Value& v) {
  if (!TypeArguments(method_).is_generic(v)) return v;
  const auto resolve = [of = v.type.of](World& w) { return call_of(w.instantiations.sparing(of)); };
  return expr_.through(method_.symbols.input_hole("stored " + v.type.of, resolve), v);
}

Value References::receiver_for(const Value& v, const classfile::MethodRef& ref) {
  if (v.type.kind != Type::Kind::object) return v;
  const MemberName name(ref);
  const auto resolve = [name](World& w) { return call_of(w.shared.receiver_for(name.method())); };
  const Type type = object(name.owner);
  Value resolved =
      expr_.through(method_.symbols.hole(name.key("receiver"), resolve), expr_.coerced(v, type));
  resolved.type = type;
  resolved.generic = TypeArguments(method_).of(v);
  return resolved;
}

Value References::received(const Value& v, const Type& type) {
  if (v.type.kind != Type::Kind::null) return expr_.coerced(v, type);
  const std::string name = method_.symbols.type_name(type);
  return expr_.made(type, Value::How::pure, syntax::Cast{name, expr_.use(v)}, {&v});
}

Value References::no_array(const Value& of, const std::string& type) {
  stack_.spill_effects();
  const Value v = stack_.in_variable(of);
  const syntax::ExprId given = expr_.use(v), tested = expr_.use(v), value = expr_.use(v);
  const syntax::ExprId none = expr_.add(syntax::Equal{given, expr_.add(syntax::Null{})});
  const syntax::ExprId is_object =
      expr_.add(syntax::InstanceOf{tested, method_.symbols.class_of_objects()});
  const syntax::ExprId ends = expr_.no_way("an array as a " + classfile::java_name(type));
  const syntax::ExprId known = expr_.add(syntax::Or{none, is_object});
  return expr_.made(v.type, Value::How::effect, syntax::If{known, value, ends}, {&v});
}

}  // namespace heapsum::lower
