// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/entries.hpp>

#include <algorithm>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::callers {
namespace {

/// The method fills in a step of a superclass's methods.
bool is_hook(Api& api, const classfile::ClassFile& c, const classfile::Method& m) {
  if (m.flags.is_static() || m.name == "<init>" || !c.super_name) return false;
  const auto above = api.hierarchy().method(std::string(*c.super_name), m.name, m.descriptor);
  return above && !classfile::is_of_the_runtime(above->owner->name);
}

/// Callers reach the public methods of a superclass that is not public only through the objects of this constructor.
bool exposes_superclass(Api& api, const classfile::ClassFile& c, const classfile::Method& m) {
  const classfile::ClassFile* above =
      m.name == "<init>" && c.super_name ? api.find(*c.super_name) : nullptr;
  return above != nullptr && !is_public(*above);
}

Entry::Role role_of(Api& api, const Entry& entry) {
  const classfile::Method& m = *entry.method;
  const std::string package = package_of(entry.receiver->name);
  const bool is_open = api.is_open(*entry.owner, m, package);
  if (entry.owner == entry.receiver)
    return is_open ? Entry::Role::public_call : Entry::Role::helper;
  // The class that declares a public method need not be public.
  const bool is_exposed = m.flags.is_public() && !is_generated(*entry.owner, m);
  return (is_open || is_exposed) && api.is_named(entry.receiver->name, package)
             ? Entry::Role::inherited
             : Entry::Role::helper;
}

}  // namespace

std::vector<Entry> entries_of(Api& api, const classfile::ClassFile& c) {
  std::vector<Entry> all;
  std::map<std::string, std::size_t> numbers;  // by signature
  for (const auto& [owner, m] : api.methods(c)) {
    if (classfile::is_visibility_bridge(*owner, *m) ||
        (owner != &c && (m->flags.is_static() || m->name == "<init>")))
      continue;
    Entry entry{&c, owner, m};
    entry.role = role_of(api, entry);
    const auto [at, is_new] = numbers.emplace(entry.signature(), all.size());
    if (is_new)
      all.push_back(entry);
    else if (all[at->second].owner->flags.is_interface() && !owner->flags.is_interface())
      all[at->second] = entry;
  }
  return all;
}

bool needs_inherited_calls(Api& api, const Entry& entry) {
  const classfile::ClassFile& c = *entry.receiver;
  return entry.owner == &c && is_public(c) && !c.flags.is_abstract() &&
         (exposes_superclass(api, c, *entry.method) ||
          (entry.role == Entry::Role::helper && is_hook(api, c, *entry.method)));
}

}  // namespace heapsum::callers
