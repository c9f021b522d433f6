// SPDX-License-Identifier: Apache-2.0
#include "opaque.hpp"

#include <fmt/format.h>

#include <heapsum/lower/origin.hpp>
#include <heapsum/programs/sequence_driver.hpp>

namespace heapsum::closure {

namespace {

bool finish_step(Run& run, Value result) {
  run.config.kont.pop();
  run.config.yields(std::move(result));
  return true;
}

}  // namespace

bool OpaqueSteps::take(Run& run, const Value& value) {
  using namespace semantics;
  const syntax::Program& program = world_.program();
  const Frame& top = run.config.kont.top();
  const Location object = location_of(value);
  if (std::holds_alternative<ReadOf>(top) || std::holds_alternative<ThrowOf>(top))
    return look_into(run, object);
  if (const auto* k = std::get_if<ArgumentOf>(&top)) return call(run, k->at, k->values, value);
  if (const auto* k = std::get_if<ReceiverOf>(&top)) return call(run, k->at, {}, value);
  if (const auto* k = std::get_if<ClassTestOf>(&top)) return test_class(run, k->at, object);
  if (const auto* k = std::get_if<WriteOf>(&top)) {
    const auto& write = std::get<syntax::WriteField>(program[k->at].node);
    return !write.of_class && look_into(run, location_of(run.config.env[write.object]));
  }
  const auto* k = std::get_if<RightOf>(&top);
  return k != nullptr && object.is_object() &&
         std::holds_alternative<syntax::Equal>(program[k->at].node) &&
         test(run, location_of(k->left), object, kSame);
}

OpaqueSteps::Callee OpaqueSteps::callee_of(syntax::MethodId id) {
  const syntax::Method& m = world_.program()[id];
  const ClassFacts& owner = world_.facts(m.owner);
  const bool is_static = m.kind == syntax::Method::Kind::of_class;
  const std::size_t first = is_static ? 1 : 0;
  const auto is = [&](std::string_view name, std::size_t operands) {
    return lower::may_be_lowered_as(name, m.name) && m.parameters.size() + 1 == first + operands;
  };
  const lower::MethodRole role = lower::role_by_name(m.name);
  if (!owner.is_jdks) return {Meaning::other, first};
  if (role == lower::MethodRole::same_value) return {Meaning::same, first};
  if (is("toString", 1) && (!is_static || owner.is_value || role == lower::MethodRole::on_anything))
    return {Meaning::text, first};
  if (is("toNewString", 1) || (is("valueOf", 1) && owner.name == classfile::kString))
    return {Meaning::text, first};
  if (is_static && role != lower::MethodRole::on_anything) return {Meaning::other, first};
  if (is("equals", 2)) return {Meaning::equals, first};
  if (is("compareTo", 2)) return {Meaning::compare, first};
  if (is("hashCode", 1)) return {Meaning::hash, first};
  if (is("intValue", 1) && owner.name == "java/lang/Integer") return {Meaning::unbox, first};
  if (owner.is_builder && (is("append", 2) || is("add", 2))) return {Meaning::append, first};
  if (owner.name == "java/io/PrintStream" && (is("print", 2) || is("println", 2)))
    return {Meaning::print, first};
  return {Meaning::other, first};
}

bool OpaqueSteps::call(Run& run, ExprId at, std::span<const Value> earlier, const Value& last) {
  const auto& e = std::get<syntax::Invoke>(world_.program()[at].node);
  if (earlier.size() != e.arguments.size()) return false;
  if (e.target.index() >= callees_.size()) callees_.resize(e.target.index() + 1);
  std::optional<Callee>& callee = callees_[e.target.index()];
  if (!callee) callee = callee_of(e.target);
  operands_.assign(earlier.begin(), earlier.end());
  operands_.push_back(last);
  const auto operands = std::span(operands_).subspan(callee->first);
  const syntax::Method& m = world_.program()[e.target];
  if (on_text(run, m, callee->meaning, operands) || on_element(run, at, callee->meaning, operands))
    return true;
  if (m.is_intrinsic)
    return std::ranges::any_of(operands,
                               [&](const Value& v) { return look_into(run, location_of(v)); });
  const Location receiver = location_of(operands_[0]);
  if (!run.is_opaque(receiver) || class_of(run, receiver).is_builder) return false;
  run.give_up(
      class_of(run, receiver).is_value ? Rule::arguments_are_symbolic : Rule::every_writer_runs,
      fmt::format("calls {} on {}", lower::stem_of_name(m.name), shown(run, receiver)));
  return true;
}

/// Messages and the results of toString would fork on every digit, and hardly any structure reads them.
bool OpaqueSteps::on_text(Run& run, const syntax::Method& m, Meaning meaning,
                          std::span<const Value> operands) {
  if (meaning != Meaning::text && meaning != Meaning::append && meaning != Meaning::print)
    return false;
  const Location part = location_of(operands.back()), on = location_of(operands[0]);
  const bool runs_no_code = !std::holds_alternative<Reference>(operands.back()) ||
                            run.is_opaque(part) ||
                            (part.is_object() && class_of(run, part).is_value);
  if (!runs_no_code) return false;
  if (meaning == Meaning::text)
    return finish_step(run, Reference(run.add_opaque(m.result.resolved.of)));
  if (!on.is_object() || !class_of(run, on).is_jdks) return false;
  if (meaning == Meaning::print)
    return !run.is_opaque(on) && finish_step(run, blank_of(m.result.resolved));
  run.config.heap.put(on, FieldSlot(0), semantics::Unread{});
  return finish_step(run, Reference(on));
}

bool OpaqueSteps::on_element(Run& run, ExprId at, Meaning meaning,
                             std::span<const Value> operands) {
  const Location a = location_of(operands[0]), b = location_of(operands.back());
  if (meaning == Meaning::other || !a.is_object()) return false;
  if (meaning == Meaning::same) return test(run, a, b, kSame);
  if (!run.is_opaque(a) && !(class_of(run, a).is_value && run.is_opaque(b))) return false;
  if (class_of(run, a).is_builder) return false;
  if (meaning == Meaning::equals) return test(run, a, b, kEqual);
  if (meaning == Meaning::compare) return compare(run, at, a, b);
  if (meaning != Meaning::hash && meaning != Meaning::unbox) return false;
  const std::size_t n = run.element_at(a);
  return finish_step(
      run, n < run.elements.size() ? run.elements[n].hash : run.any_number(world_.terms()));
}

bool OpaqueSteps::test_class(Run& run, ExprId at, Location object) {
  if (!run.is_opaque(object)) return false;
  if (const ClassFacts& c = class_of(run, object); c.is_value || c.is_builder) return false;
  const syntax::Node& node = world_.program()[at].node;
  const auto* cast = std::get_if<syntax::Cast>(&node);
  const ClassId wanted = cast != nullptr ? cast->of : std::get<syntax::InstanceOf>(node).of;
  if (cast != nullptr && syntax::is_subclass(world_.program(), run.config.heap[object].of, wanted))
    return finish_step(run, Reference(object));
  run.give_up(Rule::arguments_are_symbolic, "depends on the class of " + shown(run, object));
  return true;
}

bool OpaqueSteps::test(Run& run, Location a, Location b, Relation holds) {
  if (!run.is_opaque(a) && !run.is_opaque(b)) return false;
  if (a == b || a.is_null() || b.is_null()) return finish_step(run, guard::constant(a == b));
  const std::size_t x = run.element_at(a), y = run.element_at(b);
  if (std::max(x, y) == run.elements.size()) return finish_step(run, run.any_truth(world_.terms()));
  return decide(run, x, y, {{other_than(holds), guard::no()}, {holds, guard::yes()}});
}

bool OpaqueSteps::compare(Run& run, ExprId at, Location a, Location b) {
  if (b.is_null()) {
    run.config.kont.pop();
    run.config.control = semantics::Thrown{semantics::OutcomeKind::null_dereference, at};
    return true;
  }
  if (run.config.heap[a].of != run.config.heap[b].of) return false;
  guard::Terms& terms = world_.terms();
  const std::size_t x = run.element_at(a), y = run.element_at(b);
  if (std::max(x, y) == run.elements.size()) return finish_step(run, run.any_number(terms));
  // These terms take every value of their sign, and a test of that sign needs no solver.
  const NumberTerm any = run.any_number(terms), more = run.any_number(terms);
  const NumberTerm one = NumberTerm::literal(1), two = NumberTerm::literal(2);
  const NumberTerm negative =
      terms.subtract(NumberTerm::literal(-1), terms.shift_unsigned(any, one));
  const NumberTerm positive =
      terms.add(terms.add(terms.shift_unsigned(any, two), terms.shift_unsigned(more, two)), one);
  return decide(run, x, y, {{kGreater, positive}, {kLess, negative}, {kLevel, NumberTerm()}});
}

bool OpaqueSteps::decide(Run& run, std::size_t a, std::size_t b,
                         std::initializer_list<std::pair<Relation, Value>> cases) {
  const Relation known = run.relations.between(a, b);
  for (const auto& [relation, result] : cases)
    if ((known & relation) == known) return finish_step(run, result);
  for (const auto& [relation, result] : cases) {
    if ((known & relation) == 0) continue;
    Run side = run;
    if (side.relations.narrow(a, b, relation))
      finish_step(forks_.emplace_back(std::move(side)), result);
  }
  run.config.ends({.kind = semantics::OutcomeKind::infeasible});
  return true;
}

bool OpaqueSteps::look_into(Run& run, Location object) {
  if (!run.is_opaque(object)) return false;
  run.give_up(Rule::arguments_are_symbolic, "depends on the contents of " + shown(run, object));
  return true;
}

const ClassFacts& OpaqueSteps::class_of(const Run& run, Location object) {
  return world_.facts(run.config.heap[object].of);
}

std::string OpaqueSteps::shown(const Run& run, Location object) {
  const ClassFacts& c = class_of(run, object);
  if (c.is_builder || c.name == classfile::kString) return "a string";
  return c.name == kElement ? "an element" : "the caller's " + programs::short_name(c.name);
}

}  // namespace heapsum::closure
