// SPDX-License-Identifier: Apache-2.0
#include "left_out_subtypes.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include <fmt/format.h>

#include <heapsum/analysis/code.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/reach.hpp>

#include "input_types.hpp"

namespace heapsum::programs {

namespace {

/// What the program asks about the class of an object that may be an input of one type.
struct TypeTests {
  bool asks_for_class = false;
  std::map<syntax::ClassId, std::string> types{};  // of casts, `instanceof`s and handlers

  /// A class of the input stands for the subtype if both give the same answer to each test.
  bool tell_apart(const syntax::Program& program, const syntax::Class& input,
                  const std::string& subtype, classfile::Hierarchy& hierarchy) const {
    const auto answers_alike = [&](syntax::ClassId c) {
      return std::ranges::all_of(types, [&](const auto& type) {
        return hierarchy.is_below(subtype, type.second) == is_subclass(program, c, type.first);
      });
    };
    return asks_for_class ||
           (!types.empty() && std::ranges::none_of(input.concrete, answers_alike));
  }
};

}  // namespace

/// What the code of a target does with objects. It is read once for all classes of the input.
class LeftOutSubtypes::Uses {
 public:
  explicit Uses(const Target& target) : program_(target.program), names_(*java_of(target)) {
    for (const syntax::Method& m : program_.methods) {
      methods_.emplace(m.owner, m.name);
      if (m.kind == syntax::Method::Kind::abstract) continue;
      const bool is_in_jdk = is_of_jdk(m);
      for (const syntax::ExprId e : syntax::subexpressions(program_, m.body))
        see(program_[e].node, is_in_jdk);
    }
  }

  /// The JDK's code tests many objects, so only its tests of that very type count.
  [[nodiscard]] TypeTests tests_of(const syntax::Class& input) const {
    const auto may_be_input = [&](const Operand& o) {
      return o.is_in_jdk ? &program_[o.type] == &input : std::ranges::contains(input.is_a, o.type);
    };
    TypeTests found{std::ranges::any_of(asked_for_class_, may_be_input)};
    const auto add = [&](syntax::ClassId type) {
      if (const auto name = names_.classes.find(program_[type].name);
          name != names_.classes.end() && !std::ranges::contains(input.is_a, type))
        found.types.emplace(type, name->second);
    };
    for (const auto& [operand, type] : tested_)
      if (may_be_input(operand)) add(type);
    std::ranges::for_each(caught_, add);
    return found;
  }

  /// The program has only the methods that its code may call.
  [[nodiscard]] bool calls_method_of(const syntax::Class& of, std::string_view name) const {
    return std::ranges::any_of(of.is_a, [&](syntax::ClassId owner) {
      const auto [first, last] = methods_.equal_range(owner);
      return std::ranges::any_of(first, last, [&](const auto& lowered) {
        return lower::may_be_lowered_as(name, lowered.second);
      });
    });
  }

  [[nodiscard]] bool calls_override(const syntax::Class& of,
                                    const classfile::ClassFile& subtype) const {
    return std::ranges::any_of(subtype.methods, [&](const classfile::Method& m) {
      return m.code && !m.flags.is_static() && !m.flags.is_private() && m.name != "<init>" &&
             calls_method_of(of, m.name);
    });
  }

 private:
  struct Operand {
    syntax::ClassId type;
    bool is_in_jdk;
    auto operator<=>(const Operand&) const = default;
  };

  [[nodiscard]] bool is_of_jdk(const syntax::Method& m) const {
    const auto owner = names_.classes.find(program_[m.owner].name);
    return owner == names_.classes.end() || classfile::is_of_the_runtime(owner->second);
  }

  [[nodiscard]] bool asks_for_class(const syntax::Method& called) const {
    const auto is_called = [&](std::string_view name) {
      return lower::may_be_lowered_as(name, called.name);
    };
    return (is_called("getClass") || is_called("isInstance") || is_called("cast")) &&
           is_of_jdk(called);
  }

  void see(const syntax::Node& node, bool is_in_jdk) {
    const auto add_test = [&](syntax::ExprId e, syntax::ClassId of) {
      if (const syntax::Type type = program_[e].type; type.kind == syntax::Type::Kind::object)
        tested_.emplace(Operand{type.of, is_in_jdk}, of);
    };
    const auto add_question = [&](syntax::ExprId e) {
      if (const syntax::Type type = program_[e].type; type.kind == syntax::Type::Kind::object)
        asked_for_class_.insert({type.of, is_in_jdk});
    };
    if (const auto* cast = std::get_if<syntax::Cast>(&node)) add_test(cast->object, cast->of);
    if (const auto* is = std::get_if<syntax::InstanceOf>(&node)) add_test(is->object, is->of);
    if (const auto* guarded = std::get_if<syntax::Try>(&node); guarded && !is_in_jdk)
      for (const syntax::Catch& handler : guarded->handlers) caught_.insert(handler.of);
    if (const auto* call = std::get_if<syntax::Invoke>(&node);
        call && asks_for_class(program_[call->target])) {
      std::ranges::for_each(call->arguments, add_question);
      if (!call->of_class) add_question(call->object);
    }
  }

  const syntax::Program& program_;
  const lower::JavaNames& names_;
  std::multimap<syntax::ClassId, std::string_view> methods_;  // by their owner
  std::set<std::pair<Operand, syntax::ClassId>> tested_;
  std::set<Operand> asked_for_class_;
  std::set<syntax::ClassId> caught_;
};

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
    add_lambdas_of(*found.value());
  }
}

void LeftOutSubtypes::add_lambdas_of(const classfile::ClassFile& c) {
  for (const classfile::Method& m : c.methods) {
    if (!m.code) continue;
    for (const classfile::Instruction& i : m.code->instructions) {
      if (i.opcode != classfile::Opcode::invokedynamic) continue;
      const auto& site = classfile::constant_of<classfile::InvokeDynamic>(c, i);
      if (site.type->returns && site.type->returns->is_reference() &&
          !classfile::is_of_the_runtime(site.type->returns->class_name))
        lambdas_.emplace(site.type->returns->class_name, Lambda{c.name, site.name});
    }
  }
}

/// A subtype may inherit the method from a class that is unrelated to the input.
bool LeftOutSubtypes::has_other_method(const Target& target, const Uses& uses,
                                       const syntax::Class& input,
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
    if (uses.calls_override(input, *c)) return true;
  return false;
}

std::set<std::string> LeftOutSubtypes::differing_from(
    const Target& target, const Uses& uses, const syntax::Class& input, const std::string& name,
    const std::set<std::string_view>& known) const {
  classfile::Hierarchy hierarchy(classes_, analysis::no_built_in);
  const TypeTests tests = uses.tests_of(input);
  std::vector<std::string_view> pending{name};
  // Of all classes below a type of the JDK, only those below a tested type of the project count.
  for (const std::string& type : tests.types | std::views::values)
    if (classfile::is_of_the_runtime(name) && hierarchy.is_below(type, name))
      pending.push_back(type);
  std::set<std::string> all;
  for (std::set<std::string_view> seen; !pending.empty();) {
    const auto [begin, end] = by_supertype_.equal_range(pending.back());
    const auto [first, last] = lambdas_.equal_range(pending.back());
    pending.pop_back();
    for (const Lambda& lambda : std::ranges::subrange(first, last) | std::views::values)
      if (!known.contains(lambda.in) && uses.calls_method_of(input, lambda.method))
        all.insert("of a lambda in " + classfile::java_name(lambda.in));
    for (const auto* subtype : std::ranges::subrange(begin, end) | std::views::values) {
      if (!seen.insert(subtype->name).second) continue;
      pending.push_back(subtype->name);
      if (!known.contains(subtype->name) &&
          (tests.tell_apart(target.program, input, std::string(subtype->name), hierarchy) ||
           has_other_method(target, uses, input, *subtype)))
        all.insert(classfile::java_name(subtype->name));
    }
  }
  return all;
}

std::vector<std::string> LeftOutSubtypes::doubts(const Target& target,
                                                 const std::vector<std::string>& offered) const {
  const lower::JavaNames& names = *java_of(target);
  std::set<std::string_view> known(std::from_range, names.classes | std::views::values);
  known.insert_range(offered);
  const Uses uses(target);
  std::vector<std::string> all;
  for (const syntax::Class* input : input_types(target.program, names)) {
    const auto name = names.classes.find(input->name);
    if (name == names.classes.end() ||
        !(classfile::is_of_the_runtime(name->second) || by_supertype_.contains(name->second) ||
          lambdas_.contains(name->second)))
      continue;
    const std::set<std::string> overriding =
        differing_from(target, uses, *input, name->second, known);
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
