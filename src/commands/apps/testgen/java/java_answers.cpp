// SPDX-License-Identifier: Apache-2.0
// Stubs in the input of a test: objects of a nested class, and arrays of what their methods give. And lambdas.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/java/literal.hpp>

#include "java_input.hpp"

namespace heapsum::testgen {

void JavaInput::make_stub(std::size_t object, const Stub& stub) {
  const std::string name = name_of(stub);
  scene_.stubs.emplace(name, stub);
  // The lawful classes refer to each other.
  for (const Stub& other : scene_.names.stubs)
    if (!stub.source.empty() && !other.source.empty()) scene_.stubs.emplace(name_of(other), other);
  const bool is_empty = is_made_empty(stub, scene_.view);
  if (!is_empty) scene_.uses_reflection = true;
  declare(object, name,
          is_empty ? fmt::format("new {}()", name)
                   : fmt::format("{}.make({}.class)", scene_.view.helper(), name));
  for (const java::Field& f : input_.objects[object].fields)
    if (const auto* number = std::get_if<java::Primitive>(&f.value);
        number != nullptr && f.member.owner == stub.name && !is_default(f.value))
      lines_.push_back(fmt::format("{}.{} = {};", variables_.at(object), f.member.name,
                                   java::literal(*number, java::Style::test)));
}

/// Call by call; the last answer is given again and again.
std::vector<java::Value> JavaInput::answers(const Object& o, const Stub& stub,
                                            const Answer& answer) {
  std::vector<java::Value> all;
  const java::Field* list = o.field(answer.field, stub.name);
  if (list == nullptr) return all;
  std::vector<const java::Field*> seen;
  for (const java::Field* call : input_.results(list->value)) {
    const auto again = std::ranges::find(seen, call);
    if (again != seen.end()) {
      if (again + 1 != seen.end()) wrong_ = "the return values of a stub form a cycle";
      break;
    }
    seen.push_back(call);
    all.push_back(call->value);
  }
  return all;
}

void JavaInput::fill_answers(std::size_t object, const Stub& stub) {
  for (const Answer& a : stub.answers) {
    if (a.field.empty()) continue;
    std::vector<std::string> values;
    for (const java::Value& v : answers(input_.objects[object], stub, a))
      values.push_back(expression(v, type_of(a)));
    if (!values.empty())
      lines_.push_back(fmt::format("{}.{} = new {}[] {{{}}};", variables_.at(object), a.field,
                                   scene_.view.type(type_of(a)), fmt::join(values, ", ")));
  }
}

void JavaInput::set_lambdas(std::size_t object) {
  for (const lower::JavaNames::Lambda& l : scene_.names.lambdas) {
    if (input_.objects[object].field(l.field.name, l.field.owner) == nullptr) continue;
    scene_.uses_reflection = true;
    lines_.push_back(fmt::format(
        R"({}.setLambda({}, {}, "{}", {}, "{}", "{}", {});)", scene_.view.helper(),
        variables_.at(object), scene_.class_literal(l.field.owner), l.field.name,
        scene_.class_literal(l.method.owner), l.method.name, l.descriptor, l.has_object));
  }
}

}  // namespace heapsum::testgen
