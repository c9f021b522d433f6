// SPDX-License-Identifier: Apache-2.0
// The patterns for --exclude: which methods the user has left out, and how a hint names one.
#include <algorithm>

#include <fmt/ranges.h>

#include <heapsum/drivers/sequence_driver.hpp>

#include "surface.hpp"

namespace heapsum::closure {

std::string parameter_list(const classfile::Method& m) {
  std::vector<std::string> types;
  for (const classfile::FieldType& type : m.type->parameters) {
    const std::string name = java_name(type);
    types.push_back(name.substr(name.find_last_of(".$") + 1));
  }
  return without_twins(fmt::format("({})", fmt::join(types, ", ")));
}

bool Surface::excludes(const std::string& of, std::string_view method,
                       std::string_view descriptor) const {
  return request_.is_excluded &&
         request_.is_excluded(without_twins(of),
                              without_twins(fmt::format("{}{}", method, descriptor)));
}

/// The bare name of a method also matches those of the other held classes.
void Surface::add_patterns() {
  std::map<std::string, std::set<std::string>> overloads;  // by pattern
  for (Member& m : members_) {
    const std::string &name = m.callable.name.name, shown = m.shown();
    m.pattern = name == "<init>"
                    ? without_twins(drivers::short_name(m.callable.name.owner)) + ".<init>"
                    : shown.substr(0, shown.find('('));
    if (m.method == nullptr) continue;
    for (const std::string& pattern : {m.pattern, name})
      overloads[pattern].insert(parameter_list(*m.method));
  }
  for (Member& m : members_) {
    if (is_owner(m.receiver) && !m.is_plain) m.pattern = m.callable.name.name;
    if (m.method != nullptr && overloads[m.pattern].size() > 1)
      m.pattern += parameter_list(*m.method);
  }
}

std::string Surface::pattern_of(const std::string& of, const classfile::Method& m) const {
  const auto member = std::ranges::find(members_, &m, &Member::method);
  const std::string own = without_twins(fmt::format("{}.{}", drivers::short_name(of), m.name));
  // A pattern with the name of a subclass would not match the code of this class.
  if (member != members_.end() && member->invariant.empty() &&
      (member->pattern.starts_with(m.name) || member->pattern.starts_with(own)))
    return member->pattern;
  const auto is_overload = [&](const classfile::Method& other) {
    return &other != &m && other.name == m.name && !other.flags.is_synthetic();
  };
  return std::ranges::any_of(api_.find(of)->methods, is_overload) ? own + parameter_list(m) : own;
}

}  // namespace heapsum::closure
