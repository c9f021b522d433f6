// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/checker.hpp>

#include <algorithm>
#include <functional>
#include <ranges>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/callers/checkers.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/programs/read.hpp>
#include <heapsum/projects/project.hpp>

#include "invariant_methods.hpp"

namespace heapsum::programs {

namespace {

using callers::CheckerSign;
using Checkers = Result<std::vector<std::string>, std::string>;

/// An instance method without parameters.
struct CheckerCandidate {
  std::string name;  // "C.m"
  CheckerSign sign;
  bool is_boolean;
  bool can_fail = true;
};
using CheckerCandidates = std::vector<CheckerCandidate>;

const classfile::ClassFile* own_class(const Project& project, const std::string& name) {
  const auto found = project.class_path().find(name);
  return found && !classfile::is_of_the_runtime(name) ? found.value() : nullptr;
}

/// The method or a callee has a `throw`, an `assert`, or a check of `Objects`. A call that is not resolved may have one.
bool may_throw_by_itself(const Project& project, const classfile::ClassFile& c,
                         const classfile::Method& m, std::set<const classfile::Method*>& seen) {
  if (!m.code) return true;
  if (!seen.insert(&m).second) return false;
  return std::ranges::any_of(m.code->instructions, [&](const classfile::Instruction& i) {
    if (i.opcode == classfile::Opcode::athrow) return true;
    if (!classfile::is_call(i.opcode) || i.opcode == classfile::Opcode::invokedynamic) return false;
    const classfile::MethodRef& callee = called(c, i);
    const classfile::ClassFile* owner = own_class(project, std::string(callee.owner.name));
    if (owner == nullptr) return callee.owner.name == "java/util/Objects";
    const auto at = std::ranges::find_if(owner->methods, [&](const classfile::Method& one) {
      return one.name == callee.name && one.descriptor == callee.descriptor;
    });
    return at == owner->methods.end() || may_throw_by_itself(project, *owner, *at, seen);
  });
}

bool may_reject(const Project& project, const classfile::ClassFile& c, const classfile::Method& m) {
  using classfile::Opcode;
  std::set<const classfile::Method*> seen;
  if (may_throw_by_itself(project, c, m, seen)) return true;
  // javac writes `return true` as these two instructions, and jumps to the second only in a test.
  const auto is_other_result = [](const auto& pair) {
    const auto& [first, second] = pair;
    return (second.opcode == Opcode::ireturn && first.opcode != Opcode::iconst_1) ||
           (first.opcode == Opcode::iconst_0 && second.opcode == Opcode::goto_);
  };
  return m.type->returns &&
         std::ranges::any_of(m.code->instructions | std::views::pairwise, is_other_result);
}

CheckerCandidates candidates_in(const Project& project, const classfile::ClassFile& c) {
  CheckerCandidates all;
  for (const classfile::Method& m : c.methods)
    if (m.code && !m.flags.is_static() && !m.flags.is_synthetic() && m.type->parameters.empty()) {
      const CheckerSign sign = callers::checker_sign(c, m);
      all.push_back({fmt::format("{}.{}", classfile::java_name(c.name), m.name), sign,
                     m.descriptor == "()Z",
                     sign == CheckerSign::none || may_reject(project, c, m)});
    }
  return all;
}

bool has_sign(const CheckerCandidate& one) { return one.sign != CheckerSign::none; }

/// The nearest class with a checker counts: the class itself, a superclass, or a class around it. Then all of its file do.
CheckerCandidates candidates_for(const Project& project, const std::string& name) {
  std::vector<std::string> near;
  for (const classfile::ClassFile* c = own_class(project, name);
       c != nullptr && !std::ranges::contains(near, c->name);
       c = own_class(project, std::string(c->super_name.value_or(classfile::kObject))))
    near.emplace_back(c->name);
  for (std::string around = name; around.contains('$');)
    near.push_back(around = around.substr(0, around.rfind('$')));
  for (const std::string& one : near)
    if (const classfile::ClassFile* c = own_class(project, one))
      if (CheckerCandidates all = candidates_in(project, *c); std::ranges::any_of(all, has_sign))
        return all;
  CheckerCandidates all;
  for (const std::string& other : project.all_classes())
    if (const classfile::ClassFile* c = own_class(project, other);
        c != nullptr &&
        (project.is_single() || project.source_of(other) == project.source_of(name)))
      all.append_range(candidates_in(project, *c));
  return all;
}

Checkers chosen_checker(const std::string& file, CheckerCandidates all) {
  const bool is_annotated =
      std::ranges::contains(all, CheckerSign::annotation, &CheckerCandidate::sign);
  std::erase_if(all, [&](const CheckerCandidate& one) {
    return is_annotated ? one.sign != CheckerSign::annotation : !has_sign(one);
  });
  const std::vector names(std::from_range, all | std::views::transform(&CheckerCandidate::name));
  if (all.size() > 1)
    return Failure{fmt::format(
        "{}: error: --keeps: several methods may be the checker: {}\n  hint: --assume-method "
        "names one, and may be repeated\n",
        file, fmt::join(names, ", "))};
  if (!all.empty() && !all[0].can_fail)
    return Failure{fmt::format(
        "{}: error: --keeps: the checker {} cannot fail\n  hint: it must return false, assert or "
        "throw on an object that is not valid\n",
        file, names[0])};
  return names;
}

Checkers no_checker(const std::string& file, const CheckerCandidates& all) {
  constexpr std::ptrdiff_t kFew = 8;
  auto names = all | std::views::filter(&CheckerCandidate::is_boolean) |
               std::views::transform(&CheckerCandidate::name) | std::views::take(kFew) |
               std::ranges::to<std::vector>();
  return Failure{fmt::format(
      "{}: error: --keeps: no method has @CheckRep or a usual name, such as repOK, checkRep, "
      "isValid or valid\n  hint: {}\n",
      file,
      names.empty() ? "write a method without parameters that returns whether the object is valid"
                    : fmt::format("--assume-method names the checker, such as {}",
                                  fmt::join(names, " or ")))};
}

Checkers java_checkers(const Wanted& wanted, const std::string& of_class, double timeout_seconds) {
  const auto project = Project::open(wanted, of_class, timeout_seconds);
  if (!project) return Failure{project.error()};
  std::set<std::string> found;
  CheckerCandidates seen;
  for (const std::string& file : project.value()->files()) {
    const CheckerCandidates all = candidates_for(*project.value(), file);
    const Checkers one = chosen_checker(wanted.program, all);
    if (!one) return one;
    found.insert_range(one.value());
    seen.append_range(all);
  }
  if (found.empty()) return no_checker(wanted.program, seen);
  return std::vector(std::from_range, found);
}

Checkers javalite_checker(Wanted wanted, const std::string& of_class) {
  wanted.keeps.reset();
  wanted.assumes_tree = false;
  const auto source = read_source(wanted);
  if (!source) return Failure{source.error()};
  const auto target = javalite_target(wanted, source.value(), wanted.entry, syntax::Unfit::nothing);
  if (!target) return Failure{target.error()};
  const syntax::Program& program = target.value().program;
  const std::string& own = of_class.empty() ? program[program.entry_owner].name : of_class;
  CheckerCandidates all, of_own;
  for (const syntax::Method& m : program.methods)
    if (m.kind == syntax::Method::Kind::instance && m.parameters.empty() &&
        m.result.name == "bool") {
      const auto* constant = std::get_if<syntax::Boolean>(&program[m.body].node);
      all.push_back({fmt::format("{}.{}", program[m.owner].name, m.name),
                     callers::checker_sign(m.name), true, constant == nullptr || !constant->value});
      if (program[m.owner].name == own && has_sign(all.back())) of_own.push_back(all.back());
    }
  const Checkers found = chosen_checker(wanted.program, of_own.empty() ? all : of_own);
  return found && found.value().empty() ? no_checker(wanted.program, all) : found;
}

using MethodOfProject = std::pair<const classfile::ClassFile*, const classfile::Method*>;

std::vector<MethodOfProject> kept_checkers(const Project& project, const Wanted& wanted) {
  std::vector<MethodOfProject> all;
  for (const std::string& name : project.all_classes())
    if (const classfile::ClassFile* c = own_class(project, name))
      for (const classfile::Method& m : c->methods)
        if (m.code && m.type->parameters.empty() && is_kept_invariant(name, m.name, wanted))
          all.emplace_back(c, &m);
  return all;
}

}  // namespace

Checkers found_checkers(const Wanted& wanted, const std::string& of_class, double timeout_seconds) {
  if (is_java(wanted.program) || is_project(wanted))
    return java_checkers(wanted, of_class, timeout_seconds);
  if (wanted.program == "-")
    return Failure{std::string(
        "heapsum: error: --keeps: a program on standard input needs --assume-method\n")};
  return javalite_checker(wanted, of_class);
}

std::string idle_checker(const Project& project) {
  for (const auto& [c, m] : kept_checkers(project, project.wanted()))
    if (!m->type->returns && !may_reject(project, *c, *m))
      return chosen_checker(project.wanted().program,
                            {{fmt::format("{}.{}", classfile::java_name(c->name), m->name),
                              CheckerSign::own_name, false, false}})
          .error();
  return {};
}

std::string checker_without_entry(const Project& project, const std::string& invariant) {
  Wanted one = project.wanted();
  one.assumed = {invariant};
  one.keeps.emplace();
  for (const auto& [c, m] : kept_checkers(project, one))
    for (const classfile::InnerClass& nested : c->inner_classes)
      if (nested.inner == c->name && nested.flags.is_private())
        return fmt::format(
            "{}: error: {} belongs to the private class {}, whose methods no caller can "
            "start\n  hint: remove `private` from the class, or name one of its methods with "
            "--entry\n",
            one.program, m->name, classfile::java_name(c->name));
  return {};
}

}  // namespace heapsum::programs
