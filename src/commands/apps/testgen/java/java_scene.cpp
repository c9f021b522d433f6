// SPDX-License-Identifier: Apache-2.0
#include "java_scene.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

namespace heapsum::testgen {

using classfile::FieldType;

bool JavaScene::is_value(const Object& o) const {
  const auto* string = o.as<java::String>();
  return (string != nullptr && !string->is_builder) || o.as<java::Box>() != nullptr ||
         !view.constants(o.of).empty();
}

std::optional<std::string> JavaScene::constant_name(const Object& o) const {
  const auto* constant = o.as<java::Constant>();
  const std::vector<std::string> all = view.constants(o.of);
  if (constant == nullptr || !constant->ordinal || *constant->ordinal >= all.size()) return {};
  return all[*constant->ordinal];
}

const classfile::Field* JavaScene::static_field(const Member& m) const {
  if (const classfile::Field* declared = view.field(m)) return declared;
  for (const auto& [lowered, path] : names.fields)
    if (path.owner == m.owner && path.name == m.name) return path.last;
  return nullptr;
}

const Stub* JavaScene::stub_of(const Object& o) const {
  if (o.as<java::Stub>() == nullptr) return nullptr;
  const auto at = std::ranges::find_if(names.stubs, [&](const Stub& s) { return s.name == o.of; });
  return at == names.stubs.end() ? nullptr : &*at;
}

const FieldType& JavaScene::type_of(const Object& o) {
  const Stub* stub = stub_of(o);
  return type_of(stub != nullptr ? stub->of : o.of.empty() ? "java/lang/Object" : o.of);
}

bool JavaScene::is_visible(const Object& o, const Member& m) const {
  std::string of = o.of;
  if (const Stub* stub = stub_of(o)) {
    if (std::ranges::find(stub->answers, m.name, &Answer::field) != stub->answers.end())
      return false;
    of = stub->of;
  }
  while (of != m.owner) {
    const classfile::ClassFile* file = view.file(of);
    if (file == nullptr || view.field({of, m.name}) != nullptr || !file->super_name) return false;
    of = *file->super_name;
  }
  return true;
}

const FieldType& JavaScene::type_of(const std::string& internal) {
  const auto [at, added] = types_.try_emplace(internal);
  if (added) at->second = classfile::parse_class_constant(at->first).value_or(FieldType{});
  return at->second;
}

FieldType JavaScene::element_of(const Object& array) {
  FieldType element = type_of(array);
  --element.dimensions;
  return element;
}

std::string JavaScene::as_declaring(const std::string& variable, const Object& o, const Member& m) {
  const classfile::Field* field = view.field(m);
  const bool is_open = field != nullptr && field->signature && o.of != m.owner;
  return is_open ? fmt::format("(({}) {})", type(m.owner), variable) : variable;
}

std::string JavaScene::class_literal(const std::string& internal) {
  if (view.can_say(type_of(internal))) return view.type(type_of(internal)) + ".class";
  uses_reflection = true;
  std::string name = internal;
  for (char& c : name)
    if (c == '/') c = '.';
  return fmt::format("{}.type(\"{}\")", view.helper(), name);
}

std::string JavaScene::type(const std::string& internal) { return view.type(type_of(internal)); }

std::string java_literal(const java::Value& value, const FieldType& type) {
  const auto* primitive = std::get_if<java::Primitive>(&value);
  if (primitive == nullptr) return "null";
  return java::literal(java::Primitive{type.kind, primitive->bits}, java::Style::test);
}

std::string box_literal(const Object& box) {
  return fmt::format("{}.valueOf({})", box.of.substr(box.of.rfind('/') + 1),
                     java::literal(box.as<java::Box>()->value, java::Style::test));
}

std::string java_identifier(std::string wish) {
  static const std::set<std::string> kWords{
      "abstract", "assert", "boolean",    "break",     "byte",       "case",      "catch",
      "char",     "class",  "const",      "continue",  "default",    "do",        "double",
      "else",     "enum",   "extends",    "final",     "finally",    "float",     "for",
      "goto",     "if",     "implements", "import",    "instanceof", "int",       "interface",
      "long",     "native", "new",        "package",   "private",    "protected", "public",
      "return",   "short",  "static",     "strictfp",  "super",      "switch",    "synchronized",
      "this",     "throw",  "throws",     "transient", "try",        "void",      "volatile",
      "while",    "true",   "false",      "null",      "_",          "result",    "thrown"};
  for (char& c : wish)
    if (std::isalnum(static_cast<unsigned char>(c)) == 0 && c != '_') c = '_';
  if (wish.empty() || std::isdigit(static_cast<unsigned char>(wish[0])) != 0) wish.insert(0, "x");
  return kWords.contains(wish) ? wish + "1" : wish;
}

}  // namespace heapsum::testgen
