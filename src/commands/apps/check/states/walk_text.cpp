// SPDX-License-Identifier: Apache-2.0
#include "walk_text.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::check {

namespace {

bool is_invariant_of(callers::Api& api, const classfile::MethodPlace& place,
                     const std::string& type) {
  const classfile::Method& m = *place.method;
  const auto& parameters = m.type->parameters;
  if (!m.descriptor.ends_with(")Z") && !m.descriptor.ends_with(")V")) return false;
  if (!m.flags.is_static())
    return parameters.empty() && api.hierarchy().is_below(type, place.owner->name);
  return parameters.size() == 1 && !parameters[0].is_array() && !parameters[0].class_name.empty() &&
         api.hierarchy().is_below(type, std::string(parameters[0].class_name));
}

}  // namespace

std::vector<classfile::MethodPlace> invariants_of_type(callers::Api& api,
                                                       const std::vector<std::string>& names,
                                                       const std::string& type) {
  std::vector<classfile::MethodPlace> all;
  if (classfile::is_of_the_runtime(type)) return all;
  for (std::string name : names) {
    name = name.substr(0, name.find('('));
    const std::size_t dot = name.rfind('.');
    std::string given = name.substr(0, dot == std::string::npos ? 0 : dot);
    std::ranges::replace(given, '.', '/');
    std::vector<const classfile::Klass*> owners = api.hierarchy().above_of(type);
    std::erase_if(owners, [&](const classfile::Klass* k) {
      std::string whole = "/" + k->name, end = "/" + given;
      std::ranges::replace(whole, '$', '/');
      std::ranges::replace(end, '$', '/');
      return !given.empty() && !whole.ends_with(end);
    });
    if (!given.empty() && owners.empty()) owners.push_back(&api.hierarchy().find(given));
    for (const classfile::Klass* k : owners)
      for (const classfile::Method& m :
           k->file != nullptr ? std::span(k->file->methods) : std::span<const classfile::Method>())
        if (m.name == name.substr(dot + 1) && is_invariant_of(api, {k, &m}, type))
          all.push_back({k, &m});
  }
  return all;
}

std::string member_name(const classfile::MethodPlace& place) {
  return fmt::format("{}.{}{}", place.owner->name, place.method->name, place.method->descriptor);
}

std::vector<std::string> statements_of_walk(const jvm::Walk& walk) {
  const bool has_cast = walk.failure && walk.failure->stack.empty();
  std::vector<std::string> all;
  for (const jvm::Walk::Call& call : has_cast ? walk.typed_calls : walk.calls)
    all.push_back(call.statement);
  for (const callers::Call& call : walk.as_data)
    if (call.outcome == callers::Call::Outcome::throws && call.statement + 1 < all.size())
      all[call.statement] =
          fmt::format("try {{ {}; }} catch (Throwable ignored) {{}}", all[call.statement]);
  if (!walk.failure && walk.calls.back().member.ends_with('Z')) all.back().insert(0, "assert ");
  return all;
}

}  // namespace heapsum::check
