// SPDX-License-Identifier: Apache-2.0
#include "calls.hpp"

#include <fmt/format.h>

#include "java/left_out.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

/// What a method of Object does on an array, by models/texts/system.txt; empty: that has nothing.
std::string Calls::on_plain(const classfile::Method& m) {
  if (m.name != "hashCode" && m.name != "toString") return {};
  return models_.resolved(fmt::format(
      "({{java/lang/System}} @ {{call java/lang/System plain-{} (Ljava/lang/Object;{}}} p0)",
      m.name, m.descriptor.substr(1)));
}

Member Calls::call(const classfile::MethodRef& ref, CallKind kind) {
  const std::string of(ref.owner.name);
  const Member wrong{
      {}, {}, fmt::format("a call of {}.{}", classfile::java_name(ref.owner.type), ref.name)};
  const auto place = hierarchy_.method(ref);
  if (!place || (is_left_out(hierarchy_, *place->owner) && !is_modelled(*place) &&
                 !answers_.is_unknown(*place)))
    return wrong;
  const bool is_private = place->method->flags.is_private();
  if (kind == CallKind::of_this_class && !is_private)
    return has_body(*place) && !excludes_subclasses(place->owner->name)
               ? methods_.request_own(*place)
               : wrong;
  Member m = methods_.request(*place);
  if (kind != CallKind::on_object || is_private) return m;
  const bool is_class =
      !of.starts_with('[') && !hierarchy_.find(of).is_interface() && of != kObject;
  methods_.call_on_objects(of, *place);
  if (place->owner->name == kObject && !is_class)
    return object_methods_.on_anything(*place, m, on_plain(*place->method));
  m.owner = classes_.reach(of).as.name;
  return m;
}

std::optional<Member> Calls::own(const classfile::MethodRef& ref) {
  const auto place = hierarchy_.method(ref);
  if (!place || !has_body(*place)) return {};
  return methods_.request_own(*place);
}

Member Calls::constructor(const classfile::MethodRef& ref) {
  const std::string of(ref.owner.name);
  const auto place = hierarchy_.method(ref);
  if (!place || place->owner->name != of ||
      (is_left_out(hierarchy_, *place->owner) && !is_modelled(*place)))
    return {{}, {}, fmt::format("a constructor of {}", classfile::java_name(ref.owner.type))};
  return methods_.request_constructor(*place, of);
}

}  // namespace heapsum::lower
