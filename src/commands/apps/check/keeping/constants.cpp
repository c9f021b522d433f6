// SPDX-License-Identifier: Apache-2.0
#include "constants.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/desk.hpp>

#include "variant.hpp"

namespace heapsum::check {

namespace {

constexpr task::Work kWorkOfConstant = 200'000;

bool is_accessible(classfile::ClassPath& classes, const lower::FieldOrigin& field) {
  const auto file = classes.find(std::string(field.owner));
  return file && file.value() != nullptr &&
         std::ranges::any_of(file.value()->fields, [&](const classfile::Field& f) {
           return f.name == field.name && !f.flags.is_private();
         });
}

/// After the initializers, the entry asserts the invariant of the static field in place of its call.
Variant asserting_constant(const programs::Target& target, syntax::FieldSlot slot,
                           syntax::MethodId invariant) {
  Variant v(target);
  const syntax::Program& program = target.program;
  const syntax::Field& f = syntax::field(program, program.statics.value(), slot);
  const syntax::ExprId object = v.add(
      syntax::ReadField{
          .object = v.add(syntax::Variable{}, {}), .field = f.name, .slot = slot, .of_class = true},
      f.type.resolved);
  const syntax::ExprId is_null = v.test(syntax::Equal{object, v.add(syntax::Null{}, {}), true});
  const syntax::ExprId holds =
      v.test(syntax::Assert{v.test(syntax::Or{is_null, v.call(invariant, object, {})})});
  const syntax::ExprId stop = v.test(syntax::Assume{v.test(syntax::Boolean{false})});
  for (const syntax::ExprId e : syntax::subexpressions(program, program[program.entry].body))
    if (const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
        call != nullptr && program[call->target].role == syntax::Method::Role::wrapper)
      v.prepend(v.test(syntax::Begin{{holds, stop}}), e);
  v.target.program =
      syntax::without_assumptions(syntax::without_keeping(std::move(v.target.program)));
  return v;
}

bool may_fail(const task::Task& of, const Variant& v) {
  task::Settings how{.budget = of.settings.budget};
  how.budget.bookmark = nullptr;
  how.budget.max_paths.reset();
  how.budget.work_share = kWorkOfConstant;
  task::Task task = task::task_of(v.target, how).value();
  task.deadline = of.deadline;
  task::Desk desk(task);
  bool fails = false;
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& c) {
    fails |= semantics::is_error(c.outcome().kind);
  };
  hooks.is_enough = [&](const explore::Result&) { return fails; };
  desk.search(desk.budget(), hooks, {});
  return fails;
}

}  // namespace

std::optional<verdict::Premise> premise_of_constants(const task::Task& task,
                                                     classfile::ClassPath& classes) {
  const syntax::Program& program = task.program();
  if (!program.statics || program.assumptions.empty() || !syntax::keeps_invariants(program))
    return {};
  const auto source = task.target.front_end();
  for (const syntax::MethodId invariant : syntax::invariant_methods(program)) {
    if (program[invariant].kind == syntax::Method::Kind::of_class ||
        !program[invariant].parameters.empty())
      continue;
    for (std::size_t i = 0; i < program[*program.statics].fields.size(); ++i) {
      const syntax::FieldSlot slot(i);
      const syntax::Type type = syntax::field(program, *program.statics, slot).type.resolved;
      if (type.kind != syntax::Type::Kind::object ||
          !is_subclass(program, type.of, program[invariant].owner))
        continue;
      const lower::FieldOrigin origin =
          lower::origin_of(program, *java_of(task.target), *program.statics, slot);
      if (is_accessible(classes, origin) && source->roles().initialized.contains(slot) &&
          may_fail(task, asserting_constant(task.target, slot, invariant)))
        return verdict::Premise{
            .sentence = fmt::format("{} is false of the constant {}, which callers can get",
                                    source->method_name(invariant), origin.name),
            .is_of_inputs = true};
    }
  }
  return {};
}

}  // namespace heapsum::check
