// SPDX-License-Identifier: Apache-2.0
#include "members.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>

#include <fmt/format.h>

#include <heapsum/analysis/code.hpp>
#include <heapsum/callers/api.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/projects/selection.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "assertion_use.hpp"
#include "states/walk_text.hpp"

namespace heapsum::check {

namespace {

using SharedTarget = std::shared_ptr<const programs::Target>;

ValueSort value_sort_of(const classfile::FieldType& type) {
  using enum classfile::TypeKind;
  if (type.dimensions > 0) return ValueSort::array;
  if (type.kind == reference) return ValueSort::object;
  return type.kind == boolean ? ValueSort::flag
         : type.kind == int_  ? ValueSort::integer
                              : ValueSort::number;
}

ValueSort value_sort_of(const syntax::Program& program, syntax::Type type) {
  using enum syntax::Type::Kind;
  if (type.kind == object)
    return syntax::is_array(program, type.of) ? ValueSort::array : ValueSort::object;
  return type.kind == boolean   ? ValueSort::flag
         : type.kind == integer ? ValueSort::integer
                                : ValueSort::number;
}

bool is_type_of_setting(const classfile::FieldType& type) {
  constexpr auto kClasses = std::to_array<std::string_view>(
      {"java/util/Comparator", "java/lang/Class", "java/lang/String"});
  return type.dimensions == 0 && (type.kind != classfile::TypeKind::reference ||
                                  std::ranges::contains(kClasses, type.class_name));
}

/// Returns those of the class, and those that it inherits from the user's classes. Without another constructor, callers get their
/// objects from the private ones.
std::map<std::string, const classfile::Method*> callable_methods(const programs::Project& project,
                                                                 const std::string& owner) {
  const auto is_constructor = [](const classfile::Method* m) { return m->name == "<init>"; };
  std::map<std::string, const classfile::Method*> all;
  for (std::string name = owner; project.has(name);) {
    const auto file = project.class_path().find(name);
    if (!file || file.value() == nullptr) break;
    for (const programs::JavaSubject::Method& method : project.subject(name)->methods())
      if (const classfile::Method* m = callers::declared_method(*file.value(), method.entry);
          m != nullptr && (name == owner || (m->name != "<init>" && !m->flags.is_static())))
        all.emplace(method.entry, m);
    if (name == owner && std::ranges::none_of(all | std::views::values, is_constructor))
      for (const classfile::Method& m : file.value()->methods)
        if (is_constructor(&m)) all.emplace(fmt::format("{}{}", m.name, m.descriptor), &m);
    name = file.value()->super_name.value_or("");
  }
  return all;
}

bool takes_element(const contents::Role& role) { return role.parameters.contains('E'); }

void mark_assertions(const programs::Project& project, const std::string& owner,
                     std::vector<ClassMember>& members) {
  callers::Api api(project.class_path(), project.classes(), callers::Access::package);
  const auto checkers = invariants_of_type(api, project.wanted().assumed, owner);
  for (ClassMember& member : members) {
    const std::size_t bracket = member.method.find('(');
    if (const auto place = api.hierarchy().method(owner, member.method.substr(0, bracket),
                                                  member.method.substr(bracket)))
      member.depends_on_assertions = depends_on_assertions(api.calls(), *place, checkers);
  }
}

std::vector<ClassMember> members_of_java(const programs::Project& project, const std::string& owner,
                                         const Budget& budget) {
  classfile::Hierarchy hierarchy(project.class_path(), analysis::no_built_in);
  ClassShape shape{owner.substr(owner.find_last_of("/$") + 1)};
  for (std::string& name : interfaces_with_roles())
    if (hierarchy.is_below(owner, "java/util/" + name)) shape.interfaces.insert(std::move(name));
  std::vector<ClassMember> all;
  for (const auto& [method, m] : callable_methods(project, owner)) {
    MethodShape& one = shape.methods.emplace_back(std::string(m->name));
    for (const classfile::FieldType& p : m->type->parameters)
      one.parameters.push_back(value_sort_of(p));
    if (m->type->returns) one.result = value_sort_of(*m->type->returns);
    one.is_static = m->flags.is_static();
    one.is_constructor = m->name == "<init>";
    all.push_back(
        {method, {}, [&project, entry = programs::Entry{owner, method}, budget](MemberCode code) {
           return lowered_member(project, entry, budget, code);
         }});
    all.back().may_take_elements = !std::ranges::all_of(m->type->parameters, is_type_of_setting);
  }
  if (std::ranges::any_of(roles_of(shape) | std::views::join, takes_element))
    mark_assertions(project, owner, all);
  const programs::Selection selection(project.wanted());
  for (auto [member, roles, method] : std::views::zip(all, roles_of(shape), shape.methods)) {
    member.roles = roles;
    member.parameters = method.parameters.size();
    member.is_excluded = selection.excludes(owner, member.method);
  }
  for (ClassMember& member : all)
    member.read_flows = [lower = member.target]() -> std::optional<DataFlows> {
      const SharedTarget target = lower(MemberCode::of_user);
      return target ? std::optional(flows_of(*target, target->program.entry)) : std::nullopt;
    };
  return all;
}

/// Javalite has no void, so a method that ends with a literal after other steps has no result.
bool ends_with_literal(const syntax::Program& program, const syntax::Method& m) {
  const auto* steps = std::get_if<syntax::Begin>(&program[m.body].node);
  if (steps == nullptr || steps->body.size() < 2) return false;
  const syntax::Node& last = program[steps->body.back()].node;
  return std::holds_alternative<syntax::Boolean>(last) ||
         std::holds_alternative<syntax::Null>(last);
}

std::vector<ClassMember> members_of_javalite(const programs::TargetList& list,
                                             const std::vector<std::size_t>& checked) {
  const auto first = list.target(checked.at(0), {});
  if (!first) return {};
  const syntax::Program& program = first.value()->program;
  const syntax::Class& of = program[program.entry_owner];
  const syntax::CallGraph graph(program);
  std::set<syntax::MethodId> of_checker;
  for (const syntax::MethodId m : syntax::invariant_methods(program)) {
    of_checker.insert(m);
    of_checker.merge(graph.reached(program[m].body));
  }
  ClassShape shape{of.name};
  std::vector<ClassMember> all;
  for (const syntax::MethodId id : of.methods) {
    const syntax::Method& m = program[id];
    if (m.role == syntax::Method::Role::wrapper || m.kind == syntax::Method::Kind::abstract)
      continue;
    const auto at = std::ranges::find_if(checked, [&](std::size_t i) {
      return list.methods[i].method == m.name || list.methods[i].method == of.name + "." + m.name;
    });
    if (at == checked.end() && of_checker.contains(id)) continue;
    MethodShape& one = shape.methods.emplace_back(m.name);
    for (const syntax::Parameter& p : m.parameters)
      one.parameters.push_back(value_sort_of(program, p.type.resolved));
    if (!ends_with_literal(program, m)) one.result = value_sort_of(program, m.result.resolved);
    one.is_static = m.kind == syntax::Method::Kind::of_class;
    const std::optional<std::size_t> number =
        at == checked.end() ? std::nullopt : std::optional(*at);
    all.push_back({number ? list.methods[*number].method : m.name,
                   {},
                   [&list, number](MemberCode) -> SharedTarget {
                     if (!number) return nullptr;
                     const auto made = list.target(*number, {});
                     return made ? made.value() : nullptr;
                   },
                   [whole = first.value(), id] { return flows_of(*whole, id); }});
  }
  for (auto [member, roles] : std::views::zip(all, roles_of(shape))) member.roles = roles;
  return all;
}

}  // namespace

/// The first instructions are enough unless the user's own code is deferred.
SharedTarget lowered_member(const programs::Project& project, const programs::Entry& entry,
                            const Budget& budget, MemberCode code) {
  const auto is_users = [&](const std::string& method) {
    return project.has(method.substr(0, method.find('.')));
  };
  // Unlike the method that --entry names, a member need not have an object with an invariant.
  const auto lowered = [&](const lower::Demand& demand) {
    return project.subject(entry.owner)->target(entry.method, syntax::Unfit::nothing, demand);
  };
  auto made = lowered({budget, lower::Extent{}});
  if (made && (code == MemberCode::all ||
               std::ranges::any_of(deferred_in(made.value()) | std::views::values, is_users)))
    made = lowered({budget});
  if (!made || budget.is_expired()) return nullptr;
  return std::make_shared<const programs::Target>(std::move(made).value());
}

bool has_container_roles(const std::vector<ClassMember>& members) {
  return std::ranges::any_of(members, [](const ClassMember& member) {
    return std::ranges::any_of(member.roles, takes_element);
  });
}

std::vector<ClassMember> members_of(const programs::TargetList& list, const std::string& owner,
                                    const std::vector<std::size_t>& checked, const Budget& budget) {
  return list.project ? members_of_java(*list.project, owner, budget)
                      : members_of_javalite(list, checked);
}

}  // namespace heapsum::check
