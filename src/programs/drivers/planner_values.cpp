// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planner.hpp"

namespace heapsum::programs {

namespace {

constexpr std::size_t kMostConstants = 32;
constexpr unsigned kDeepestElement = 3;

struct Recipe {
  std::string_view types;      // internal names without "java/", each between spaces
  std::string_view java;       // {} stands for the parameter
  std::string_view parameter;  // its type; empty if there is none
};

// Generic values are cast to their raw types, so that javac infers nothing from them.
constexpr auto kRecipes = std::to_array<Recipe>({
    {" lang/String lang/CharSequence ", "{}", "String"},
    {" lang/Integer lang/Object lang/Comparable lang/Number io/Serializable ",
     "Integer.valueOf({})", "int"},
    {" lang/Long ", "Long.valueOf({})", "long"},
    {" lang/Short ", "Short.valueOf({})", "short"},
    {" lang/Byte ", "Byte.valueOf({})", "byte"},
    {" lang/Boolean ", "Boolean.valueOf({})", "boolean"},
    {" lang/Character ", "Character.valueOf({})", "char"},
    {" lang/Double ", "Double.valueOf({})", "double"},
    {" lang/Float ", "Float.valueOf({})", "float"},
    {" lang/StringBuilder lang/Appendable ", "new StringBuilder({})", "String"},
    {" lang/StringBuffer ", "new StringBuffer({})", "String"},
    {" lang/Class lang/reflect/Type ", "(Class) Integer.class", ""},
    {" lang/Throwable lang/Exception lang/RuntimeException ", "new RuntimeException()", ""},
    {" math/BigInteger ", "java.math.BigInteger.valueOf({})", "int"},
    {" math/BigDecimal ", "java.math.BigDecimal.valueOf({})", "int"},
    {" io/Writer io/StringWriter ", "new java.io.StringWriter()", ""},
    {" io/Reader io/StringReader ", "new java.io.StringReader({})", "String"},
    {" io/OutputStream ", "new java.io.ByteArrayOutputStream()", ""},
    {" io/InputStream ", "new java.io.ByteArrayInputStream(new byte[] {{{}}})", "byte"},
    {" util/Locale ", "java.util.Locale.ROOT", ""},
    {" util/Random ", "new java.util.Random(1)", ""},
    {" util/Date ", "new java.util.Date({})", "long"},
    {" util/Comparator ", "(java.util.Comparator) java.util.Comparator.naturalOrder()", ""},
});

constexpr auto kCollections = std::to_array<Recipe>({
    {" util/List util/Collection lang/Iterable util/ArrayList ", "ArrayList", ""},
    {" util/LinkedList ", "LinkedList", ""},
    {" util/Queue util/Deque util/ArrayDeque ", "ArrayDeque", ""},
    {" util/Set util/HashSet ", "HashSet", ""},
    {" util/SortedSet util/NavigableSet util/TreeSet ", "TreeSet", ""},
    {" util/Map util/HashMap ", "HashMap", ""},
    {" util/SortedMap util/NavigableMap util/TreeMap ", "TreeMap", ""},
});

const Recipe* recipe_for(const auto& all, const ValueType& type) {
  constexpr std::string_view kJava = "java/";
  if (type.dimensions > 0 || !type.name.starts_with(kJava)) return nullptr;
  const std::string word = fmt::format(" {} ", type.name.substr(kJava.size()));
  const auto at = std::ranges::find_if(
      all, [&](const Recipe& r) { return r.types.find(word) != std::string_view::npos; });
  return at == all.end() ? nullptr : &*at;
}

/// Returns the one abstract method of an interface, or null.
const classfile::Method* function_of(const classfile::ClassFile& c) {
  const classfile::Method* only = nullptr;
  for (const classfile::Method& m : c.methods) {
    if (!m.flags.is_abstract() || m.name == "equals") continue;
    if (only != nullptr) return nullptr;
    only = &m;
  }
  return c.flags.is_interface() && c.interfaces.empty() && !c.flags.is_annotation() ? only
                                                                                    : nullptr;
}

}  // namespace

bool Planner::is_collection(const ValueType& type) {
  return recipe_for(kCollections, type) != nullptr;
}

Planner::Text Planner::value(const ValueType& type, Effort effort) {
  if (Text simple = simple_value(type)) return simple;
  // What follows is built before a loop, where there is no counter.
  const bool was_in_loop = std::exchange(is_in_loop_, false);
  const classfile::ClassFile* file = type.is_primitive ? nullptr : api_.find(type.name);
  Text text;
  if (type.dimensions > 0) {
    text = array(type, effort);
  } else if (const Recipe* recipe = recipe_for(kCollections, type)) {
    text = collection(type, recipe->java, effort);
  } else if (file != nullptr && file->flags.is_enum()) {
    text = constant(*file);
  } else if (file != nullptr) {
    // Calls go on the method's own arguments, and on the further nodes of a linked structure.
    const bool is_linked = std::ranges::count(around_, type.name, &Object::type) > 0;
    // A lambda can return any value. A project's own implementations include those that return null, or throw.
    text = lambda(*file);
    if (!text)
      text = classfile::is_of_the_runtime(type.name)
                 ? library_value(type, effort)
                 : changed_object(type.name, {effort.depth,
                                              effort.depth == 0 || is_linked ? effort.calls : 0});
  }
  is_in_loop_ = was_in_loop;
  return text;
}

Planner::Text Planner::simple_value(const ValueType& type) {
  const auto parameter = [&](const std::string& of) -> std::string {
    if (is_in_loop_ && of == "int") return "i";
    if (is_in_loop_ && of == "long") return "(long) i";
    if (is_in_loop_ && of == "String") return "String.valueOf((char) ('A' + i))";
    return of.empty() ? "" : builder_.parameter(of == "String" ? written("java/lang/String") : of);
  };
  if (type.is_primitive && type.dimensions == 0) return parameter(type.name);
  const Recipe* recipe = recipe_for(kRecipes, type);
  if (recipe == nullptr) return {};
  // The raw type would let Integer.class pass for a Class<? extends Enum>.
  if (type.name == "java/lang/Class" &&
      !api_.hierarchy().is_below("java/lang/Integer", type.argument(0).name))
    return type.argument(0).name == classfile::kEnum
               ? Text("(Class) java.util.concurrent.TimeUnit.class")
               : std::nullopt;
  return fmt::format(fmt::runtime(recipe->java), parameter(std::string(recipe->parameter)));
}

Planner::Text Planner::one_of(const ValueType& type,
                              const std::vector<std::function<Text()>>& alternatives) {
  const bool was_in_loop = std::exchange(is_in_loop_, false);
  const std::size_t slot = builder_.variable(Slot::Kind::expression, written(type));
  std::vector<ScriptBuilder::Option> options;
  options.reserve(alternatives.size());
  for (const auto& alternative : alternatives)
    options.emplace_back([&] {
      const Text text = alternative();
      if (text) builder_.add(Statement::Kind::assignment, *text, slot);
      return text.has_value();
    });
  const bool is_possible = builder_.choose(options, options.size());
  is_in_loop_ = was_in_loop;
  return is_possible ? Text(Script::use(slot)) : std::nullopt;
}

/// A matrix is rectangular, as most code that takes one assumes.
Planner::Text Planner::array(const ValueType& type, Effort effort) {
  if (type.dimensions > 2 || (!type.is_primitive && !api_.is_named(type.name, package_))) return {};
  std::vector<std::vector<std::size_t>> shapes{{0}, {1}, {2}};
  if (effort.depth == 0) shapes.push_back({3});
  if (type.dimensions == 2) shapes = {{0, 0}, {1, 1}, {1, 2}, {2, 1}, {2, 2}};
  std::vector<std::function<Text()>> alternatives;
  alternatives.reserve(shapes.size());
  for (const std::vector<std::size_t>& lengths : shapes)
    alternatives.emplace_back([&] { return array_literal(type, lengths, effort); });
  return one_of(type, alternatives);
}

Planner::Text Planner::array_literal(const ValueType& type, std::vector<std::size_t> lengths,
                                     Effort effort) {
  const std::size_t length = lengths.front();
  lengths.erase(lengths.begin());
  ValueType element = type;
  --element.dimensions;
  std::vector<std::string> elements;
  while (elements.size() < length) {
    if (effort.depth >= kDeepestElement) return {};
    const Text one =
        lengths.empty() ? value(element, effort.inner()) : array_literal(element, lengths, effort);
    if (!one) return {};
    elements.push_back(*one);
  }
  return fmt::format("new {} {{{}}}", written(type), fmt::join(elements, ", "));
}

Planner::Text Planner::collection(const ValueType& type, std::string_view implementation,
                                  Effort effort) {
  const std::size_t slot =
      builder_.variable(Slot::Kind::variable,
                        type.name == "java/lang/Iterable" ? "java.util.List" : written(type.name));
  builder_.add(Statement::Kind::assignment, fmt::format("new java.util.{}()", implementation),
               slot);
  // Each element is added only after the one before it, so that no size comes twice.
  const std::function<bool(std::size_t)> fill = [&](std::size_t room) {
    const auto more = [&] {
      return room > 0 && add_element(Script::use(slot), type, effort.inner()) && fill(room - 1);
    };
    return builder_.choose({[] { return true; }, more}, 2);
  };
  fill(kDeepestElement - std::min(effort.depth, kDeepestElement));
  return Script::use(slot);
}

bool Planner::add_element(const std::string& to, const ValueType& type, Effort effort) {
  const Text first = value(type.argument(0), effort);
  if (!first) return false;
  std::string text = fmt::format("{}.add({})", to, *first);
  if (type.name.ends_with("Map")) {
    const Text second = value(type.argument(1), effort);
    if (!second) return false;
    text = fmt::format("{}.put({}, {})", to, *first, *second);
  }
  builder_.add(Statement::Kind::action, std::move(text));
  return true;
}

Planner::Text Planner::constant(const classfile::ClassFile& of) {
  const std::string name(of.name);
  if (!api_.is_named(name, package_)) return {};
  std::vector<std::function<Text()>> alternatives;
  for (const classfile::Field& f : of.fields)
    if (f.flags.is_enum() && alternatives.size() < kMostConstants)
      alternatives.emplace_back([&] { return Text(fmt::format("{}.{}", written(name), f.name)); });
  return one_of({name}, alternatives);
}

/// The lambda ignores its arguments and returns one symbolic value.
Planner::Text Planner::lambda(const classfile::ClassFile& of) {
  constexpr auto kNames = std::to_array<std::string_view>({"a", "b", "c", "d"});
  const classfile::Method* m = function_of(of);
  const bool is_function = !classfile::is_of_the_runtime(of.name) ||
                           of.name.starts_with("java/util/function/") ||
                           of.name == "java/lang/Runnable" || of.name.ends_with("/Callable");
  if (m == nullptr || !is_function || m->type->parameters.size() > kNames.size() ||
      !api_.is_named(of.name, package_))
    return {};
  const Text body = m->type->returns ? simple_value(erased_type(*m->type->returns)) : Text("{}");
  if (!body) return {};
  const std::size_t slot = builder_.variable(Slot::Kind::variable, written(std::string(of.name)));
  const std::span names(kNames.data(), m->type->parameters.size());
  builder_.add(Statement::Kind::assignment,
               fmt::format("({}) -> {}", fmt::join(names, ", "), *body), slot);
  return Script::use(slot);
}

Planner::Text Planner::library_value(const ValueType& type, Effort effort) {
  if (type.name == wish_.owner) return changed_object(type.name, {effort.depth, 0});
  if (type.name == "java/util/Iterator")
    return *collection({"java/util/List", 0, false, type.arguments}, "ArrayList", effort) +
           ".iterator()";
  if (type.name != "java/util/Optional") return {};
  const auto present = [&]() -> Text {
    const Text content = value(type.argument(0), effort.inner());
    return content ? Text(fmt::format("(java.util.Optional) java.util.Optional.of({})", *content))
                   : std::nullopt;
  };
  return one_of(type,
                {[] { return Text("(java.util.Optional) java.util.Optional.empty()"); }, present});
}

}  // namespace heapsum::programs
