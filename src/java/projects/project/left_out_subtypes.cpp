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

/// All classes of the input give one answer to some cast or `instanceof` of that type, or the code asks for its class.
bool has_one_sided_test(const syntax::Program& program, const syntax::Class& of) {
  const auto has_type = [&](syntax::ExprId e) {
    return program[e].type.kind == syntax::Type::Kind::object &&
           &program[program[e].type.of] == &of;
  };
  const auto is_one_sided = [&](const auto* test) {
    const auto passes = [&](syntax::ClassId c) { return is_subclass(program, c, test->of); };
    return test != nullptr && has_type(test->object) && !std::ranges::contains(of.is_a, test->of) &&
           (std::ranges::all_of(of.concrete, passes) || std::ranges::none_of(of.concrete, passes));
  };
  const auto asks_for_class = [&](const syntax::Invoke* call) {
    return call != nullptr && lower::may_be_lowered_as("getClass", program[call->target].name) &&
           (call->of_class ? std::ranges::any_of(call->arguments, has_type)
                           : has_type(call->object));
  };
  return std::ranges::any_of(program.exprs, [&](const syntax::Expr& e) {
    return is_one_sided(std::get_if<syntax::Cast>(&e.node)) ||
           is_one_sided(std::get_if<syntax::InstanceOf>(&e.node)) ||
           asks_for_class(std::get_if<syntax::Invoke>(&e.node));
  });
}

}  // namespace

LeftOutSubtypes::LeftOutSubtypes(classfile::ClassPath& classes,
                                 const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    const auto found = classes.find(name);
    if (!found || found.value() == nullptr) continue;
    for (const classfile::ClassFile* c = found.value();
         c != nullptr && c->super_name && !superclasses_.contains(c);) {
      const auto above = classes.find(std::string(*c->super_name));
      c = superclasses_[c] = above ? above.value() : nullptr;
    }
    std::vector<std::string_view> supertypes = found.value()->interfaces;
    supertypes.push_back(found.value()->super_name.value_or(""));
    for (const std::string_view super : supertypes)
      if (!classfile::is_of_the_runtime(super)) by_supertype_.emplace(super, found.value());
  }
}

/// A subtype may inherit the method from a class that is unrelated to the input.
bool LeftOutSubtypes::has_other_method(const Target& target, const syntax::Class& input,
                                       const classfile::ClassFile& subtype) const {
  const auto& names = java_of(target)->classes;
  const auto is_above_input = [&](std::string_view other) {
    return std::ranges::any_of(input.is_a, [&](syntax::ClassId above) {
      const auto known = names.find(target.program[above].name);
      return known != names.end() && known->second == other;
    });
  };
  for (const classfile::ClassFile* c = &subtype;
       c != nullptr && c->super_name && !is_above_input(c->name); c = superclasses_.at(c))
    if (overrides_method_of(target.program, input, *c)) return true;
  return false;
}

std::vector<std::string> LeftOutSubtypes::doubts(const Target& target,
                                                 const std::vector<std::string>& offered) const {
  const lower::JavaNames& names = *java_of(target);
  const std::set<std::string_view> lowered(std::from_range, names.classes | std::views::values);
  std::vector<std::string> all;
  for (const syntax::Class* input : input_types(target.program, names)) {
    const auto name = names.classes.find(input->name);
    if (name == names.classes.end()) continue;
    const bool is_tested = has_one_sided_test(target.program, *input);
    std::set<std::string_view> seen = lowered;
    std::set<std::string> overriding;
    for (std::vector<std::string_view> pending{name->second}; !pending.empty();) {
      const auto [begin, end] = by_supertype_.equal_range(pending.back());
      pending.pop_back();
      for (const auto* subtype : std::ranges::subrange(begin, end) | std::views::values) {
        if (!seen.insert(subtype->name).second) continue;
        pending.push_back(subtype->name);
        if (!std::ranges::contains(offered, subtype->name) &&
            (is_tested || has_other_method(target, *input, *subtype)))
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
