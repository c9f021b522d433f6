// SPDX-License-Identifier: Apache-2.0
// What a call implies beside running its method: for the classes of input objects, and for the facts that are trusted.
#include <algorithm>
#include <bit>
#include <cmath>
#include <map>

#include "calls.hpp"

namespace heapsum::lower {

/// Math promises a result within 1 ulp of the exact one, or 2.5 for the hyperbolic functions. For a constant argument
/// that narrows the symbolic result of a native function (models/texts/math.txt).
void CallInstructions::narrow_result(const classfile::MethodRef& ref,
                                     const std::vector<Value>& values) {
  static const std::map<std::string_view, double (*)(double)> kFunctions{
      {"sin", std::sin},     {"cos", std::cos},     {"tan", std::tan},   {"asin", std::asin},
      {"acos", std::acos},   {"atan", std::atan},   {"log", std::log},   {"log10", std::log10},
      {"log1p", std::log1p}, {"expm1", std::expm1}, {"sinh", std::sinh}, {"cosh", std::cosh},
      {"tanh", std::tanh}};
  constexpr double kMargin =
      0x1p-48;  // at least 16 ulps, which covers the error of the C library too
  const std::string strict = "java/lang/StrictMath";
  const auto function = kFunctions.find(ref.name);
  if (function == kFunctions.end() || !method_.world.entry.has_input() ||
      (ref.owner.name != strict && ref.owner.name != "java/lang/Math"))
    return;
  const auto* given = std::get_if<syntax::Decimal>(&values[0].node);
  const auto original = method_.world.hierarchy.method(strict, ref.name, ref.descriptor);
  if (values[0].how != Value::How::constant || given == nullptr || !original ||
      original->method->code)
    return;
  const double near = function->second(std::bit_cast<double>(given->bits));
  if (!std::isnormal(near * kMargin)) return;
  std::vector<Value> all{stack_.pop()};
  for (const double side : {-kMargin, kMargin}) {
    const auto bits = std::bit_cast<std::int64_t>(near + side * std::abs(near));
    all.push_back(expr_.constant(all[0].type, syntax::Decimal{bits, FloatFormat::double_}));
  }
  call_model(ref, {strict, "within", "(DDD)D"}, all);
}

/// An input array may be one of a subclass, and the JDK may store into it.
void CallInstructions::note_stores(const classfile::Instruction& i,
                                   const classfile::MethodRef& ref) {
  constexpr auto kReaders = std::to_array<std::string_view>(
      {"toString", "deepToString", "equals", "deepEquals", "hashCode", "deepHashCode", "hash",
       "copyOf", "copyOfRange", "sort", "stream", "binarySearch", "format", "printf", "join", "of",
       "requireNonNull"});
  if (!classfile::is_of_the_runtime(ref.owner.name) || std::ranges::count(kReaders, ref.name) > 0)
    return;
  const auto& parameters = ref.type->parameters;
  std::size_t word = i.opcode == classfile::Opcode::invokestatic ? 0 : 1;
  for (std::size_t n = 0; n < parameters.size(); word += parameters[n++].slots()) {
    const std::string of = stack_.below_top(parameters.size() - 1 - n).type.of;
    const bool is_target = ref.name == "arraycopy" ? n == 2 : parameters[n].is_array();
    if (is_target && of.starts_with("[L") &&
        method_.world.assumed.may_be_input(method_.declared(), i.pc, word))
      method_.world.arrays.stores_into(name_of(element_of(of)));
  }
}

/// `new AssertionError(o)` calls o.toString(). A failed `assert` ends the path in any case, so it needs no message.
void CallInstructions::make_message(const classfile::MethodRef& ref) {
  if (ref.owner.name != "java/lang/AssertionError" || ref.name != "<init>" ||
      ref.descriptor != "(Ljava/lang/Object;)V" || stack_.below_top(0).type.of == kString ||
      method_.world.hierarchy.find(std::string(kString)).file == nullptr)
    return;
  if (const Type& on = stack_.below_top(1).type;
      on.kind == Type::Kind::fresh && is_assert(on.made_at))
    return;
  stack_.spill_effects();
  const Value given = stack_.below_top(0) = stack_.in_variable(stack_.below_top(0));
  World& world = method_.world;
  expr_.may_throw();
  stack_.emit(expr_.called(
      expr_.constant({}, syntax::Variable{world.classes.home(std::string(kString)).name}),
      world.models.called(std::string(kString), "valueOf",
                          "(Ljava/lang/Object;)Ljava/lang/String;"),
      {expr_.coerced(given, object(std::string(kObject)))}));
}

/// The receiver is on top of the stack.
void CallInstructions::dispatch(const classfile::MethodRef& ref) {
  World& world = method_.world;
  const std::string of(ref.owner.name);
  const auto place = world.hierarchy.method(of, ref.name, ref.descriptor);
  if (!world.entry.has_input() || of.starts_with('[') || !place ||
      place->method->flags.is_private())
    return;
  const classfile::ClassFile* file = world.hierarchy.find(of).file;
  const bool is_own =
      !classfile::is_of_the_runtime(of) && file != nullptr && !of.starts_with("heapsum/Jml");
  const bool is_open = is_own ? !file->flags.is_final() && !file->flags.is_enum() &&
                                    file->permitted_subclasses.empty()
                              : of == kObject || of == "java/lang/Comparable";
  if (is_open && !place->method->flags.is_final())
    world.remarks.trust(assumptions::Trust::closed_world, classfile::java_name(of));
  if (!place->method->flags.is_final()) stack_.push(refs_.receiver_for(stack_.pop(), ref));
}

}  // namespace heapsum::lower
