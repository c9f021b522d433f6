// SPDX-License-Identifier: Apache-2.0
#include "tables.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/print.hpp>

namespace heapsum::lower {

namespace {

ModelName fact_table(World& world, const FactForm& form) {
  return {std::string(kObjectMethods), world.facts.fact(std::string(form.fact)),
          std::string(form.type)};
}

ModelName class_of_array_table(World& world) {
  return {std::string(kObjectMethods), world.object_methods.class_of_array(),
          "(Ljava/lang/Object;)Ljava/lang/Class;"};
}

ModelName array_like_table(World& world) {
  return {std::string(kObjectMethods), world.object_methods.array_like(),
          "([Ljava/lang/Object;I)[Ljava/lang/Object;"};
}

using Cases = std::vector<std::pair<std::string, std::string>>;  // tests and values

/// Returns the value of the first case whose test holds. The text is flat, since brackets nest only so deep.
std::string first_case(World& world, const ModelName& table, const Cases& cases) {
  const auto type = classfile::parse_method_descriptor(table.descriptor).value().returns.value();
  std::string all;
  for (const auto& [test, value] : cases)
    all += fmt::format("(if (open and {}) (begin (open := false) (found := {}) null) else null) ",
                       test, value);
  return fmt::format("(var {} found := {} in (var bool open := true in (begin {}found)))",
                     world.classes.type_name(type), empty_value(type), all);
}

ModelName pool_table(World& world) {
  return {std::string(kConstants), world.constants.pool({}),
          "(Ljava/lang/String;)Ljava/lang/String;"};
}

}  // namespace

void declare_tables(StoredCode& code) {
  World& world = code.world();
  for (const FactForm& form : kFacts) code.add_function(fact_table(world, form), nullptr);
  for (const auto table : {class_of_array_table, array_like_table, pool_table})
    code.add_function(table(world), nullptr);
}

void Tables::note_method(const syntax::Method& method) {
  if (method.parameters.empty() && code_.world().constants.class_of(method.name).empty())
    strings_.push_back(method.name);
}

void Tables::note_field(const std::string& name) {
  if (!code_.world().constants.class_of(name).empty()) class_objects_.push_back(name);
}

StoredBody Tables::body(syntax::MethodId id) {
  World& world = code_.world();
  const auto current = [&](std::size_t cases, const auto& text) {
    auto& [known, body] = bodies_[id];
    if (body && known == cases) return body;
    LoweredBody made = code_.body_from(id, text());
    made.is_final = false;
    known = cases;
    return body = std::make_shared<const LoweredBody>(std::move(made));
  };
  const std::string name = world.program[id].name;
  if (name == array_like_table(world).name)
    return current(arrays().size(), [&] { return array_like_text(); });
  if (name == class_of_array_table(world).name)
    return current(arrays().size(), [&] { return class_of_array_text(); });
  for (const FactForm& form : kFacts)
    if (name == fact_table(world, form).name)
      return current(class_objects_.size(), [&] { return fact_text(form); });
  return current(strings_.size(), [&] { return pool_text(); });
}

/// Declares a method with the table's parameters, and returns its call.
std::string Tables::call_case(const ModelName& table, const std::string& of,
                              std::function<std::string()> text) {
  World& world = code_.world();
  const std::string name = world.methods.name(fmt::format("case {} {}", table.name, of),
                                              {table.name + "-" + member_name(of)});
  code_.add_function({table.owner, name, table.descriptor}, std::move(text));
  return fmt::format("({} @ {} p0{})", world.classes.home(table.owner).name, name,
                     parameters_of(table.descriptor).size() > 1 ? " p1" : "");
}

std::string Tables::fact_text(const FactForm& form) {
  World& world = code_.world();
  const ModelName table = fact_table(world, form);
  const std::string fact(form.fact);
  Cases cases{{"(p0 = null)", call_case(table, "null", [] { return "(throw null)"; })}};
  for (const std::string& constant : class_objects_) {
    const std::string of = world.constants.class_of(constant);
    cases.emplace_back(
        fmt::format("(p0 = ({} $ {}))", world.classes.made(kConstants).name, constant),
        call_case(table, of, [&world, fact, of] { return world.facts.value_of(fact, of); }));
  }
  cases.emplace_back("true",
                     fmt::format("(unsupported \"{} of a class that nothing names\")", fact));
  return first_case(world, table, cases);
}

std::string Tables::class_of_array_text() {
  World& world = code_.world();
  Cases cases;
  for (const syntax::ClassId array : arrays())
    cases.emplace_back(
        fmt::format("(p0 instanceof {})", program_[array].name),
        world.constants.class_object(descriptor({syntax::Type::Kind::object, array})));
  cases.emplace_back("true", world.constants.class_object(std::string(kObject)));
  return first_case(world, class_of_array_table(world), cases);
}

std::string Tables::array_like_text() {
  const ModelName table = array_like_table(code_.world());
  Cases cases{{"(p0 = null)", call_case(table, "null", [] { return "(throw null)"; })}};
  for (const syntax::ClassId array : arrays())
    if (const std::string& type = program_[array].name;
        syntax::element_type(program_, array).is_reference())
      cases.emplace_back(fmt::format("(p0 instanceof {})", type), call_case(table, type, [type] {
                           return fmt::format("(new {} p1)", type);
                         }));
  return first_case(code_.world(), table, cases);
}

std::string Tables::pool_text() {
  World& world = code_.world();
  const std::string equals =
      world.models.called(std::string(kString), "equals", "(Ljava/lang/Object;)Z");
  Cases cases;
  for (const std::string& constant : strings_) {
    const std::string call =
        fmt::format("({} @ {})", world.classes.made(kConstants).name, constant);
    cases.emplace_back(fmt::format("(p0 @ {} {})", equals, call), call);
  }
  return first_case(world, pool_table(world), cases);
}

/// Returns the program's array classes, subtypes first.
std::vector<syntax::ClassId> Tables::arrays() const {
  std::vector<syntax::ClassId> all;
  for (std::size_t i = 0; i < program_.classes.size(); ++i)
    if (syntax::is_array(program_, syntax::ClassId(i))) all.emplace_back(i);
  std::ranges::stable_sort(all, std::ranges::greater{},
                           [&](syntax::ClassId id) { return program_[id].is_a.size(); });
  return all;
}

std::string Tables::descriptor(syntax::Type type) {
  Classes& classes = code_.world().classes;
  const std::string name = syntax::print(program_, type);
  if (!type.is_reference())
    for (const char* letter : {"Z", "B", "C", "S", "I", "J", "F", "D"})
      if (classes.type_name(classfile::parse_field_descriptor(letter).value()) == name)
        return letter;
  if (syntax::is_array(program_, type.of))
    return "[" + descriptor(syntax::element_type(program_, type.of));
  return fmt::format("L{};", classes.named(name).value().internal);
}

}  // namespace heapsum::lower
