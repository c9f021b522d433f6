// SPDX-License-Identifier: Apache-2.0
#include "serialization.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::equiv {
namespace {

constexpr const char* kSerializable = "java/io/Serializable";

/// Returns the superclass and the fields that a stream has [Java Object Serialization Specification, 1.5].
std::set<std::string> serialized_form(const classfile::ClassFile& c) {
  constexpr unsigned kTransient = 0x80;
  std::set<std::string> all{std::string(c.super_name.value_or(""))};
  for (const classfile::Field& f : c.fields)
    if ((f.flags.bits & (kStatic | kTransient)) == 0)
      all.insert(fmt::format("{} {}", f.name, f.descriptor));
  return all;
}

std::optional<std::size_t> serial_version(const classfile::ClassFile& c,
                                          classfile::ConstantTable& values) {
  const auto f = std::ranges::find(c.fields, "serialVersionUID", &classfile::Field::name);
  if (f == c.fields.end() || !f->constant_value) return {};
  return values.copy({c}, *f->constant_value);
}

/// Without a serialVersionUID, a JVM derives one from the members that are not private [the same, 4.6].
std::set<std::string> visible_methods(const classfile::ClassFile& c) {
  std::set<std::string> all;
  for (const classfile::Method& m : c.methods)
    if (!m.flags.is_private()) all.insert(fmt::format("{}{}", m.name, m.descriptor));
  return all;
}

bool touches_serialization(const ClassFiles& files, const Changes& changes, const std::string& of) {
  const bool was_serializable = files.before->hierarchy.is_below(of, kSerializable);
  if (was_serializable != files.after->hierarchy.is_below(of, kSerializable)) return true;
  const classfile::ClassFile &was = *files.before->file(of), &now = *files.after->file(of);
  const auto is_of_serialization = [&](const MemberName& m) {
    return m.owner == of && std::ranges::count(kCalledBySerialization, m.name) > 0;
  };
  classfile::ConstantTable values;
  const auto version = serial_version(was, values);
  return was_serializable && !was.flags.is_enum() &&
         (serialized_form(was) != serialized_form(now) || version != serial_version(now, values) ||
          (!version && visible_methods(was) != visible_methods(now)) ||
          std::ranges::any_of(changes.methods, is_of_serialization));
}

}  // namespace

std::vector<std::string> uncompared_edits(const ClassFiles& files, const Changes& changes,
                                          const std::set<std::string>& classes) {
  std::vector<std::string> all;
  for (const std::string& of : classes) {
    if (files.before->file(of) == nullptr || files.after->file(of) == nullptr) continue;
    const std::string name = classfile::java_name(of);
    if (touches_serialization(files, changes, of))
      all.push_back(fmt::format(
          "The edit touches the serialization of {}, and serialization is not compared.", name));
    for (const classfile::Klass* k : files.before->hierarchy.above_of(of))
      if (k->is_interface() && k->file != nullptr && k->file->methods.empty() &&
          k->name != kSerializable && classfile::is_of_the_runtime(k->name) &&
          !files.after->hierarchy.is_below(of, k->name))
        all.push_back(fmt::format("Only the old {} implements {}, which is not compared.", name,
                                  classfile::java_name(k->name)));
  }
  return all;
}

}  // namespace heapsum::equiv
