// SPDX-License-Identifier: Apache-2.0
#include "left_out_subtypes.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include <heapsum/analysis/code.hpp>
#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/reach.hpp>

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

/// What the program asks about the class of an object that may be an input of one type.
struct TypeTests {
  bool asks_for_class = false;
  /// The types of the casts and `instanceof`s to which all classes of the input give one answer, with that answer.
  std::map<std::string_view, bool> one_sided{};
};

TypeTests type_tests_on(const Target& target, const syntax::Class& input) {
  const syntax::Program& program = target.program;
  const auto& names = java_of(target)->classes;
  TypeTests all;
  const auto type_of = [&](syntax::ExprId e) {
    const syntax::Type type = program[e].type;
    return type.kind == syntax::Type::Kind::object && std::ranges::contains(input.is_a, type.of)
               ? &program[type.of]
               : nullptr;
  };
  const auto add = [&](const auto* test) {
    if (test == nullptr || type_of(test->object) == nullptr ||
        std::ranges::contains(input.is_a, test->of) || !names.contains(program[test->of].name))
      return;
    const auto passing = static_cast<std::size_t>(std::ranges::count_if(
        input.concrete, [&](syntax::ClassId c) { return is_subclass(program, c, test->of); }));
    if (passing == 0 || passing == input.concrete.size())
      all.one_sided.emplace(names.at(program[test->of].name), passing > 0);
  };
  // The JDK calls getClass on many objects, but has none of the user's classes to compare it with.
  const auto asks_for_class = [&](const syntax::Method& in, const syntax::Invoke* call) {
    if (call == nullptr) return false;
    const auto is = [&](std::string_view name) {
      return lower::may_be_lowered_as(name, program[call->target].name);
    };
    const auto is_meant = [&](syntax::ExprId e) {
      return in.is_library && is("getClass") ? type_of(e) == &input : type_of(e) != nullptr;
    };
    return (is("getClass") || is("isInstance") || is("cast")) &&
           (std::ranges::any_of(call->arguments, is_meant) ||
            (!call->of_class && is_meant(call->object)));
  };
  for (const syntax::Method& m : program.methods) {
    if (m.kind == syntax::Method::Kind::abstract) continue;
    for (const syntax::ExprId e : syntax::subexpressions(program, m.body)) {
      add(std::get_if<syntax::Cast>(&program[e].node));
      add(std::get_if<syntax::InstanceOf>(&program[e].node));
      all.asks_for_class |= asks_for_class(m, std::get_if<syntax::Invoke>(&program[e].node));
    }
  }
  return all;
}

}  // namespace

LeftOutSubtypes::LeftOutSubtypes(classfile::ClassPath& classes,
                                 const std::vector<std::string>& names)
    : classes_(classes) {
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
  classfile::Hierarchy hierarchy(classes_, analysis::no_built_in);
  std::vector<std::string> all;
  for (const syntax::Class* input : input_types(target.program, names)) {
    const auto name = names.classes.find(input->name);
    if (name == names.classes.end()) continue;
    if (!by_supertype_.contains(name->second)) continue;
    const TypeTests tests = type_tests_on(target, *input);
    const auto is_told_apart = [&](const classfile::ClassFile& subtype) {
      return tests.asks_for_class || std::ranges::any_of(tests.one_sided, [&](const auto& test) {
               return hierarchy.is_below(std::string(subtype.name), std::string(test.first)) !=
                      test.second;
             });
    };
    std::set<std::string_view> seen = lowered;
    std::set<std::string> overriding;
    for (std::vector<std::string_view> pending{name->second}; !pending.empty();) {
      const auto [begin, end] = by_supertype_.equal_range(pending.back());
      pending.pop_back();
      for (const auto* subtype : std::ranges::subrange(begin, end) | std::views::values) {
        if (!seen.insert(subtype->name).second) continue;
        pending.push_back(subtype->name);
        if (!std::ranges::contains(offered, subtype->name) &&
            (is_told_apart(*subtype) || has_other_method(target, *input, *subtype)))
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
