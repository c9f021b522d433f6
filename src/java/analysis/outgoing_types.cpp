// SPDX-License-Identifier: Apache-2.0
#include "outgoing_types.hpp"

#include <algorithm>

#include <heapsum/analysis/jdk.hpp>

namespace heapsum::analysis {
namespace {

using classfile::GenericType;

/// Returns the classes and arrays that follow a mark: '-' for `? super`, and ':' for the bounds of variables. Signatures drops
/// the former, and all but the first of the latter.
std::vector<GenericType> bounds_after(char mark, std::string_view signature) {
  std::vector<GenericType> all;
  for (std::size_t at = 0; (at = signature.find(mark, at)) != std::string_view::npos;)
    if (auto bound = classfile::Signatures(signature.substr(++at)).next())
      all.push_back(*std::move(bound));
  return all;
}

}  // namespace

void OutgoingTypes::add(const Klass& k) { add_supertypes(k.name); }

void OutgoingTypes::add(const classfile::Field& field) {
  if (const auto type = classfile::Signatures(field.signature.value_or(field.descriptor)).whole())
    add(*type, Share::whole);
}

void OutgoingTypes::add_called(const classfile::Method& method, Share of_result) {
  add_signature(method.signature.value_or(method.descriptor), Share::added, of_result);
}

void OutgoingTypes::add_implemented(const classfile::Method& method) {
  add_signature(method.signature.value_or(method.descriptor), Share::whole, Share::added);
}

bool OutgoingTypes::admits(const Klass& k) const {
  return std::ranges::any_of(hierarchy_.above_of(k.name),
                             [&](const Klass* above) { return names_.contains(above->name); });
}

void OutgoingTypes::add_signature(std::string_view signature, Share of_parameters,
                                  Share of_result) {
  // A container of `? super X` takes an X. A value of a type variable is the caller's, and takes what its bounds take.
  for (const GenericType& bound : bounds_after('-', signature)) add(bound, Share::whole);
  for (const GenericType& bound : bounds_after(':', signature)) add(bound, Share::added);
  classfile::Signatures text(signature);
  text.variables();
  text.skip('(');
  while (const auto parameter = text.next()) add(*parameter, of_parameters);
  text.skip(')');
  if (const auto result = text.next()) add(*result, of_result);
}

void OutgoingTypes::add(const GenericType& type, Share share) {
  // The caller chooses the class of a type variable, so it is no hidden one. But toArray fills an array with any class.
  if (type.is_open || type.is_variable) {
    if (share != Share::added && (type.is_open || type.dimensions > 0))
      names_.emplace(classfile::kObject);
    return;
  }
  if (type.name == "java/lang/Class") return;
  const bool is_got = share == Share::whole || type.dimensions > 0;
  if (is_got) names_.insert(type.name);
  // A wildcard does not let the code choose the class of an element, but the code may fill the elements that are there.
  for (const GenericType& argument : type.arguments)
    add(argument, share == Share::added && !is_got && (argument.is_open || argument.is_bound)
                      ? Share::added
                      : Share::whole);
  const classfile::ClassFile* c = hierarchy_.find(type.name).file;
  const bool is_raw =
      type.arguments.empty() && c != nullptr && c->signature.value_or("").starts_with('<');
  if (is_raw) names_.emplace(classfile::kObject);
  add_supertypes(type.name);
}

/// `class Ops extends HashMap<String, Op>` hands out what a HashMap<String, Op> does, and an exception its cause.
void OutgoingTypes::add_supertypes(const std::string& name) {
  if (!with_supertypes_.insert(name).second) return;
  if (name == classfile::kThrowable) add_thrown();
  const Klass& k = hierarchy_.find(name);
  const auto add_supertype = [&](const GenericType& above) {
    // These only take values of their type argument.
    if (!is_among(above.name, "java/lang/Comparable java/lang/Enum java/util/Comparator"))
      add(above, Share::contents);
  };
  if (k.file == nullptr || !k.file->signature) {
    if (!k.super.empty()) add_supertype({.name = k.super});
    for (const std::string& implemented : k.interfaces) add_supertype({.name = implemented});
    return;
  }
  for (const GenericType& bound : bounds_after(':', *k.file->signature)) add(bound, Share::added);
  classfile::Signatures text(*k.file->signature);
  text.variables();
  while (const auto above = text.next()) add_supertype(*above);
}

}  // namespace heapsum::analysis
