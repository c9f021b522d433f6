// SPDX-License-Identifier: Apache-2.0
// Resolves the classes, methods and fields that options name, before the search.
#include <algorithm>
#include <functional>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include <heapsum/apps/check/check.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/projects/checker.hpp>

namespace heapsum::check {

namespace {

/// `given` is the end of the dotted name, from some dot on.
bool is_name_of(std::string given, std::string whole) {
  for (std::string* name : {&given, &whole})
    std::ranges::replace_if(
        *name, [](char c) { return c == '/' || c == '$'; }, '.');
  return ("." + whole).ends_with("." + given);
}

using MemberTest = std::function<bool(std::string_view owner, std::string_view member)>;

/// Tests the fields and methods of a class, and the methods that it calls.
bool mentions(const classfile::ClassFile& file, const MemberTest& is_it) {
  const auto is_member = [&](const auto& member) { return is_it(file.name, member.name); };
  const auto is_callee = [&](const classfile::Instruction& i) {
    return classfile::is_call(i.opcode) && is_it(called(file, i).owner.name, called(file, i).name);
  };
  return std::ranges::any_of(file.fields, is_member) ||
         std::ranges::any_of(file.methods, [&](const classfile::Method& m) {
           return is_member(m) || (m.code && std::ranges::any_of(m.code->instructions, is_callee));
         });
}

/// A project is too large to lower for this, so only its class files are read. A library may still have the name.
std::string warnings_about(const programs::Project& project, const programs::Wanted& wanted,
                           const task::Limits& limits) {
  std::string all;
  const auto look_for = [&](const char* option, const std::string& name, const MemberTest& is_it) {
    for (const std::string& of : project.all_classes())
      if (const auto file = project.class_path().find(of);
          file && file.value() != nullptr && mentions(*file.value(), is_it))
        return;
    all += fmt::format("heapsum: warning: {}: no class of {} declares or uses {}\n", option,
                       wanted.program, name);
  };
  const auto member_named = [](const std::string& name) {
    return [name](std::string_view owner, std::string_view member) {
      return is_name_of(name, fmt::format("{}.{}", owner, member));
    };
  };
  for (const std::string& pattern : java_options(wanted).unknown)
    look_for("--unknown", pattern,
             [&](auto owner, auto m) { return lower::names_method(pattern, owner, m); });
  for (const std::string& method : wanted.assumed)
    look_for("--assume-method", method, member_named(method));
  for (const programs::RegionOf& region : wanted.regions) {
    const auto is_field = member_named(region.of),
               is_method = member_named(region.of.substr(0, region.of.rfind('.')));
    look_for("--region", region.of,
             [&](auto owner, auto m) { return is_field(owner, m) || is_method(owner, m); });
  }
  for (const auto& bound : limits.scope)
    if (bound.first != "*")
      look_for("--scope", bound.first,
               [&](auto owner, auto) { return is_name_of(bound.first, std::string(owner)); });
  return all;
}

/// Returns the complaint about a class of --scope that none of the targets has.
std::string unknown_scope(const programs::Targets& targets, const task::Settings& given) {
  for (const auto& bound : given.limits.scope) {
    task::Settings one = given;
    one.limits.scope = {bound};
    const auto has_it = [&](const programs::Target& t) {
      return static_cast<bool>(task::bounds_of(one, t.program));
    };
    if (!targets.methods.empty() && std::ranges::none_of(targets.methods, has_it))
      return task::bounds_of(one, targets.methods.front().program).error();
  }
  return {};
}

/// With --inputs built, an invariant is tested on the objects that have it. An iterator or a node need not.
bool has_class_with_invariants(const programs::TargetList& targets, const Settings& settings) {
  const Budget budget = settings.how.budget.until(
      task::deadline_of(settings.how.budget.timeout_seconds, task::Clock::now()));
  for (std::size_t at = 0; at < targets.methods.size() && !budget.is_over(); ++at)
    if (targets.target(at, {.budget = budget, .extent = {}})) return true;
  return false;
}

/// Some target assumes each invariant. It makes only as many as that takes, since a class may have hundreds.
bool uses_invariants(programs::TargetList& targets, const programs::Wanted& wanted,
                     const Settings& settings) {
  const task::Clock::time_point begin = task::Clock::now() - targets.took;
  const Budget budget =
      wanted.budget.until(task::deadline_of(settings.how.budget.timeout_seconds, begin));
  std::set unused(std::from_range, wanted.assumed);
  for (std::size_t at = 0; at < targets.methods.size() && !unused.empty(); ++at) {
    const auto target = targets.target(at, {.budget = budget, .extent = {}});
    if (!target) return false;
    for (const std::string& invariant : target.value()->assumed) unused.erase(invariant);
  }
  if (targets.java) targets.took = task::Clock::now() - begin;
  return unused.empty();
}

}  // namespace

Complaints complaints(programs::TargetList& targets, const programs::Wanted& wanted,
                      const Settings& settings) {
  if (settings.calls && !targets.java)
    return {.of_settings =
                "heapsum: error: --calls: it is for Java, because Javalite has no constructors\n"};
  if (settings.has_built_inputs && !targets.java)
    return {.of_settings =
                "heapsum: error: --inputs built: it is for Java, because Javalite has no "
                "constructors\n"};
  const task::Limits& limits = settings.how.limits;
  if (std::string why = targets.project ? programs::idle_checker(*targets.project) : "";
      !why.empty())
    return {.of_program = std::move(why)};
  if (targets.is_project()) return {.warnings = warnings_about(*targets.project, wanted, limits)};
  if (java_options(wanted).unknown.empty() && wanted.regions.empty() &&
      limits.scope.size() == limits.scope.count("*") && uses_invariants(targets, wanted, settings))
    return {};
  const auto all = programs::all_targets(targets, wanted, settings.how.budget.timeout_seconds);
  if (!all && settings.has_built_inputs && has_class_with_invariants(targets, settings)) return {};
  if (!all) return {.of_program = all.error()};
  targets.took = all.value().took;
  return {.of_settings = unknown_scope(all.value(), settings.how)};
}

}  // namespace heapsum::check
