// SPDX-License-Identifier: Apache-2.0
#include "effects.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::programs {

namespace {

using classfile::Opcode;
using Callee = std::pair<const classfile::ClassFile*, const classfile::Method*>;

constexpr std::size_t kMostCallees = 40;
// Methods of the JDK whose names begin so change their receiver or an argument.
constexpr auto kChanging = std::to_array<std::string_view>(
    {"add",    "put",     "remove", "push",      "pop",       "set",    "clear",   "offer",
     "poll",   "append",  "insert", "delete",    "next",      "merge",  "compute", "sort",
     "retain", "replace", "fill",   "arraycopy", "increment", "getAnd", "flip"});

bool is_changing(const classfile::MethodRef& ref) {
  return ref.owner.name != classfile::kString &&
         std::ranges::any_of(kChanging,
                             [&](std::string_view s) { return ref.name.starts_with(s); });
}

bool looks_up_visited(const classfile::MethodRef& ref) {
  return ref.owner.name.ends_with("Set") && (ref.name == "contains" || ref.name == "add");
}

bool names_visited(std::string_view field) {
  return field.starts_with("visit") || field.starts_with("seen") || field.starts_with("marked");
}

/// Adds what the method's own code does, and returns the methods that it calls or makes lambdas of.
std::vector<const classfile::MethodRef*> add_own_use(const Callee& place, FieldUse& use) {
  const auto& [c, m] = place;
  std::vector<const classfile::MethodRef*> calls;
  std::set<std::string_view> written, containers;
  bool changes_container = false;
  for (const classfile::Instruction& i : m->code->instructions) {
    if (i.opcode == Opcode::getfield || i.opcode == Opcode::getstatic) {
      const classfile::FieldRef& f = field_of(*c, i);
      use.reads.insert(f.name);
      use.expects_cycles |= names_visited(f.name);
      if (f.type.is_reference() && f.type.class_name != classfile::kString)
        containers.insert(f.name);
    } else if (i.opcode == Opcode::putfield || i.opcode == Opcode::putstatic) {
      written.insert(field_of(*c, i).name);
    } else if (const classfile::MethodRef* named = classfile::method_named_by(*c, i)) {
      const classfile::MethodRef& ref = *named;
      calls.push_back(&ref);
      use.expects_cycles |= looks_up_visited(ref);
      changes_container |= classfile::is_of_the_runtime(ref.owner.name) && is_changing(ref) &&
                           !ref.owner.name.ends_with("Iterator");
    }
    changes_container |= classfile::is_within(i.opcode, Opcode::iastore, Opcode::sastore);
  }
  use.changes_container |= changes_container;
  if (changes_container) written.merge(containers);
  if (m->name != "<init>") use.writes.merge(written);
  return calls;
}

}  // namespace

const FieldUse& FieldUses::of(const classfile::ClassFile& c, const classfile::Method& m) {
  const auto [at, is_new] = known_.try_emplace(&m);
  FieldUse& use = at->second;
  if (!is_new || !m.code) return use;
  std::vector<Callee> all{{&c, &m}};
  for (std::size_t n = 0; n < all.size(); ++n)
    for (const classfile::MethodRef* ref : add_own_use(Callee(all[n]), use)) {
      const std::string owner(ref->owner.name);
      if (ref->owner.type.is_array() || (classfile::is_of_the_runtime(owner) && owner != c.name))
        continue;
      const auto place = api_.hierarchy().method(owner, ref->name, ref->descriptor);
      if (!place) continue;
      const Callee callee(place->owner->file, place->method);
      if (!place->method->code)
        use.calls_abstract = true;
      else if (all.size() < kMostCallees && std::ranges::count(all, callee) == 0)
        all.push_back(callee);
    }
  return use;
}

}  // namespace heapsum::programs
