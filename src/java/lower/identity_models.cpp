// SPDX-License-Identifier: Apache-2.0
#include "identity_models.hpp"

#include <set>
#include <utility>

#include <fmt/format.h>

namespace heapsum::lower {

namespace {

/// Objects that stand for the same one have the same identity hash in a table.
std::string shared_hash(World& world, const MethodPlace& place, std::string model) {
  std::set<std::string> classes = world.assumed.shared_at(place.owner->name, *place.method, 0);
  std::erase_if(classes, [](const std::string& of) { return !classfile::is_of_the_runtime(of); });
  if (!classes.empty()) {
    const Member by = world.shared.jdk_resolver(classes);
    model = fmt::format(
        "({{java/lang/System}} @ {{call java/lang/System identity (Ljava/lang/Object;)I}} ({} @ {} "
        "this))",
        by.owner, by.name);
  }
  std::string is_unnamed;
  for (const std::string& of : classes)
    if (of != "java/lang/Class" && world.assumed.may_compare_result(*place.method, 0, of))
      is_unnamed += fmt::format("(this instanceof {{{}}}) ", of);
  if (world.assumed.compares_shared_function(place.owner->name, *place.method))
    is_unnamed += world.shared.same_function("this", "this");
  if (is_unnamed.empty()) return model;
  return fmt::format(
      "(if (and ({{#methods}} $ {{static #methods numbering Z}}) (or {} false)) "
      "({{java/lang/System}} @ {{call java/lang/System number-of-unnamed ()I}}) else {}\n)",
      is_unnamed, model);
}

}  // namespace

bool compares_shared_objects(World& world, const MethodPlace& place) {
  return place.owner->name == kObject && place.method->name == "equals" && place.method->code &&
         world.entry.has_input() &&
         !world.assumed.shared_at(place.owner->name, *place.method, 0).empty();
}

std::string with_shared_objects(World& world, const MethodPlace& place, std::string model) {
  const std::string& owner = place.owner->name;
  if ((owner != kObject && owner != kEnum) || !world.entry.has_input()) return model;
  if (owner == kObject && place.method->name == "hashCode")
    return shared_hash(world, place, std::move(model));
  if (place.method->name != "equals" ||
      !world.assumed.compares_shared_function(owner, *place.method))
    return model;
  return fmt::format("(or {}\n{})", model, world.shared.same_function("this", "p0"));
}

}  // namespace heapsum::lower
