// SPDX-License-Identifier: Apache-2.0
#include "observers.hpp"

#include <algorithm>
#include <array>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/signatures.hpp>

namespace heapsum::closure {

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
    if (is_plain_value(name)) continue;
    is_self_contained_ &= surface_.is_built_inside(name);
    are_parts_inert_ &= is_self_contained_ && surface_.is_inert(name);
  }
}

bool Observers::has(const Member& member) const {
  const std::string& result = member.callable.result;
  if (!is_self_contained_ || member.method == nullptr ||
      (result.size() > 1 && !is_plain_value(class_in(result))))
    return false;
  const classfile::MethodPlace place = surface_.api().place(*member.owner, *member.method);
  if (!place.method->code ||
      (place.owner->name != member.receiver && has_initialiser(*member.owner)))
    return false;
  const auto only_looks = [&](const auto& call) {
    return analysis::only_looks_at_arguments(*call.second) ||
           (are_parts_inert_ && call.second->owner.name.starts_with("java/util/function/"));
  };
  const auto is_inside = [&](const std::string& name) { return surface_.is_built_inside(name); };
  // A caller's subclass may override a method of an abstract class, and then gets its arguments.
  const auto is_open = [](const classfile::MethodPlace& m) {
    return m.owner->is_abstract() && !m.method->flags.is_static();
  };
  const std::vector<analysis::Point> points = analysis::points_of(place);
  return surface_.calls().reached_by(points).surely_not(
      [&](std::vector<classfile::MethodPlace> methods) {
        if (std::ranges::any_of(methods, is_open)) return true;
        methods.push_back(place);
        const analysis::Effects all = own_effects(surface_.calls(), methods);
        return all.stores() || all.creates_function ||
               std::ranges::any_of(all.allocated, is_inside) ||
               !std::ranges::all_of(all.foreign_calls, only_looks);
      });
}

}  // namespace heapsum::closure
