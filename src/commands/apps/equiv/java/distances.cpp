// SPDX-License-Identifier: Apache-2.0
#include "distances.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>

namespace heapsum::equiv {
namespace {

constexpr std::size_t kOfCall = 2;
/// An edited method often reads its fields through a few helpers.
constexpr std::size_t kMostHelpersOfEdit = 12;

std::set<MemberName> users_of_fields(JavaVersion& version, const MemberName& edit) {
  std::set<MemberName> all;
  const auto place = version.place_of(edit);
  if (!place || !place->method->code) return all;
  analysis::CallGraph& code = *version.calls;
  const auto is_own = [&](const analysis::Target& t) { return code.is_own(t.to.owner->name); };
  const analysis::Effects found = own_effects(
      code,
      code.reached({*place},
                   {{analysis::Edge::direct, analysis::Edge::lambda}, kMostHelpersOfEdit, is_own})
          .found);
  std::set<const classfile::Field*> seen;
  for (const auto* accesses : {&found.reads, &found.writes})
    for (const auto& [at, f] : *accesses)
      if (!f.field->flags.is_synthetic() && !f.field->flags.is_enum() &&
          code.is_own(f.owner->name) && seen.insert(f.field).second)
        for (const analysis::Point& use : code.accesses(*f.field))
          all.insert(name_of_method(use.in));
  return all;
}

std::size_t distance_of_member(const Distances& distances, const std::string& type,
                               const std::string& method, callers::Api& api) {
  const std::size_t bracket = method.find('(');
  if (bracket == std::string::npos) return kFar;
  std::size_t least = kFar;
  const auto consider = [&](const std::string& of) {
    const auto place =
        api.hierarchy().method(of, method.substr(0, bracket), method.substr(bracket));
    if (const auto at = place ? distances.find(name_of_method(*place)) : distances.end();
        at != distances.end())
      least = std::min(least, at->second);
  };
  consider(type);
  if (!method.starts_with('<'))
    for (const classfile::Klass* k : api.calls().subtypes(type)) consider(k->name);
  return least;
}

}  // namespace

Distances distances_to(const std::set<MemberName>& edits, const ClassFiles& files) {
  std::vector<std::set<MemberName>> levels{edits, {}};
  for (const MemberName& edit : edits)
    for (const Side side : {Side::before, Side::after})
      levels[1].merge(users_of_fields(files[side], edit));
  Distances all;
  for (std::size_t distance = 0; distance < levels.size(); ++distance)
    for (const MemberName& m : std::exchange(levels[distance], {})) {
      if (!all.emplace(m, distance).second) continue;
      levels.resize(std::max(levels.size(), distance + kOfCall + 1));
      for (const Side side : {Side::before, Side::after})
        if (const auto place = files[side].place_of(m))
          for (const auto& caller : files[side].calls->callers(*place, analysis::kEvidentCalls))
            levels[distance + kOfCall].insert(name_of_method(caller));
    }
  return all;
}

std::size_t distance_of_class(const Distances& distances, const std::string& name) {
  std::size_t least = kFar;
  for (auto at = distances.lower_bound({name, {}, {}});
       at != distances.end() && at->first.owner.starts_with(name); ++at)
    if (at->first.owner == name || at->first.owner[name.size()] == '$')
      least = std::min(least, at->second);
  return least;
}

std::map<std::string, std::size_t> distances_of_members(
    const Distances& distances, const std::map<std::string, std::set<std::string>>& members,
    callers::Api& api) {
  std::map<std::string, std::size_t> all;
  std::set<std::string> with_edit;  // descriptors
  for (const auto& [type, names] : members)
    for (const std::string& name : names) {
      const std::size_t distance =
          distance_of_member(distances, type, name.substr(type.size() + 1), api);
      if (distance != kFar) all[name] = distance;
      if (distance <= kOfCall && distance % 2 == 0) with_edit.insert("L" + type + ";");
    }
  for (const auto& [type, names] : members)
    for (const std::string& name : names)
      if (const std::string result = name.substr(name.rfind(')') + 1);
          with_edit.contains(result) && result != "L" + type + ";" &&
          (!all.contains(name) || all.at(name) != 0))
        all[name] = kOfCall;
  for (const auto& [m, distance] : distances)
    if (distance == 0) all[fmt::format("{}.{}{}", m.owner, m.name, m.descriptor)] = 0;
  return all;
}

}  // namespace heapsum::equiv
