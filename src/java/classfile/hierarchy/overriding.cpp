// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/overriding.hpp>

#include <algorithm>
#include <string_view>
#include <vector>

namespace heapsum::classfile {

namespace {

bool is_overridable(const classfile::Method& m) {
  return !m.flags.is_static() && !m.flags.is_private() && !m.name.starts_with('<');
}

bool is_package_private(const classfile::Method& m) {
  return is_overridable(m) && !m.flags.is_public() && !m.flags.is_protected();
}

std::string_view package_prefix(const Klass& k) {
  return std::string_view(k.name).substr(0, k.name.rfind('/') + 1);
}

/// The virtual methods of the superclasses that have the name and descriptor of `place`, the nearest first.
std::vector<MethodPlace> namesakes_above(Hierarchy& hierarchy, const MethodPlace& place) {
  std::vector<MethodPlace> all;
  for (const Klass* k = place.owner; !k->super.empty();) {
    k = &hierarchy.find(k->super);
    if (k->file == nullptr) continue;
    for (const classfile::Method& m : k->file->methods)
      if (m.name == place.method->name && m.descriptor == place.method->descriptor &&
          is_overridable(m))
        all.push_back({k, &m});
  }
  return all;
}

/// `place`, and those of `above` that it overrides, directly or through another. A generated class belongs to every package.
std::vector<MethodPlace> overridden_by(const MethodPlace& place,
                                       const std::vector<MethodPlace>& above) {
  std::vector<MethodPlace> chain{place};
  for (const MethodPlace& higher : above) {
    const auto is_in_its_package = [&](const MethodPlace& lower) {
      return lower.owner->is_made() ||
             package_prefix(*lower.owner) == package_prefix(*higher.owner);
    };
    if (!is_package_private(*higher.method) || std::ranges::any_of(chain, is_in_its_package))
      chain.push_back(higher);
  }
  return chain;
}

}  // namespace

const Klass* introducing_class(Hierarchy& hierarchy, const MethodPlace& place) {
  if (!is_overridable(*place.method)) return nullptr;
  const std::vector<MethodPlace> above = namesakes_above(hierarchy, place);
  const Klass* top = overridden_by(place, above).back().owner;
  return above.empty() || top == above.back().owner ? nullptr : top;
}

std::optional<MethodPlace> selected_method(Hierarchy& hierarchy, const std::string& of,
                                           const MethodPlace& resolved) {
  const auto nearest = hierarchy.method(of, resolved.method->name, resolved.method->descriptor);
  if (!nearest || !is_package_private(*resolved.method)) return nearest;
  std::vector<MethodPlace> candidates = namesakes_above(hierarchy, *nearest);
  if (is_overridable(*nearest->method)) candidates.insert(candidates.begin(), *nearest);
  for (const MethodPlace& candidate : candidates) {
    const auto chain = overridden_by(candidate, namesakes_above(hierarchy, candidate));
    if (std::ranges::find(chain, resolved.method, &MethodPlace::method) != chain.end())
      return candidate;
  }
  return nearest;
}

}  // namespace heapsum::classfile
