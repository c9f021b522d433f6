// SPDX-License-Identifier: Apache-2.0
#include "opaque.hpp"

#include <fmt/format.h>

#include <heapsum/drivers/sequence_driver.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/semantics/numbers.hpp>

#include "numbers.hpp"
#include "texts.hpp"

namespace heapsum::closure {

namespace {

bool is_in_jdk(World& world, const Run& run) {
  const auto* call = std::get_if<semantics::PopTo>(run.config.kont.newest_where(
      [](const semantics::Frame& k) { return std::holds_alternative<semantics::PopTo>(k); }));
  if (call == nullptr) return true;
  const ClassId owner = world.program()[call->callee].owner;
  return owner == world.program().entry_owner || world.facts(owner).is_jdks;
}

/// A container only passes elements on, whether it is the JDK's or the project's.
bool is_callers_data(World& world, const ClassFacts& of) {
  const Surface& surface = world.surface();
  return of.is_value || !(of.is_jdks || surface.is_container(of.name) ||
                          callers::is_linked(surface.api(), of.name));
}

/// Such a key is found by its identity, in whichever bin it is.
bool is_keyed_by_identity(World& world, const ClassFacts& of) {
  if (!world.surface().is_trusting() || of.is_jdks || of.is_lambda) return false;
  const auto is_inherited = [&](std::string_view name, std::string_view descriptor) {
    const auto place = world.surface().api().hierarchy().method(of.name, name, descriptor);
    return place && place->owner->name == classfile::kObject;
  };
  return is_inherited("hashCode", "()I") && is_inherited("equals", "(Ljava/lang/Object;)Z");
}

}  // namespace

bool OpaqueSteps::finish_step(Run& run, Value result) {
  run.config.kont.pop();
  run.config.yields(std::move(result));
  return true;
}

bool OpaqueSteps::is_leaf(const Run& run, const Value& value) {
  const Location l = location_of(value);
  return !l.is_object() || run.is_opaque(l) || class_of(run, l).is_value;
}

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

OpaqueSteps::Meaning OpaqueSteps::meaning_in_random(const syntax::Method& m) {
  const auto is = [&](std::string_view name, std::size_t most_parameters) {
    return lower::may_be_lowered_as(name, m.name) && m.parameters.size() <= most_parameters;
  };
  if (m.role == syntax::Method::Role::constructor && m.parameters.empty())
    return Meaning::generator;
  return is("nextInt", 1) || is("nextLong", 0) || is("nextBoolean", 0) ? Meaning::chance
                                                                       : Meaning::other;
}

OpaqueSteps::Callee OpaqueSteps::callee_of(syntax::MethodId id) {
  const syntax::Method& m = world_.program()[id];
  const ClassFacts& owner = world_.facts(m.owner);
  const bool is_static = m.kind == syntax::Method::Kind::of_class;
  const std::size_t first = is_static ? 1 : 0;
  const auto is = [&](std::string_view name, std::size_t operands) {
    return lower::may_be_lowered_as(name, m.name) && m.parameters.size() + 1 == first + operands;
  };
  const auto is_unary = [&](std::string_view of, std::string_view name) {
    return owner.name == of && is(name, 1);
  };
  const lower::MethodRole role = lower::role_by_name(m.name);
  if (!owner.is_jdks) return {Meaning::other, first};
  if (role == lower::MethodRole::same_value) return {Meaning::same, first};
  // Character.toString(int) refuses an invalid code point.
  if (is_static && owner.name == "java/lang/Character") return {Meaning::other, first};
  const bool is_on_object = !is_static || role == lower::MethodRole::on_anything;
  if (is("toString", 1) && (is_on_object || owner.is_value)) return {Meaning::text, first};
  if (is("toNewString", 1) || is_unary(classfile::kString, "valueOf"))
    return {Meaning::text, first};
  if (owner.name == classfile::kString && world_.surface().is_trusting()) {
    if (is("format", 2) || is("formatted", 2)) return {Meaning::format, first};
    if (is("join", 5)) return {Meaning::join, first};
  }
  if (is_unary("java/util/HashMap", "hash")) return {Meaning::bin, first};
  if (is_unary("java/util/HashMap", "shuffled")) return {Meaning::shuffle, first};
  if (is_unary("java/util/HeapsumOrder", "isOpen")) return {Meaning::order, first};
  if (owner.name == "java/util/Random" && world_.surface().is_trusting() && !is_static)
    return {meaning_in_random(m), first};
  return {is_on_object ? meaning_on_object(m, owner, first) : Meaning::other, first};
}

OpaqueSteps::Meaning OpaqueSteps::meaning_on_object(const syntax::Method& m,
                                                    const ClassFacts& owner, std::size_t first) {
  const auto is = [&](std::string_view name, std::size_t operands) {
    return lower::may_be_lowered_as(name, m.name) && m.parameters.size() + 1 == first + operands;
  };
  if (is("equals", 2)) return Meaning::equals;
  if (is("compareTo", 2)) return Meaning::compare;
  if (is("hashCode", 1)) return Meaning::hash;
  if (owner.name == "java/lang/Integer" && is("intValue", 1)) return Meaning::unbox;
  if (owner.is_builder && (is("append", 2) || is("add", 2))) return Meaning::append;
  if (owner.name == "java/lang/Thread" && is("interrupt", 1)) return Meaning::interrupt;
  if (owner.name == classfile::kThrowable && is("printStackTrace", 1)) return Meaning::stack_trace;
  if (owner.name != "java/io/PrintStream" || m.role == syntax::Method::Role::constructor)
    return Meaning::other;
  if (is("print", 2)) return Meaning::print;
  if (is("println", 2) || is("println", 1)) return Meaning::print_line;
  if (is("printf", 3) || is("format", 3)) return Meaning::print_format;
  return is("flush", 1) ? Meaning::other : Meaning::output;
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
  // No state has that flag, and the first write to it would pass for the initialization of a constant.
  if (callee->meaning == Meaning::interrupt) {
    run.give_up(Rule::held_objects_are_state, "sets the interrupt flag of the thread");
    return true;
  }
  if (on_chance(run, m, callee->meaning, operands) ||
      on_table(run, callee->meaning, location_of(last)) ||
      on_stream(run, m, callee->meaning, operands) || on_text(run, m, callee->meaning, operands) ||
      on_element(run, at, callee->meaning, operands))
    return true;
  if (m.is_intrinsic)
    return std::ranges::any_of(operands,
                               [&](const Value& v) { return look_into(run, location_of(v)); });
  const Location receiver = location_of(operands_[0]);
  if (!run.is_opaque(receiver)) return false;
  const bool is_builder = class_of(run, receiver).is_builder;
  // A builder that is older than the call may be the same object as another one.
  if (world_.surface().is_trusting() &&
      (is_builder ? run.element_at(receiver) == run.elements.size()
                  : class_of(run, receiver).name == classfile::kString))
    if (auto result = call_on_text(world_, run, m, operands))
      return finish_step(run, *std::move(result));
  if (is_builder) return false;
  if (call_back(run, m, operands)) return true;
  const ClassFacts& of = class_of(run, receiver);
  const std::string_view name = lower::stem_of_name(m.name);
  // The models have methods that users do not know.
  const classfile::ClassFile* file = of.is_value ? world_.surface().api().find(of.name) : nullptr;
  if (file != nullptr && std::ranges::count(file->methods, name, &classfile::Method::name) == 0)
    return look_into(run, receiver);
  refuse(run, of.is_value ? Rule::arguments_are_symbolic : Rule::every_writer_runs,
         fmt::format("calls {} on", name), receiver);
  run.obstacle->is_out_of_scope = is_callers_data(world_, of);
  return true;
}

/// Messages and the results of toString would fork on every digit, and hardly any structure reads them.
bool OpaqueSteps::on_text(Run& run, const syntax::Method& m, Meaning meaning,
                          std::span<const Value> operands) {
  if (meaning < Meaning::text || meaning > Meaning::join) return false;
  const Location part = location_of(operands.back()), on = location_of(operands[0]);
  std::optional<Run::Text> text;
  if (meaning == Meaning::format)
    text = formatted_text(world_, run, on, part);
  else if (meaning == Meaning::join)
    text = joined_text(world_, run, operands, m);
  else if (std::holds_alternative<Reference>(operands.back())
               ? part.is_object() && is_leaf(run, operands.back())
               : true)
    text = text_of(world_, run, operands.back(), m);
  if (!text) return false;
  has_compared_ |= run.is_opaque(part) && class_of(run, part).name == kElement;
  if (meaning != Meaning::append) {
    const Location result = run.add_opaque(m.result.resolved.of);
    run.texts[result] = *std::move(text);
    return finish_step(run, Reference(result));
  }
  if (!on.is_object() || !class_of(run, on).is_jdks) return false;
  if (world_.surface().is_pair() && run.element_at(on) < run.elements.size())
    return refuse(run, Rule::held_objects_are_state,
                  "appends in a later call, or for its caller, to", on);
  append_text(world_, run, on, *text);
  return finish_step(run, Reference(on));
}

bool OpaqueSteps::on_element(Run& run, ExprId at, Meaning meaning,
                             std::span<const Value> operands) {
  const Location a = location_of(operands[0]), b = location_of(operands.back());
  if (meaning == Meaning::other || !a.is_object()) return false;
  if (meaning == Meaning::same) return test(run, a, b, kSame);

  if (!run.is_opaque(a) && !(class_of(run, a).is_value && run.is_opaque(b))) return false;
  if (class_of(run, a).is_builder) return false;
  has_compared_ |= !class_of(run, a).is_value;
  has_tested_equality_ |= meaning == Meaning::equals && !class_of(run, a).is_value;
  has_ordered_ |= meaning == Meaning::compare && !class_of(run, a).is_value;
  if (meaning == Meaning::equals) return test(run, a, b, kEqual);
  if (meaning == Meaning::compare) return compare(run, at, a, b);
  if (meaning != Meaning::hash && meaning != Meaning::unbox) return false;
  has_hashed_ |= meaning == Meaning::hash;
  const std::size_t n = run.element_at(a);
  return finish_step(
      run, n < run.elements.size() ? run.elements[n].hash : run.any_number(world_.terms()));
}

bool OpaqueSteps::on_table(Run& run, Meaning meaning, Location object) {
  if (meaning == Meaning::order && has_one_bin_) return ask_for_order(run);
  if (meaning == Meaning::shuffle && has_one_bin_) return shuffle(run, object);
  if (meaning == Meaning::bin && object.is_object() && !run.is_opaque(object) &&
      is_keyed_by_identity(world_, class_of(run, object))) {
    needs_one_bin_ |= !has_one_bin_;
    return finish_step(run, NumberTerm());
  }
  // The caller may pass that object or an equal one, which would not find it.
  if (meaning == Meaning::bin && has_one_bin_ && object.is_object() && !run.is_opaque(object) &&
      !class_of(run, object).is_value &&
      (!class_of(run, object).is_inside ||
       world_.surface().held().contains(class_of(run, object).name)))
    return refuse(run, Rule::arguments_are_symbolic, "hashes both elements and", object);
  if (meaning != Meaning::bin || !object.is_object() ||
      (!run.is_opaque(object) && !class_of(run, object).is_value))
    return false;
  const auto is_unknown = [](const Value& v) {
    const auto* n = std::get_if<NumberTerm>(&v);
    return n != nullptr && !n->is_literal();
  };
  needs_one_bin_ |=
      !has_one_bin_ && (run.is_opaque(object) ||
                        std::ranges::any_of(run.config.heap[object].fields.contents(), is_unknown));
  return (has_one_bin_ || needs_one_bin_) && finish_step(run, NumberTerm());
}

/// A Random without a seed is opaque, and returns any number.
bool OpaqueSteps::on_chance(Run& run, const syntax::Method& m, Meaning meaning,
                            std::span<const Value> operands) {
  if (meaning != Meaning::generator && meaning != Meaning::chance) return false;
  const Location on = location_of(operands[0]);
  if (meaning == Meaning::generator && class_of(run, on).is_jdks) {
    run.config.heap.put(on, FieldSlot(0), semantics::Unread{});
    return finish_step(run, Reference(on));
  }
  if (!run.is_opaque(on)) return false;
  // The caller sees how often its generator was used, and a state does not tell it from one of the class.
  if (world_.surface().is_pair() && world_.surface().takes_generator())
    return refuse(run, Rule::held_objects_are_state, "draws a number from", on);
  guard::Terms& terms = world_.terms();
  run.has_free_result = true;
  if (!m.result.resolved.is_number()) return finish_step(run, run.any_truth(terms));
  has_random_numbers_ = true;
  const NumberTerm any = run.any_number(terms, semantics::number_type(m.result.resolved.kind));
  if (const auto* limit = std::get_if<NumberTerm>(&operands.back())) {
    if (world_.may_hold(run.config.path, !terms.less(NumberTerm(), *limit))) return false;
    assume(world_, run, !terms.less(any, NumberTerm()));
    assume(world_, run, terms.less(any, *limit));
  }
  return finish_step(run, any);
}

bool OpaqueSteps::test_class(Run& run, ExprId at, Location object) {
  const syntax::Node& node = world_.program()[at].node;
  const auto* cast = std::get_if<syntax::Cast>(&node);
  const ClassId wanted = cast != nullptr ? cast->of : std::get<syntax::InstanceOf>(node).of;
  // One class stands for all collections of a type.
  if (std::ranges::count(run.lent, object) > 0 && !class_of(run, object).is_array &&
      world_.facts(wanted).is_jdks && !is_in_jdk(world_, run))
    return refuse(run, Rule::arguments_are_symbolic, "depends on the class of", object);
  // The instances among the arguments cover a test for the class itself, but not one for a wider or a foreign type.
  if (object.is_object() && object == run.stranger && cast == nullptr && !is_in_jdk(world_, run) &&
      !world_.surface().is_built_inside(world_.facts(wanted).name))
    return refuse(run, Rule::arguments_are_symbolic, "depends on the class of", object);
  if (!run.is_opaque(object)) return false;
  if (const ClassFacts& c = class_of(run, object); c.is_value || c.is_builder) return false;
  if (cast != nullptr &&
      (syntax::is_subclass(world_.program(), run.config.heap[object].of, wanted) ||
       twin_name(class_of(run, object).name) == world_.facts(wanted).name))
    return finish_step(run, Reference(object));
  return refuse(run, Rule::arguments_are_symbolic, "depends on the class of", object);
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
  const bool is_known_to_disagree =
      class_of(run, run.elements[a].at).name == "java/math/BigDecimal";
  const Relation lawful =
      world_.surface().is_trusting() && !is_known_to_disagree ? kAgreeing : kAnyRelation;
  const Relation known = run.relations.between(a, b) & lawful;
  for (const auto& [relation, result] : cases)
    if ((known & relation) == known) return finish_step(run, result);
  for (const auto& [relation, result] : cases) {
    if ((known & relation) == 0) continue;
    Run side = run;
    const bool are_equal = (known & relation & other_than(kEqual)) == 0;
    if (side.relations.narrow(a, b, relation & lawful) && (!are_equal || equate_hashes(side, a, b)))
      finish_step(forks_.emplace_back(std::move(side)), result);
  }
  run.config.ends({.kind = semantics::OutcomeKind::infeasible});
  return true;
}

bool OpaqueSteps::equate_hashes(Run& run, std::size_t a, std::size_t b) {
  if (!has_hashed_ || !keeps_finer_facts(world_.surface())) return true;
  const Formula agree = world_.terms().equal(run.elements[a].hash, run.elements[b].hash);
  const guard::Verdict found = world_.machine().oracle().ask(run.config.path, agree);
  if (found.answer == guard::Answer::sat)
    run.config.path = run.config.path.with(agree, found.model);
  return found.may_hold();
}

bool OpaqueSteps::look_into(Run& run, Location object) {
  if (!run.is_opaque(object)) return false;
  refuse(run, Rule::arguments_are_symbolic, "depends on the contents of", object);
  run.obstacle->is_out_of_scope = is_callers_data(world_, class_of(run, object));
  return true;
}

const ClassFacts& OpaqueSteps::class_of(const Run& run, Location object) {
  return world_.facts(run.config.heap[object].of);
}

bool OpaqueSteps::refuse(Run& run, Rule rule, std::string_view why, Location object) {
  const ClassFacts& c = class_of(run, object);
  std::string name =
      c.name == kElement ? "an element" : "the caller's " + drivers::short_name(c.name);
  if (c.is_builder || c.name == classfile::kString) name = "a string";
  run.give_up(rule, fmt::format("{} {}", why, name));
  run.looked_into = c.name;
  return true;
}

}  // namespace heapsum::closure
