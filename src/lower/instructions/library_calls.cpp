// SPDX-License-Identifier: Apache-2.0
// What a call implies beside running its method: for the classes of input objects, and for the facts that are trusted.
#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <map>

#include "instructions.hpp"

namespace heapsum::lower {

/// Math promises a result within 1 ulp of the exact one, or 2.5 for the hyperbolic functions. For a constant argument
/// that narrows the symbolic result of a native function (models/texts/math.txt).
void narrow_result(Body& b, const MethodRef& ref, const std::vector<Value>& values) {
  static const std::map<std::string_view, double (*)(double)> kFunctions{
      {"sin", std::sin},     {"cos", std::cos},     {"tan", std::tan},   {"asin", std::asin},
      {"acos", std::acos},   {"atan", std::atan},   {"log", std::log},   {"log10", std::log10},
      {"log1p", std::log1p}, {"expm1", std::expm1}, {"sinh", std::sinh}, {"cosh", std::cosh},
      {"tanh", std::tanh}};
  constexpr double kMargin =
      0x1p-48;  // at least 16 ulps, which covers the error of the C library too
  const std::string strict = "java/lang/StrictMath";
  const auto function = kFunctions.find(ref.name);
  if (function == kFunctions.end() || !b.method.is_symbolic() ||
      (ref.owner.name != strict && ref.owner.name != "java/lang/Math"))
    return;
  const auto* given = std::get_if<syntax::Decimal>(&values[0].node);
  const auto original = b.hierarchy.method(strict, ref.name, ref.descriptor);
  if (values[0].how != Value::How::constant || given == nullptr || !original ||
      original->method->code)
    return;
  const double near = function->second(std::bit_cast<double>(given->bits));
  if (!std::isnormal(near * kMargin)) return;
  std::vector<Value> all{b.stack.pop()};
  for (const double side : {-kMargin, kMargin}) {
    const auto bits = std::bit_cast<std::int64_t>(near + side * std::abs(near));
    all.push_back(b.expr.constant(all[0].type, syntax::Decimal{bits, FloatFormat::double_}));
  }
  call_model(b, ref, {strict, "within", "(DDD)D"}, all);
}

/// An input array may be one of a subclass, and the JDK may store into it.
void note_stores(Body& b, const Instruction& i, const MethodRef& ref) {
  constexpr auto kReaders = std::to_array<std::string_view>(
      {"toString", "deepToString", "equals", "deepEquals", "hashCode", "deepHashCode", "hash",
       "copyOf", "copyOfRange", "sort", "stream", "binarySearch", "format", "printf", "join", "of",
       "requireNonNull"});
  if (b.method.is_of_driver()) return;
  if (!classfile::is_of_the_runtime(ref.owner.name) || std::ranges::count(kReaders, ref.name) > 0)
    return;
  const auto& parameters = ref.type->parameters;
  std::size_t word = i.opcode == Opcode::invokestatic ? 0 : 1;
  for (std::size_t n = 0; n < parameters.size(); word += parameters[n++].slots()) {
    const std::string of = b.stack.below_top(parameters.size() - 1 - n).type.of;
    const bool is_target = ref.name == "arraycopy" ? n == 2 : parameters[n].is_array();
    if (!is_target || !of.starts_with("[L")) continue;
    b.symbols.note(fmt::format("may store {} {} {}", i.pc, word, of),
                   [of, word, pc = i.pc](World& w, const MethodPlace& in) {
                     if (w.assumed.may_be_input(*in.method, pc, word))
                       w.arrays.stores_into(name_of(element_of(of)));
                   });
  }
}

/// `new AssertionError(o)` calls o.toString(). A failed `assert` ends the path in any case, so it needs no message.
void make_message(Body& b, const MethodRef& ref) {
  if (ref.owner.name != "java/lang/AssertionError" || ref.name != "<init>" ||
      ref.descriptor != "(Ljava/lang/Object;)V" || b.stack.below_top(0).type.of == kString ||
      b.hierarchy.find(std::string(kString)).file == nullptr)
    return;
  if (const Type& on = b.stack.below_top(1).type;
      on.kind == Type::Kind::fresh && is_assert(b.method, on.made_at))
    return;
  b.stack.spill_effects();
  const Value given = b.stack.below_top(0) = b.stack.in_variable(b.stack.below_top(0));
  const Member by =
      b.symbols.model({std::string(kString), "valueOf", "(Ljava/lang/Object;)Ljava/lang/String;"});
  b.stack.emit(b.expr.invoked(by, object(std::string(kString)), {given}).expr);
}

/// a.compareTo(b), where the types of the source promise that b fits.
void assume_comparable(Body& b, const MethodRef& ref) {
  const bool is_of_enums = ref.owner.name == kEnum && ref.descriptor == "(Ljava/lang/Enum;)I";
  const bool is_of_objects =
      ref.owner.name == "java/lang/Comparable" && ref.descriptor == "(Ljava/lang/Object;)I";
  if (ref.name != "compareTo" || !(is_of_enums || is_of_objects) ||
      !b.types.are_comparable(b.stack.below_top(1), b.stack.below_top(0)))
    return;
  const Member by =
      is_of_objects
          ? b.symbols.member("comparable", [](World& w) { return w.fitting.comparable(); })
          : b.symbols.model(
                {std::string(kEnum), "assume-one", "(Ljava/lang/Enum;Ljava/lang/Enum;)V"});
  b.stack.spill_effects();
  for (const std::size_t depth : {1U, 0U})
    b.stack.below_top(depth) = b.stack.in_variable(b.stack.below_top(depth));
  b.stack.emit(b.expr.invoked(by, kBoolean, {b.stack.below_top(1), b.stack.below_top(0)}).expr);
}

/// The receiver is on top of the stack.
void dispatch(Body& b, const MethodRef& ref) {
  const std::string of(ref.owner.name);
  const auto place = b.hierarchy.method(of, ref.name, ref.descriptor);
  if (!b.method.has_input() || of.starts_with('[') || !place || place->method->flags.is_private())
    return;
  const classfile::ClassFile* file = b.hierarchy.find(of).file;
  const bool is_own =
      !classfile::is_of_the_runtime(of) && file != nullptr && !of.starts_with("heapsum/Jml");
  const bool is_open = is_own ? !file->flags.is_final() && !file->flags.is_enum() &&
                                    file->permitted_subclasses.empty()
                              : of == kObject || of == "java/lang/Comparable";
  if (is_open && !place->method->flags.is_final())
    b.symbols.trust(assumptions::Trust::closed_world, classfile::java_name(of));
  if (!place->method->flags.is_final()) b.stack.push(b.refs.receiver_for(b.stack.pop(), ref));
}

}  // namespace heapsum::lower
