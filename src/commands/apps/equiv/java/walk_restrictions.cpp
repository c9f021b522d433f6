// SPDX-License-Identifier: Apache-2.0
#include "walk_restrictions.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/calls/shared_state.hpp>

namespace heapsum::equiv {

namespace {

std::string name_for_walks(const classfile::MethodPlace& m) {
  return fmt::format("{}.{}{}", m.owner->name, m.method->name, m.method->descriptor);
}

/// Adds the methods of the program and of its libraries that a pattern names.
void add_unknown_methods(callers::Api& api, const std::vector<std::string>& patterns,
                         std::set<std::string>& to) {
  const auto add = [&](const classfile::MethodPlace& m) {
    const auto names = [&](const std::string& pattern) {
      return lower::names_method(pattern, m.owner->name, m.method->name);
    };
    if (!m.method->name.starts_with('<') && !m.method->flags.is_abstract() &&
        !classfile::is_of_the_runtime(m.owner->name) && std::ranges::any_of(patterns, names))
      to.insert(name_for_walks(m));
  };
  for (const classfile::MethodPlace& m : api.calls().methods()) {
    add(m);
    for (const analysis::Point& at : analysis::points_of(m))
      if (const auto callee = is_call(at.op()) ? api.hierarchy().method(at.called()) : std::nullopt)
        add(*callee);
  }
}

/// Adds the static fields by which the subjects may leave something behind for a later call.
void add_static_state(callers::Api& api, const Versions& versions, std::set<std::string>& to) {
  std::vector<analysis::Point> points;
  for (const Subject& s : versions.subjects)
    if (const auto m =
            s.method ? api.hierarchy().method(s.method->owner, s.method->name, s.method->descriptor)
                     : std::nullopt)
      std::ranges::copy(analysis::points_of(*m), std::back_inserter(points));
  const analysis::Effects found = effects(api.calls(), points).found;
  for (const auto* accesses : {&found.reads, &found.writes})
    for (const auto& [at, f] : *accesses)
      if (f.field->flags.is_static() && api.calls().is_own(f.owner->name) &&
          calls::is_shared_state(*f.owner->file, *f.field))
        to.insert(fmt::format("{}.{}", f.owner->name, f.field->name));
}

}  // namespace

jvm::WalkRestrictions walk_restrictions(const Versions& versions, const programs::Wanted& wanted,
                                        const Settings& settings, BothApis apis) {
  jvm::WalkRestrictions all{.compares_only_results = settings.compared == Compared::result};
  for (callers::Api* api : {&apis.before, &apis.after}) {
    if (!java_options(wanted).unknown.empty())
      add_unknown_methods(*api, java_options(wanted).unknown, all.unknown);
    if (all.compares_only_results || !settings.ignored.empty())
      add_static_state(*api, versions, all.statics);
  }
  if (settings.ignored.empty() && wanted.assumed.empty()) return all;
  for (const classfile::Klass* k : apis.before.calls().classes()) {
    for (const classfile::Field& f : k->file->fields)
      if (is_among(settings.ignored, {k->name, std::string(f.name)}))
        all.ignored.insert(fmt::format("{}.{}", k->name, f.name));
    for (const classfile::Method& m : k->file->methods)
      if (std::ranges::any_of(wanted.assumed, [&](const std::string& given) {
            return names_field(given.substr(0, given.find('(')), {k->name, std::string(m.name)});
          }))
        all.assumed.insert(name_for_walks({k, &m}));
  }
  return all;
}

}  // namespace heapsum::equiv
