// SPDX-License-Identifier: Apache-2.0
// What calls of unknown methods answer in a test: the classes that come with heapsum are told before.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/projects/library.hpp>

#include "java_input.hpp"

namespace heapsum::testgen {

/// The objects among the answers. A clock of the runtime that the path does not ask needs none.
void JavaInput::meet_given() {
  for (const auto& [of, all] : scenario_.given) {
    const std::string method = fmt::format("{}.{}", classfile::java_name(of.owner), of.name);
    if (!programs::is_of_library(of.owner) &&
        !(all.empty() && classfile::is_of_the_runtime(of.owner)))
      wrong_ = fmt::format("a test cannot control what {} returns", method);
    for (const java::Value& v : all) meet(v, "");
  }
}

void JavaInput::give() {
  const auto is_told = [](const auto& of) { return programs::is_of_library(of.owner); };
  if (std::ranges::any_of(scene_.names.unknown, is_told))
    lines_.emplace_back("heapsum.Any.clear();");
  for (const auto& [of, all] : scenario_.given) {
    const auto type = classfile::parse_method_descriptor(of.descriptor)->returns;
    std::vector<std::string> given;
    for (const java::Value& v : all)
      given.push_back(type->is_reference() ? expression(v, *type)
                                           : fmt::format("({}) {}", classfile::java_name(*type),
                                                         expression(v, *type)));
    if (!given.empty())
      lines_.push_back(fmt::format("heapsum.Any.give(\"{}.{}\", new Object[] {{{}}});",
                                   classfile::java_name(of.owner), of.name,
                                   fmt::join(given, ", ")));
  }
}

}  // namespace heapsum::testgen
