// SPDX-License-Identifier: Apache-2.0
#include "constants.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/semantics/breadth_first.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/desk.hpp>

#include "ownership/ownership.hpp"
#include "structure.hpp"
#include "variant.hpp"

namespace heapsum::check {

namespace {

using semantics::Config;
using semantics::Location;

constexpr task::Work kWorkOfConstants = 2'000'000;

bool is_shared_static(const classfile::Field& f) {
  return f.flags.is_static() && !f.flags.is_private() && f.type.is_reference();
}

/// The initializer of the class calls a private constructor of the checked one, and the class has a static field that callers can read.
bool may_publish_constant(const classfile::ClassFile& c, const classfile::ClassFile& checked) {
  const auto calls_private_constructor = [&](const classfile::Instruction& i) {
    return i.opcode == classfile::Opcode::invokespecial &&
           called(c, i).owner.name == checked.name &&
           std::ranges::any_of(checked.methods, [&](const classfile::Method& m) {
             return m.name == called(c, i).name && m.descriptor == called(c, i).descriptor &&
                    (m.flags.is_private() || m.flags.is_synthetic());
           });
  };
  return std::ranges::any_of(c.fields, is_shared_static) &&
         std::ranges::any_of(c.methods, [&](const classfile::Method& m) {
           return m.name == "<clinit>" && m.code &&
                  std::ranges::any_of(m.code->instructions, calls_private_constructor);
         });
}

const classfile::ClassFile* file_named(classfile::ClassPath& classes, std::string_view name) {
  const auto file = classes.find(std::string(name));
  return file ? file.value() : nullptr;
}

/// Runs the initializers alone, and then one invariant on each object of its class that they leave within the reach of callers.
class Constants {
 public:
  Constants(const task::Task& task, syntax::MethodId invariant, syntax::ClassId of)
      : of_(of), variant_(task.target), task_(prepared(task, invariant)), desk_(task_) {}

  enum class Found : std::uint8_t { valid, invalid, undecided };

  Found behind(syntax::FieldSlot slot) {
    if (!is_initialized_) initialize();
    if (!end_) return Found::undecided;
    const semantics::Heap& heap = end_->heap;
    semantics::BreadthFirst<Location> objects;
    const auto reach = [&](const semantics::Value& value) {
      if (const Location l = object_in(value); l.is_object()) objects.reach(l);
    };
    reach(heap[Location::input(task_.program().has_this() ? 1 : 0)].fields[slot.index()]);
    Found found = Found::valid;
    objects.walk([&](Location l, std::size_t) {
      if (found != Found::valid) return;
      // What a constant holds is its own part.
      if (is_subclass(task_.program(), heap[l].of, of_))
        found = asserted_of(l);
      else
        for (std::size_t i = 0; i < heap[l].fields.size(); ++i) reach(heap[l].fields[i]);
    });
    return found;
  }

 private:
  task::Task prepared(const task::Task& task, syntax::MethodId invariant) {
    syntax::Program& program = variant_.target.program;
    program = syntax::without_assumptions(syntax::without_keeping(std::move(program)));
    const syntax::ExprId object = variant_.variable(syntax::LocalSlot(0U), of_);
    const bool is_static = program[invariant].kind == syntax::Method::Kind::of_class;
    assertion_ = variant_.test(syntax::Assert{is_static ? variant_.call(invariant, {}, {object})
                                                        : variant_.call(invariant, object, {})});
    for (const syntax::ExprId e : syntax::subexpressions(program, program[program.entry].body))
      if (const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
          call != nullptr && program[call->target].role == syntax::Method::Role::wrapper)
        program.exprs[e.index()].node = syntax::Null{};
    task::Task lazy = lazily(task, variant_.target);
    lazy.settings.budget.max_work = lazy.settings.budget.work_share = kWorkOfConstants;
    return lazy;
  }

  void initialize() {
    is_initialized_ = true;
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const Config& c) {
      if (!end_ && c.outcome().kind == semantics::OutcomeKind::returned) end_ = c;
    };
    hooks.is_enough = [&](const explore::Result&) { return end_.has_value(); };
    desk_.search(desk_.budget(), hooks, {});
  }

  Found asserted_of(Location object) {
    Config c = end_.value();
    c.kont = {};
    c.env = semantics::Environment(1);
    c.env.put(syntax::LocalSlot(0U), semantics::Reference(object));
    c.eval(assertion_);
    Found found = Found::undecided;
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const Config& end) {
      if (semantics::is_error(end.outcome().kind)) found = Found::invalid;
      if (end.outcome().kind == semantics::OutcomeKind::returned && found == Found::undecided)
        found = Found::valid;
    };
    explore::explore(desk_.machine(), {std::move(c)}, desk_.budget(), hooks);
    return found;
  }

  syntax::ClassId of_;
  Variant variant_;
  syntax::ExprId assertion_{};
  task::Task task_;
  task::Desk desk_;
  bool is_initialized_ = false;
  std::optional<Config> end_;
};

/// Returns the static fields that initializers fill, and that callers can read.
std::vector<std::pair<syntax::FieldSlot, std::string>> published_fields(
    const programs::Target& target, classfile::ClassPath& classes) {
  const syntax::Program& program = target.program;
  std::vector<std::pair<syntax::FieldSlot, std::string>> all;
  for (const syntax::FieldSlot slot : target.front_end()->roles().initialized) {
    const lower::FieldOrigin origin =
        lower::origin_of(program, *java_of(target), program.statics.value(), slot);
    const classfile::ClassFile* file = origin.role == lower::FieldOrigin::Role::declared
                                           ? file_named(classes, origin.owner)
                                           : nullptr;
    if (file != nullptr && !classfile::is_of_the_runtime(origin.owner) &&
        std::ranges::any_of(file->fields, [&](const classfile::Field& f) {
          return f.name == origin.name && is_shared_static(f);
        }))
      all.emplace_back(slot, origin.name);
  }
  return all;
}

/// Some initializer may make an object of the class.
bool are_made_by_initializers(const programs::Target& target, syntax::ClassId of) {
  const syntax::Program& program = target.program;
  const syntax::CallGraph graph(program);
  return std::ranges::any_of(target.front_end()->roles().initializers, [&](syntax::MethodId m) {
    return std::ranges::any_of(graph.code(program[m].body), [&](syntax::ExprId e) {
      const auto* made = std::get_if<syntax::New>(&program[e].node);
      return made != nullptr && is_subclass(program, made->of, of);
    });
  });
}

/// The program of a method does not have the initializer of a nested class that it does not use.
std::optional<std::string> nested_class_with_constant(const programs::Target& target,
                                                      classfile::ClassPath& classes) {
  const classfile::ClassFile* checked = file_named(classes, java_of(target)->entry_owner);
  if (checked == nullptr || classfile::is_of_the_runtime(checked->name)) return {};
  for (const classfile::InnerClass& nested : checked->inner_classes)
    if (const classfile::ClassFile* c = file_named(classes, nested.inner);
        c != nullptr && c != checked && !nested.flags.is_private() &&
        may_publish_constant(*c, *checked))
      return classfile::java_name(nested.inner);
  return {};
}

}  // namespace

std::optional<verdict::Premise> premise_of_constants(const task::Task& task,
                                                     classfile::ClassPath& classes) {
  const syntax::Program& program = task.program();
  if (program.assumptions.empty() || !syntax::keeps_invariants(program)) return {};
  const auto open = [](std::string why) {
    return verdict::Premise{.sentence = std::move(why), .is_of_inputs = true};
  };
  if (const auto nested = nested_class_with_constant(task.target, classes))
    return open(fmt::format("the constants of {} are not checked; declare them in the class itself",
                            *nested));
  if (!program.statics) return {};
  const auto fields = published_fields(task.target, classes);
  for (const syntax::MethodId invariant : syntax::invariant_methods(program)) {
    const syntax::Method& m = program[invariant];
    const bool is_static = m.kind == syntax::Method::Kind::of_class;
    if (fields.empty() || m.parameters.size() != (is_static ? 1 : 0)) continue;
    const syntax::ClassId of = is_static ? m.parameters[0].type.resolved.of : m.owner;
    if (!are_made_by_initializers(task.target, of)) continue;
    Constants constants(task, invariant, of);
    for (const auto& [slot, name] : fields)
      if (const Constants::Found found = constants.behind(slot); found != Constants::Found::valid)
        return open(fmt::format(
            "{} {} of the constant {}, which callers can get",
            task.target.front_end()->method_name(invariant),
            found == Constants::Found::invalid ? "is false" : "could not be shown", name));
  }
  return {};
}

}  // namespace heapsum::check
