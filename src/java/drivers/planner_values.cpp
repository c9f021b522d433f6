// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>

#include "driver_classes.hpp"
#include "planner.hpp"
#include "recipes.hpp"

namespace heapsum::drivers {

using classfile::Opcode;

namespace {

constexpr std::size_t kMostConstants = 32, kLongArray = 16;
constexpr unsigned kDeepestElement = 3;
constexpr const char* kStringDescriptor = "Ljava/lang/String;";

/// Returns the one abstract method of an interface and its supertypes.
std::optional<classfile::MethodPlace> function_of(classfile::Hierarchy& hierarchy,
                                                  const std::string& type) {
  std::optional<classfile::MethodPlace> only;
  for (const classfile::Klass* k : hierarchy.above_of(type)) {
    if (k->name == classfile::kObject) continue;
    if (!k->is_interface() || k->file->flags.is_annotation() ||
        !k->file->permitted_subclasses.empty())
      return {};
    for (const classfile::Method& m : k->file->methods) {
      if (!m.flags.is_abstract() || hierarchy.is_of_object(m.name, m.descriptor)) continue;
      const auto runs = hierarchy.method(type, m.name, m.descriptor);
      if (runs && runs->method != &m) continue;
      if (only || m.signature.value_or("").starts_with('<')) return {};
      only = {k, &m};
    }
  }
  return only;
}

Operation integer(std::size_t number) {
  return {.kind = Operation::Kind::integer, .number = number};
}

Expression as_long(Expression number) {
  number.descriptor = "J";
  number.code.push_back({Operation::Kind::plain, Opcode::i2l});
  return number;
}

}  // namespace

bool Planner::is_collection(const ValueType& type) {
  return type.dimensions == 0 && !collection_class(type.name).empty();
}

/// javac infers no T with `T extends Comparable<T>` from an Integer and a Comparable[].
ValueType Planner::instantiated(ValueType type) {
  if (type.is_variable && (type.name == "java/lang/Comparable" || type.name == "java/lang/Number"))
    type.name = "java/lang/Integer";
  if (type.name == classfile::kEnum) type.name = "java/util/concurrent/TimeUnit";
  return type;
}

Planner::Value Planner::value(const ValueType& type, Effort effort) {
  if (Value simple = simple_value(type)) return simple;
  // What follows is built before a loop, where there is no counter.
  const bool was_in_loop = std::exchange(is_in_loop_, false);
  const classfile::ClassFile* file =
      type.is_primitive ? nullptr : api_.find(instantiated(type).name);
  Value built;
  if (type.dimensions > 0)
    built = array(type, effort);
  else if (is_collection(type))
    built = collection(type, effort);
  else if (file != nullptr && file->flags.is_enum())
    built = constant(*file);
  else if (file != nullptr)
    built = classfile::is_of_the_runtime(type.name) ? library_value(type, effort)
                                                    : own_value(type, effort);
  is_in_loop_ = was_in_loop;
  return built;
}

Planner::Value Planner::own_value(const ValueType& type, Effort effort) {
  // A lambda can return any value. A project's own implementations include those that return null, or throw.
  if (Value function = lambda(type)) return function;
  // Calls go on the method's own arguments, and on the further nodes of a linked structure.
  const bool is_linked = std::ranges::count(around_, type.name, &Object::type) > 0;
  const ValueType outer = std::exchange(wanted_, type);
  Value built =
      changed_object(type.name, {effort.depth, effort.depth == 0 || is_linked ? effort.calls : 0});
  wanted_ = outer;
  return built;
}

Expression Planner::parameter(const std::string& descriptor) {
  if (!is_in_loop_) return builder_.parameter(descriptor);
  const Operation counter{Operation::Kind::counter};
  if (descriptor == "I") return {"i", "I", {counter}};
  if (descriptor == "J") return as_long({"(long) i", "I", {counter}});
  if (descriptor != kStringDescriptor) return builder_.parameter(descriptor);
  const Expression letter{"(char) ('A' + i)",
                          "C",
                          {integer('A'),
                           counter,
                           {Operation::Kind::plain, Opcode::iadd},
                           {Operation::Kind::plain, Opcode::i2c}}};
  return invocation({"java/lang/String", "valueOf", "(C)" + descriptor}, {}, {letter});
}

/// Returns an expression that needs no statement before it.
Planner::Value Planner::simple_value(const ValueType& type) {
  if (type.dimensions > 0) return {};
  if (type.is_primitive) return parameter(type.name);
  if (type.name == classfile::kString || type.name == "java/lang/CharSequence")
    return parameter(kStringDescriptor);
  if (type.name == "java/lang/Class" || type.name == "java/lang/reflect/Type")
    return class_object(type);
  if (type.name == "java/text/ParsePosition")
    return invocation({type.name, "<init>", "(I)V"}, {}, {{"0", "I", {integer(0)}}});
  if (type.name == "java/util/Random")
    return invocation({type.name, "<init>", "(J)V"}, {}, {as_long({"1", "I", {integer(1)}})});
  for (const auto& [of, owner, name] :
       {std::tuple("java/util/Locale", "java/util/Locale", "ROOT"),
        {"java/nio/charset/Charset", "java/nio/charset/StandardCharsets", "UTF_8"}})
    if (const auto place =
            type.name == of ? api_.hierarchy().field(owner, name, type.descriptor()) : std::nullopt)
      return static_field(*place->owner->file, *place->field);
  const auto member = simple_recipe(type.name);
  if (!member) return {};
  const std::string of = member->descriptor.substr(1, member->descriptor.find(')') - 1);
  if (type.name == "java/util/Comparator" && !wish_.has_type_arguments)
    return cast(type, invocation(*member, {}, {}));
  if (of.empty()) return invocation(*member, {}, {});
  const bool is_small = package_of(type.name) == "java/math" && !is_sampled();
  return invocation(*member, {}, {is_small ? as_long(parameter("I")) : parameter(of)});
}

Planner::Value Planner::class_object(const ValueType& type) {
  std::string of = instantiated(type.argument(0)).name;
  if (type.argument(0).dimensions > 0 || !api_.is_named(of, package_)) return {};
  if (api_.hierarchy().is_below("java/lang/Integer", of)) of = "java/lang/Integer";
  const Expression literal{written(of) + ".class",
                           "Ljava/lang/Class;",
                           {{Operation::Kind::of_class, Opcode::ldc, {of, {}, {}}}}};
  return wish_.has_type_arguments ? literal : cast({"java/lang/Class"}, literal);
}

Planner::Value Planner::one_of(const ValueType& type, const Alternatives& alternatives) {
  if (alternatives.size() == 1) return alternatives[0]();
  const bool was_in_loop = std::exchange(is_in_loop_, false);
  const std::size_t slot = variable(Slot::Kind::expression, type);
  std::vector<ScriptBuilder::Option> options;
  options.reserve(alternatives.size());
  for (const auto& alternative : alternatives)
    options.emplace_back([&] {
      const Value built = alternative();
      if (built) builder_.add(Statement::Kind::assignment, *built, slot);
      return built.has_value();
    });
  const bool is_possible = builder_.choose(options, options.size());
  is_in_loop_ = was_in_loop;
  return is_possible ? Value(builder_.use(slot)) : std::nullopt;
}

/// A matrix is rectangular, as most code that takes one assumes.
std::vector<Planner::Lengths> Planner::small_lengths(const ValueType& type, Effort effort) {
  std::vector<Lengths> shapes{{0}, {1}, {2}};
  if (effort.depth == 0) shapes.push_back({3});
  if (is_sampled() && effort.depth < 2 &&
      (type.is_primitive || package_of(type.name) == "java/lang"))
    shapes.insert(shapes.end(), {{4}, {5 + random_() % 12}});
  if (type.dimensions == 2) shapes = {{0, 0}, {1, 1}, {1, 2}, {2, 1}, {2, 2}};
  if (type.dimensions == 2 && is_sampled() && type.is_primitive) shapes.push_back({3, 3});
  return shapes;
}

Planner::Value Planner::array(const ValueType& type, Effort effort, std::vector<Lengths> shapes) {
  if (type.dimensions > 2 || (!type.is_primitive && !api_.is_named(type.name, package_))) return {};
  if (shapes.empty()) shapes = small_lengths(type, effort);
  Alternatives alternatives;
  for (const std::vector<std::size_t>& lengths : shapes)
    alternatives.emplace_back([&] { return array_literal(type, lengths, effort); });
  if (is_sampled() && type.descriptor() == "[C")
    alternatives.emplace_back([&] {
      return invocation({"java/lang/String", "toCharArray", "()[C"}, parameter(kStringDescriptor),
                        {});
    });
  const auto latin = api_.hierarchy().field("java/nio/charset/StandardCharsets", "ISO_8859_1",
                                            "Ljava/nio/charset/Charset;");
  if (is_sampled() && type.descriptor() == "[B" && latin)
    alternatives.emplace_back([&] {
      return invocation({"java/lang/String", "getBytes", "(Ljava/nio/charset/Charset;)[B"},
                        parameter(kStringDescriptor),
                        {static_field(*latin->owner->file, *latin->field)});
    });
  return one_of(type, alternatives);
}

Planner::Value Planner::array_literal(const ValueType& type, std::vector<std::size_t> lengths,
                                      Effort effort) {
  const std::size_t length = lengths.front();
  lengths.erase(lengths.begin());
  ValueType element = type;
  --element.dimensions;
  if (wish_.has_long_arrays && length == 0)
    builder_.add(Statement::Kind::condition, {"false", "Z", {integer(0)}});
  std::vector<Expression> elements;
  while (elements.size() < length) {
    if (effort.depth >= kDeepestElement) return {};
    const Value one =
        lengths.empty() ? value(element, effort.inner()) : array_literal(element, lengths, effort);
    if (!one) return {};
    elements.push_back(*one);
  }
  return array_of(type, elements, wish_.has_long_arrays ? std::max(length, kLongArray) : length);
}

Expression Planner::array_of(const ValueType& type, const std::vector<Expression>& elements,
                             std::size_t size) {
  const std::string element = type.descriptor().substr(1);
  Expression all{{},
                 type.descriptor(),
                 {integer(size), {Operation::Kind::new_array, Opcode::nop, {{}, {}, element}}}};
  std::vector<std::string> texts;
  for (const Expression& one : elements) {
    for (std::size_t at = texts.size(); at < size; at += elements.size()) {
      all.code.insert(all.code.end(), {{Operation::Kind::plain, Opcode::dup}, integer(at)});
      all.append(one);
      all.code.push_back({Operation::Kind::plain, element_store(element)});
    }
    texts.push_back(one.text);
  }
  all.text = fmt::format("new {} {{{}}}", written(type, 0), fmt::join(texts, ", "));
  return all;
}

Planner::Value Planner::collection(const ValueType& type, Effort effort) {
  ValueType declared = type;
  if (type.name == "java/lang/Iterable") declared.name = "java/util/List";
  Expression all =
      named(declared, invocation({collection_class(type.name), "<init>", "()V"}, {}, {}));
  // Each element is added only after the one before it, so that no size comes twice.
  const std::function<bool(std::size_t)> fill = [&](std::size_t room) {
    const auto more = [&] {
      return room > 0 && add_element(all, declared, effort.inner()) && fill(room - 1);
    };
    return builder_.choose({[] { return true; }, more}, 2);
  };
  const unsigned room = kDeepestElement - std::min(effort.depth, kDeepestElement);
  fill(is_sampled() && effort.depth == 0 ? 2 * room : room);
  return all;
}

bool Planner::add_element(const Expression& to, const ValueType& type, Effort effort) {
  const bool is_map = api_.hierarchy().is_below(type.name, "java/util/Map");
  std::vector<Expression> parts;
  while (parts.size() < (is_map ? 2 : 1)) {
    Value part = value(type.argument(parts.size()), effort);
    if (!part) return false;
    parts.push_back(*std::move(part));
  }
  const classfile::MemberName add{type.name, "add", "(Ljava/lang/Object;)Z"};
  const classfile::MemberName put{type.name, "put",
                                  "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;"};
  builder_.add(Statement::Kind::action, invocation(is_map ? put : add, to, parts));
  return true;
}

Planner::Value Planner::constant(const classfile::ClassFile& of) {
  if (!api_.is_named(of.name, package_)) return {};
  Alternatives alternatives;
  for (const classfile::Field& f : of.fields)
    if (f.flags.is_enum() && alternatives.size() < kMostConstants)
      alternatives.emplace_back([&] { return static_field(of, f); });
  return one_of({std::string(of.name)}, alternatives);
}

bool Planner::is_function(const std::string& type) {
  return function_of(api_.hierarchy(), type).has_value();
}

/// The lambda ignores its arguments and returns one value.
Planner::Value Planner::lambda(const ValueType& type) {
  constexpr auto kNames = std::to_array<std::string_view>({"a", "b", "c", "d"});
  const auto function = function_of(api_.hierarchy(), type.name);
  if (!function || !api_.is_named(type.name, package_)) return {};
  const classfile::ClassFile& owner = *function->owner->file;
  const classfile::Method& m = *function->method;
  const bool is_usual = !classfile::is_of_the_runtime(owner.name) ||
                        owner.name.starts_with("java/util/function/") ||
                        owner.name == "java/lang/Runnable" || owner.name.ends_with("/Callable");
  if (!is_usual || m.type->parameters.size() > kNames.size()) return {};
  Value body = Expression{"{}"};
  if (m.type->returns) body = simple_value(result_type(owner, m, bindings_in(api_, type, owner)));
  if (!body && owner.name == type.name) body = simple_value(erased_type(*m.type->returns));
  if (!body) return {};
  body->code.push_back({Operation::Kind::lambda,
                        Opcode::nop,
                        {type.name, std::string(m.name), std::string(m.descriptor)}});
  const std::span names(kNames.data(), m.type->parameters.size());
  return named(type, {fmt::format("({}) -> {}", fmt::join(names, ", "), body->text),
                      type.descriptor(), body->code});
}

Planner::Value Planner::library_value(const ValueType& type, Effort effort) {
  if (Value function = lambda(type)) return function;
  if (type.name == wish_.owner) return changed_object(type.name, {effort.depth, 0});
  if (const auto member = recipe(type.name)) return by_recipe(type, *member, effort);
  if (type.name == "java/util/Optional") {
    const auto by = [&](const char* name, const char* parameters) {
      return [&, name, parameters] {
        return by_recipe(type, {type.name, name, parameters + type.descriptor()}, effort.inner());
      };
    };
    return one_of(type, {by("empty", "()"), by("of", "(Ljava/lang/Object;)")});
  }
  if (is_sampled() &&
      (is_plain_data(type.name) || api_.hierarchy().is_below(type.name, "java/lang/Throwable")))
    return object(type.name, {effort.depth, 0});
  return {};
}

Planner::Value Planner::by_recipe(const ValueType& type, const classfile::MemberName& recipe,
                                  Effort effort) {
  const auto place = api_.hierarchy().method(recipe.owner, recipe.name, recipe.descriptor);
  if (!place) return {};
  Value receiver = Expression{};
  if (!place->method->flags.is_static() && recipe.name != "<init>")
    receiver = collection({recipe.owner, 0, false, type.arguments}, effort);
  std::vector<Expression> arguments;
  for (const classfile::FieldType& parameter : place->method->type->parameters) {
    ValueType of = erased_type(parameter);
    of.arguments = type.arguments;
    Value given =
        value(of.name == classfile::kObject ? type.argument(arguments.size()) : of, effort);
    if (!given) return {};
    arguments.push_back(*std::move(given));
  }
  return named(type, invocation(recipe, *receiver, arguments));
}

}  // namespace heapsum::drivers
