// SPDX-License-Identifier: Apache-2.0
#include "left_out_subtypes.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/targets.hpp>

#include "input_types.hpp"

namespace heapsum::programs {

namespace {

/// The program has only the methods that its code may call.
bool overrides_method_of(const syntax::Program& program, const syntax::Class& of,
                         const classfile::ClassFile& subtype) {
  const auto is_in_program = [&](const classfile::Method& m) {
    return std::ranges::any_of(program.methods, [&](const syntax::Method& lowered) {
      return lower::may_be_lowered_as(m.name, lowered.name) &&
             std::ranges::contains(of.is_a, lowered.owner);
    });
  };
  return std::ranges::any_of(subtype.methods, [&](const classfile::Method& m) {
    return m.code && !m.flags.is_static() && !m.flags.is_private() && m.name != "<init>" &&
           is_in_program(m);
  });
}

}  // namespace

LeftOutSubtypes::LeftOutSubtypes(classfile::ClassPath& classes,
                                 const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    const auto found = classes.find(name);
    if (!found || found.value() == nullptr) continue;
    std::vector<std::string_view> supertypes = found.value()->interfaces;
    supertypes.push_back(found.value()->super_name.value_or(""));
    for (const std::string_view super : supertypes)
      if (!classfile::is_of_the_runtime(super)) by_supertype_.emplace(super, found.value());
  }
}

std::vector<std::string> LeftOutSubtypes::doubts(const Target& target,
                                                 const std::vector<std::string>& offered) const {
  const lower::JavaNames& names = *java_of(target);
  std::set<std::string_view> seen(std::from_range, names.classes | std::views::values);
  std::vector<std::string> all;
  for (const syntax::Class* input : input_types(target.program, names)) {
    const auto name = names.classes.find(input->name);
    if (name == names.classes.end()) continue;
    std::set<std::string> overriding;
    for (std::vector<std::string_view> pending{name->second}; !pending.empty();) {
      const auto [begin, end] = by_supertype_.equal_range(pending.back());
      pending.pop_back();
      for (const auto* subtype : std::ranges::subrange(begin, end) | std::views::values) {
        if (!seen.insert(subtype->name).second) continue;
        pending.push_back(subtype->name);
        if (!std::ranges::contains(offered, subtype->name) &&
            overrides_method_of(target.program, *input, *subtype))
          overriding.insert(classfile::java_name(subtype->name));
      }
    }
    if (overriding.empty()) continue;
    const std::string more =
        overriding.size() == 1 ? "" : fmt::format(" and {} more", overriding.size() - 1);
    all.push_back(fmt::format(
        "the project is too large for inputs of all its classes, so no {} was of the subtype {}{}",
        classfile::java_name(name->second), *overriding.begin(), more));
  }
  return all;
}

}  // namespace heapsum::programs
