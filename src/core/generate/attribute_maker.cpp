// SPDX-License-Identifier: Apache-2.0
// Attributes of random programs, wherever the language allows them.
#include <algorithm>

#include "expression_maker.hpp"

namespace heapsum::generate {

using namespace heapsum::syntax;

namespace {

bool is_reference(const Field& field) {
  const char first = field.type.name[0];
  return first == '(' || (first >= 'A' && first <= 'Z');
}

void add_to(Field& field, Choices& choices) {
  field.is_ghost = choices.below(6) == 5;
  field.is_part = is_reference(field) && choices.below(3) == 2;
  field.is_sole = is_reference(field) && choices.below(3) == 2;
}

void add_to(Method& method, Choices& choices) {
  method.is_library = choices.below(4) == 3;
  const std::uint32_t role = choices.below(4);
  if (role == 3) method.role = Method::Role::wrapper;
  if (role == 2 && method.kind == Method::Kind::instance) method.role = Method::Role::constructor;
}

}  // namespace

void add_attributes(Program& program, Choices& choices) {
  for (Class& declared : program.classes) {
    const bool is_extended = std::ranges::any_of(program.classes, [&](const Class& other) {
      return other.extends && other.extends->name == declared.name;
    });
    declared.is_stream =
        declared.kind == Class::Kind::concrete && !is_extended && choices.below(5) == 4;
    for (Field& field : declared.fields) add_to(field, choices);
    for (Field& field : declared.of_class) add_to(field, choices);
  }
  for (Method& method : program.methods) add_to(method, choices);
}

void add_never_as(Program& program, Choices& choices) {
  for (Class& declared : program.classes) {
    if (declared.extends && choices.below(2) == 1)
      declared.never_as.push_back(declared.extends->name);
    if (choices.below(4) == 3) declared.never_as.emplace_back("Object");
  }
}

}  // namespace heapsum::generate
