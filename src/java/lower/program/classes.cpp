// SPDX-License-Identifier: Apache-2.0
#include "classes.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/syntax/standard.hpp>

namespace heapsum::lower {

namespace {

using classfile::FieldType;
using classfile::TypeKind;

constexpr std::string_view kPrintStream = "java/io/PrintStream";
constexpr std::string_view kOfInterface =
    "constants ";  // begins the key of the class with its fields

syntax::Class as_class(const Klass& k, const std::string& name) {
  syntax::Class c{name, {}, {}, {}};
  if (k.file->flags.is_interface())
    c.kind = syntax::Class::Kind::interface;
  else if (k.file->flags.is_abstract())
    c.kind = syntax::Class::Kind::abstract;
  return c;
}

std::string_view made_wish(std::string_view name) {
  if (name == kObjectMethods) return "Object-methods";
  if (name == kPair) return "Model-pair";
  return name == kConstants ? "Constants" : "Initialised";
}

/// What contracts of a source became: no input is one (src/java/jml/Jml.java).
bool is_of_contracts(std::string_view name) { return name.starts_with("heapsum/Jml"); }

}  // namespace

Classes::Classes(Hierarchy& hierarchy) : hierarchy_(hierarchy) {
  for (const syntax::StandardClass& c : syntax::kStandardClasses) names_.take(c.name);
  names_.take(syntax::kObject);
  names_.take(syntax::kString);
}

Classes::Reached& Classes::reach(const std::string& name) {
  if (const auto at = reached_.find(name); at != reached_.end()) return at->second;
  const Klass& k = hierarchy_.find(name);
  const auto standard = k.missing ? std::nullopt : language_class(name);
  const std::string written = standard    ? std::string(*standard)
                              : k.missing ? std::string(syntax::kObject)
                                          : names_.of(name, class_wishes(name));
  Reached& made =
      reached_
          .emplace(name, Reached{&k, k.file != nullptr ? as_class(k, written)
                                                       : syntax::Class{written, {}, {}, {}}})
          .first->second;
  if (k.file == nullptr) return made;
  order_.push_back(name);
  known_.push_back(name);
  made.as.is_stream = k.is_made() && is_stream_name(name);
  if (is_of_contracts(name) || std::ranges::any_of(k.interfaces, is_of_contracts))
    made.as.never_as.emplace_back(syntax::kObject);
  if (k.super != kObject && !hierarchy_.find(k.super).missing && !k.is_interface())
    made.as.extends = syntax::Super{reach(k.super).as.name, {}};
  for (const std::string& i : k.interfaces)
    if (!hierarchy_.find(i).missing) made.as.interfaces.push_back({reach(i).as.name, {}});
  for (const classfile::InnerClass& inner : k.file->inner_classes)
    if (inner.inner != name && !is_of_contracts(inner.inner))
      may_be_input(std::string(inner.inner));
  for (const std::string_view sub : k.file->permitted_subclasses) may_be_input(std::string(sub));
  if (name == kPrintStream) reach(std::string(kString));  // what is printed is strings
  return made;
}

const std::set<std::string>& Classes::own_subtypes(const std::string& of) {
  for (const std::string& name : std::exchange(known_, {}))
    if (!classfile::is_of_the_runtime(name))
      for (const Klass* super : hierarchy_.above_of(name)) own_subtypes_[super->name].insert(name);
  return own_subtypes_[of];
}

std::string Classes::type_name(const FieldType& type) {
  std::string name = type.kind == TypeKind::reference ? reach(std::string(type.class_name)).as.name
                                                      : std::string(primitive(type.kind).name);
  if (type.dimensions > 1 || (type.is_array() && type.kind == TypeKind::reference))
    arrays_.insert(name_of(type));
  for (unsigned i = 0; i < type.dimensions; ++i) name = "(array " + name + ")";
  return name;
}

std::string Classes::type_name(const Type& type) {
  if (type.kind == Type::Kind::object) return type_name(type_named(type.of));
  const auto* found = std::ranges::find(kPrimitives, type.kind, &Primitive::kind);
  return found == kPrimitives.end() ? "int" : std::string(found->name);
}

std::string Classes::wrong_class(const std::string& name) {
  const auto type = classfile::parse_class_constant(name);
  if (!type) return fmt::format("class {}", name);
  if (type->kind != TypeKind::reference) return {};
  if (!hierarchy_.find(std::string(type->class_name)).missing) return {};
  return fmt::format("class {}, which is not on the class path",
                     classfile::java_name(type->class_name));
}

syntax::Class& Classes::constants_of(const std::string& interface) {
  const auto [at, added] = constants_.try_emplace(interface);
  if (added) {
    at->second.name =
        names_.of(std::string(kOfInterface) + interface, {reach(interface).as.name + "-fields"});
    at->second.kind = syntax::Class::Kind::abstract;
  }
  return at->second;
}

const syntax::Class* Classes::known_constants_of(const std::string& interface) const {
  const auto at = constants_.find(interface);
  return at == constants_.end() ? nullptr : &at->second;
}

syntax::Class& Classes::made(std::string_view name) {
  const auto [at, added] = made_.try_emplace(std::string(name));
  if (added) {
    at->second.name = names_.of(at->first, {std::string(made_wish(name))});
    if (name == kPair)
      at->second.never_as.emplace_back(syntax::kObject);
    else
      at->second.kind = syntax::Class::Kind::abstract;
  }
  return at->second;
}

syntax::Class& Classes::home(const std::string& name) {
  if (name == kObject) return made(kObjectMethods);
  return name.starts_with('#') ? made(name) : reach(name).as;
}

std::optional<Classes::Named> Classes::named(const std::string& written) {
  std::string key = names_.key_of(written);
  if (key.empty() && language_class("java/lang/" + written)) key = "java/lang/" + written;
  if (key.empty()) return {};
  if (!key.starts_with(kOfInterface)) return Named{key, &home(key)};
  key.erase(0, kOfInterface.size());
  return Named{key, &constants_of(key)};
}

std::vector<std::string> Classes::arrays_in_order() {
  std::vector<std::string> all(arrays_.begin(), arrays_.end());
  std::map<std::string, std::ptrdiff_t> depth;
  for (const std::string& a : all)
    depth[a] =
        std::ranges::count_if(all, [&](const std::string& b) { return hierarchy_.is_below(a, b); });
  std::ranges::stable_sort(all, std::ranges::greater{},
                           [&](const std::string& a) { return depth.at(a); });
  return all;
}

std::vector<std::string> Classes::all_arrays() {
  std::vector<std::string> all = arrays_in_order();
  for (const char kind : std::string("ZCFDBSIJ")) all.push_back(std::string("[") + kind);
  return all;
}

std::map<std::string, std::string> Classes::java_names() const {
  std::map<std::string, std::string> names{{std::string(syntax::kObject), std::string(kObject)}};
  for (const syntax::StandardClass& c : syntax::kStandardClasses)
    names.emplace(c.name, fmt::format("java/lang/{}", c.name));
  for (const auto& [name, reached] : reached_)
    if (reached.klass->file != nullptr || language_class(name))
      names.emplace(reached.as.name, name);
  return names;
}

void Classes::move_into(syntax::Program& program) {
  if (const auto methods = made_.find(kObjectMethods); methods != made_.end())
    for (auto& [name, r] : reached_)
      if (r.klass->file != nullptr && !r.klass->is_interface() && !r.as.extends)
        r.as.extends = syntax::Super{methods->second.name, {}};
  for (const std::string& name : order_) program.classes.push_back(std::move(reached_.at(name).as));
  for (auto& [name, made] : made_) program.classes.push_back(std::move(made));
  for (auto& [interface, fields] : constants_) program.classes.push_back(std::move(fields));
  for (syntax::Class& c : program.classes)
    for (auto* fields : {&c.fields, &c.of_class})
      for (syntax::Field& f : *fields) f.is_ghost = is_ghost_name(f.name);
}

}  // namespace heapsum::lower
