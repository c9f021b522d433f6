// SPDX-License-Identifier: Apache-2.0
#include "constants.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/semantics/breadth_first.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/desk.hpp>

#include "ownership/ownership.hpp"
#include "ownership/parts.hpp"
#include "published.hpp"
#include "structure.hpp"
#include "variant.hpp"

namespace heapsum::check {

namespace {

using semantics::Config;
using semantics::Location;

constexpr task::Work kWorkOfConstants = 2'000'000;

/// Runs the initializers alone, and then one invariant on each object of its class that they leave within the reach of callers.
class Constants {
 public:
  Constants(const task::Task& task, syntax::MethodId invariant, syntax::ClassId of,
            std::set<syntax::FieldOf> visible)
      : of_(of),
        visible_(std::move(visible)),
        variant_(task.target),
        task_(prepared(task, invariant)),
        desk_(task_) {}

  enum class Found : std::uint8_t { valid, invalid, undecided };

  Found behind(syntax::FieldSlot slot) {
    if (!is_initialized_) initialize();
    for (const Config& end : ends_)
      if (const Found found = behind(slot, end); found != Found::valid) return found;
    return ends_.empty() ? Found::undecided : Found::valid;
  }

 private:
  /// What a constant holds is its own part, unless callers can get it.
  Found behind(syntax::FieldSlot slot, const Config& end) {
    const semantics::Heap& heap = end.heap;
    semantics::BreadthFirst<Location> objects;
    const auto reach = [&](const semantics::Value& value) {
      if (const Location l = object_in(value); l.is_object()) objects.reach(l);
    };
    reach(heap[Location::input(task_.program().has_this() ? 1 : 0)].fields[slot.index()]);
    Found found = Found::valid;
    objects.walk([&](Location l, std::size_t) {
      if (found != Found::valid) return;
      const bool is_constant = is_subclass(task_.program(), heap[l].of, of_);
      if (is_constant) found = asserted_of(l, end);
      for (const HeapEdge& edge : edges_of(task_.program(), heap, l))
        if (!is_constant || visible_.contains(edge.field)) reach(heap[l].fields[edge.slot.index()]);
    });
    return found;
  }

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
    // What earlier calls have made of a constant is the matter of their methods.
    const std::set<syntax::MethodId> later = task.target.front_end()->roles().after_initializers;
    for (syntax::Expr& e : program.exprs)
      if (const auto* call = std::get_if<syntax::Invoke>(&e.node);
          call != nullptr && later.contains(call->target))
        e.node = syntax::Boolean{true};
    task::Task lazy = lazily(task, variant_.target);
    lazy.settings.budget.max_work = lazy.settings.budget.work_share = kWorkOfConstants;
    return lazy;
  }

  void initialize() {
    is_initialized_ = true;
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const Config& c) {
      if (c.outcome().kind == semantics::OutcomeKind::returned) ends_.push_back(c);
    };
    if (desk_.search(desk_.budget(), hooks, {}).stop != explore::Stop::finished) ends_.clear();
  }

  Found asserted_of(Location object, Config c) {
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
  std::set<syntax::FieldOf> visible_;
  Variant variant_;
  syntax::ExprId assertion_{};
  task::Task task_;
  task::Desk desk_;
  bool is_initialized_ = false;
  std::vector<Config> ends_;
};

/// Returns the static fields that initializers fill, and whose objects callers can get.
std::vector<std::pair<syntax::FieldSlot, std::string>> published_fields(
    const programs::Target& target, classfile::ClassPath& classes) {
  const syntax::Program& program = target.program;
  const lower::JavaNames& names = *java_of(target);
  std::vector<std::pair<syntax::FieldSlot, std::string>> all;
  for (const syntax::FieldSlot slot : target.front_end()->roles().initialized) {
    const lower::FieldOrigin origin =
        lower::origin_of(program, names, program.statics.value(), slot);
    if (origin.role == lower::FieldOrigin::Role::declared &&
        !classfile::is_of_the_runtime(origin.owner) &&
        is_published(classes, origin.owner, origin.name))
      all.emplace_back(slot, origin.name);
  }
  return all;
}

/// Returns the public fields, and those of the class whose objects its methods hand out.
std::set<syntax::FieldOf> visible_fields(const programs::Target& target, syntax::ClassId of,
                                         classfile::ClassPath& classes) {
  const syntax::Program& program = target.program;
  std::set<syntax::FieldOf> all = target.front_end()->roles().visible;
  for (syntax::FieldSlot slot; slot.index() < program[of].fields.size(); ++slot.value)
    if (const lower::FieldOrigin origin = lower::origin_of(program, *java_of(target), of, slot);
        origin.role == lower::FieldOrigin::Role::declared &&
        is_published(classes, origin.owner, origin.name))
      all.insert(syntax::field_of(program, of, slot));
  return all;
}

}  // namespace

std::optional<verdict::Premise> premise_of_constants(const task::Task& task,
                                                     classfile::ClassPath& classes) {
  const syntax::Program& program = task.program();
  if (program.assumptions.empty() || !syntax::keeps_invariants(program)) return {};
  const auto open = [](std::string why) {
    return verdict::Premise{.sentence = std::move(why), .is_of_inputs = true};
  };
  if (const auto nested = other_class_with_constant(classes, java_of(task.target)->entry_owner))
    return open(fmt::format("the constants of {} are not checked; declare them in the class itself",
                            *nested));
  if (!program.statics) return {};
  const auto fields = published_fields(task.target, classes);
  for (const syntax::MethodId invariant : syntax::invariant_methods(program)) {
    const syntax::Method& m = program[invariant];
    const bool is_static = m.kind == syntax::Method::Kind::of_class;
    if (fields.empty() || m.parameters.size() != (is_static ? 1 : 0)) continue;
    const syntax::ClassId of = is_static ? m.parameters[0].type.resolved.of : m.owner;
    if (std::ranges::none_of(task.target.front_end()->roles().initializers,
                             [&](syntax::MethodId one) { return may_make(program, one, of); }))
      continue;
    Constants constants(task, invariant, of, visible_fields(task.target, of, classes));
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
