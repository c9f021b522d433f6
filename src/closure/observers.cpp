// SPDX-License-Identifier: Apache-2.0
#include "observers.hpp"

#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/signatures.hpp>

namespace heapsum::closure {

namespace {

/// The methods of these classes call only kCalledByJdk on their arguments, unless they take a function or an array.
bool is_harmless(const classfile::MethodRef& callee) {
  constexpr auto kClasses = std::to_array<std::string_view>(
      {"java/lang/Object", "java/lang/Math", "java/lang/Comparable", "java/lang/StringBuilder",
       "java/util/Objects", "java/util/StringJoiner", "java/io/PrintStream"});
  const std::string_view owner = callee.owner.name;
  const bool is_error =
      callee.name == "<init>" && (owner.ends_with("Exception") || owner.ends_with("Error"));
  return (is_error || is_value_class(owner) || std::ranges::count(kClasses, owner) > 0) &&
         callee.name != "clone" &&
         std::ranges::all_of(callee.type->parameters, [](const classfile::FieldType& type) {
           return !type.is_array() && (!type.is_reference() || is_value_class(type.class_name) ||
                                       type.class_name == classfile::kObject ||
                                       type.class_name == "java/lang/CharSequence");
         });
}

constexpr auto kCalledByJdk = std::to_array<std::string_view>(
    {"equals", "hashCode", "toString", "compareTo", "length", "charAt"});

}  // namespace

Observers::Observers(const Surface& surface) : surface_(surface) {
  for (const std::string& name : surface.inside()) {
    const classfile::ClassFile& c = *surface.api().find(name);
    const std::string super(c.super_name.value_or(classfile::kObject));
    if (super != classfile::kObject && super != classfile::kEnum &&
        !surface.is_plain_exception(name))
      is_self_contained_ = false;
    for (const classfile::Field& f : c.fields)
      if (!f.flags.is_synthetic() || f.name.starts_with("val$")) note_field(f);
  }
}

void Observers::note_field(const classfile::Field& f) {
  are_parts_inert_ &= !f.type.is_array();
  std::vector<std::string> classes;
  std::vector<classfile::GenericType> pending;
  if (auto generic = classfile::Signatures(f.signature.value_or("")).whole())
    pending.push_back(*std::move(generic));
  else if (!f.type.class_name.empty())
    classes.emplace_back(f.type.class_name);
  while (!pending.empty()) {
    const classfile::GenericType type = std::move(pending.back());
    pending.pop_back();
    if (!type.is_variable) classes.push_back(type.name);
    pending.insert(pending.end(), type.arguments.begin(), type.arguments.end());
  }
  for (const std::string& name : classes) {
    if (is_value_class(name)) continue;
    is_self_contained_ &= surface_.is_built_inside(name);
    are_parts_inert_ &= is_self_contained_ && surface_.is_inert(name);
  }
}

bool Observers::has(const Member& member) const {
  const std::string& result = member.callable.result;
  if (!is_self_contained_ || member.method == nullptr ||
      (result.size() > 1 && !is_value_class(class_in(result))))
    return false;
  std::vector<Code> reached{{member.owner, member.method}};
  for (std::size_t n = 0; n < reached.size(); ++n) {
    const auto [c, m] = reached[n];
    if (!m->code || c->flags.is_interface() || (c->name != member.receiver && has_initialiser(*c)))
      return false;
    for (const classfile::Instruction& i : m->code->instructions) {
      const Callees callees = callees_of(*c, i);
      if (!callees) return false;
      for (const Code& callee : *callees)
        if (std::ranges::count(reached, callee) == 0) reached.push_back(callee);
    }
  }
  return true;
}

Observers::Callees Observers::callees_of(const classfile::ClassFile& c,
                                         const classfile::Instruction& i) const {
  using enum classfile::Opcode;
  if (i.opcode == putfield || i.opcode == putstatic ||
      classfile::is_within(i.opcode, iastore, sastore))
    return {};
  if (classfile::is_call(i.opcode)) return callees_of(called(c, i));
  // The read may run an initializer.
  if (i.opcode == getstatic && field_of(c, i).owner.name != c.name &&
      !classfile::is_of_the_runtime(field_of(c, i).owner.name))
    return {};
  if (i.opcode != invokedynamic) return std::vector<Code>{};
  const auto* linker = bootstrap_of(c, classfile::constant_of<classfile::InvokeDynamic>(c, i));
  if (linker == nullptr || linker->owner.name != "java/lang/invoke/StringConcatFactory") return {};
  return named({"toString"});
}

Observers::Callees Observers::callees_of(const classfile::MethodRef& callee) const {
  const std::string owner(callee.owner.name);
  if (surface_.is_built_inside(owner)) {
    const auto place = surface_.api().hierarchy().method(callee);
    if (!place || place->owner->name != owner || callee.name == "<init>") return {};
    return std::vector<Code>{{place->owner->file, place->method}};
  }
  if (owner.starts_with("java/util/function/") && are_parts_inert_) return named({callee.name});
  if (!classfile::is_of_the_runtime(owner) || !is_harmless(callee)) return {};
  return named({kCalledByJdk.begin(), kCalledByJdk.end()});
}

std::vector<Observers::Code> Observers::named(const std::vector<std::string_view>& names) const {
  std::vector<Code> all;
  for (const std::string& name : surface_.inside()) {
    const classfile::ClassFile* c = surface_.api().find(name);
    for (const classfile::Method& m : c->methods)
      if (std::ranges::count(names, m.name) > 0) all.emplace_back(c, &m);
  }
  return all;
}

}  // namespace heapsum::closure
