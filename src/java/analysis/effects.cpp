// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/effects.hpp>

#include <algorithm>

#include <heapsum/analysis/jdk.hpp>

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

void add_call(Code& code, const Point& at, Effects& all) {
  const Function* function = code.function(at);
  all.creates_function |= function != nullptr;
  if (function == nullptr && !is_call(at.op())) {
    all.has_other_call_site = true;
    return;
  }
  const classfile::MethodRef& ref = function != nullptr ? *function->target : at.called();
  if (ref.name == "desiredAssertionStatus" && ref.owner.name == "java/lang/Class") return;
  if (function != nullptr && ref.name == "<init>") all.allocated.emplace(ref.owner.name);
  const auto resolved =
      code.is_jdks(ref.owner.name)
          ? std::nullopt
          : code.dispatch(ref, function != nullptr ? function->call : at.op()).resolved;
  if (!resolved || code.is_jdks(resolved->owner->name)) all.foreign_calls.emplace_back(at, &ref);
  all.calls_abstract |= resolved && !resolved->method->code;
}

void add_effects(Code& code, const std::vector<Point>& points, Effects& all) {
  for (const Point& at : points) {
    const Opcode op = at.op();
    if (is_within(op, Opcode::iaload, Opcode::saload)) all.element_reads.push_back(at);
    if (is_within(op, Opcode::iastore, Opcode::sastore)) all.element_stores.push_back(at);
    if (is_within(op, Opcode::invokevirtual, Opcode::invokedynamic)) add_call(code, at, all);
    if (op == Opcode::new_)
      all.allocated.insert(name_of(*type_of(at.in, static_cast<Def>(at.index))));
    if (!is_within(op, Opcode::getstatic, Opcode::putfield) ||
        at.field().name == classfile::kAssertionsOff)
      continue;
    const auto place = code.hierarchy().field(at.field());
    all.has_missing_field |= !place;
    if (place)
      (op == Opcode::getstatic || op == Opcode::getfield ? all.reads : all.writes)
          .push_back({at, *place});
  }
}

/// A condition lies between the test of the flag and the allocation of the error.
std::vector<Point> conditions_of_assertions(const MethodPlace& method) {
  std::vector<Point> all;
  std::size_t depth = 0;  // a switch expression in a condition may have an assertion of its own
  for (const Point& at : points_of(method)) {
    if (at.op() == Opcode::getstatic && at.field().name == classfile::kAssertionsOff) ++depth;
    if (depth > 0 && at.op() == Opcode::new_ &&
        type_of(method, static_cast<Def>(at.index))->class_name == "java/lang/AssertionError")
      --depth;
    if (depth > 0) all.push_back(at);
  }
  return all;
}

/// The first operand is an object that this run of the method has allocated or is constructing, or one that such a call returned.
bool has_new_subject(Code& code, const Point& at, std::string_view factories = {}) {
  if (at.op() == Opcode::putstatic || at.op() == Opcode::invokedynamic || code.operands(at).empty())
    return false;
  return std::ranges::all_of(code.operands(at)[0].defs, [&](Def def) {
    if (def < 0) return def == parameter(0) && at.in.method->name == "<init>";
    const Point from = at.def(def);
    return is_within(from.op(), Opcode::new_, Opcode::anewarray) ||
           (is_call(from.op()) && is_among(from.called().name, factories));
  });
}

}  // namespace

Effects own_effects(Code& code, const std::vector<Point>& points) {
  Effects all;
  add_effects(code, points, all);
  return all;
}

Effects own_effects(Code& code, const std::vector<MethodPlace>& methods) {
  Effects all;
  for (const MethodPlace& m : methods) add_effects(code, points_of(m), all);
  return all;
}

Answer<Effects> effects(CallGraph& code, const std::vector<Point>& points, const Reach& how) {
  const auto [methods, is_complete] = code.reached_by(points, how);
  Effects all = own_effects(code, points);
  for (const MethodPlace& m : methods) add_effects(code, points_of(m), all);
  return {std::move(all), is_complete};
}

Answer<bool> assertion_effects(CallGraph& code, const MethodPlace& method, Edges edges) {
  constexpr std::size_t kMostMethods = 200;
  const std::vector<Point> conditions = conditions_of_assertions(method);
  if (conditions.empty()) return {false};
  if (std::ranges::any_of(conditions, [](const Point& at) {
        return is_within(at.op(), Opcode::istore, Opcode::astore) || at.op() == Opcode::iinc;
      }))
    return {true};
  // An initializer that fills its own class leaves the same behind whenever it runs.
  const auto lasts = [&](const Point& at) {
    if (at.op() == Opcode::putstatic)
      return at.in.method->name != "<clinit>" || at.field().owner.name != at.in.owner->name;
    return at.in.method == method.method || !has_new_subject(code, at);
  };
  const auto changes_subject = [&](const auto& call) {
    const auto& [at, ref] = call;
    const std::string owner(ref->owner.name);
    if (is_among(ref->name, "next previous"))
      return at.in.method == method.method || !has_new_subject(code, at, "*terator");
    if (ref->name == "<init>" || is_in(owner, "java/lang/", "Math")) return ref->name == "random";
    const Use use = use_of(code.hierarchy(), owner, *ref);
    return use == Use::unknown || use == Use::copies_into || ref->name == "toArray" ||
           (use == Use::writes && lasts(at));
  };
  const auto [all, is_complete] = effects(code, conditions, {edges, kMostMethods});
  return {std::ranges::any_of(all.writes, lasts, &FieldAccess::at) ||
              std::ranges::any_of(all.element_stores, lasts) ||
              std::ranges::any_of(all.foreign_calls, changes_subject),
          is_complete && !all.calls_abstract && !all.has_missing_field};
}

}  // namespace heapsum::analysis
