// SPDX-License-Identifier: Apache-2.0
// What a call implies beside running its method: for the classes of input objects, and for the facts that are trusted.
#include <algorithm>
#include <array>

#include "instructions.hpp"

namespace heapsum::lower {

/// An input array may be one of a subclass, and the JDK may store into it.
void note_stores(Body& b, const Instruction& i, const MethodRef& ref) {
  constexpr auto kReaders = std::to_array<std::string_view>(
      {"toString", "deepToString", "equals", "deepEquals", "hashCode", "deepHashCode", "hash",
       "copyOf", "copyOfRange", "sort", "stream", "binarySearch", "format", "printf", "join", "of",
       "requireNonNull"});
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
                     if (!w.part.is_stored_ && w.assumed.may_be_input(*in.method, pc, word))
                       w.arrays.stores_into(name_of(element_of(of)));
                   });
  }
}

/// `new AssertionError(o)` calls o.toString(). A failed `assert` ends the path in any case, so it needs no message.
std::optional<Value> make_message(Body& b, const Instruction& i, const MethodRef& ref) {
  if (ref.owner.name != "java/lang/AssertionError" || ref.name != "<init>" ||
      ref.descriptor != "(Ljava/lang/Object;)V" || b.stack.below_top(0).type.of == kString ||
      b.hierarchy.find(std::string(kString)).file == nullptr)
    return {};
  const classfile::Code& code = b.method.code();
  const std::size_t next = code.index_of(i.pc) + 1;
  const bool is_thrown =
      next < code.instructions.size() && code.instructions[next].opcode == Opcode::athrow;
  if (const Type& on = b.stack.below_top(1).type;
      is_thrown && on.kind == Type::Kind::fresh && is_assert(b.method, on.made_at))
    return {};
  b.stack.spill_effects();
  const Value given = b.stack.below_top(0) = b.stack.in_variable(b.stack.below_top(0));
  const Member by =
      b.symbols.model({std::string(kString), "valueOf", "(Ljava/lang/Object;)Ljava/lang/String;"});
  b.expr.may_throw();
  return b.stack.in_variable(b.expr.invoked(by, object(std::string(kString)), {given}));
}

void note_arrays_as_elements(Body& b, const Instruction& i, const MethodRef& ref) {
  const std::string_view owner = ref.owner.name;
  const bool may_compare = !classfile::is_of_the_runtime(owner) ||
                           owner == "java/lang/Comparable" ||
                           (owner.starts_with("java/util/") && ref.name != "requireNonNull");
  const auto& parameters = ref.type->parameters;
  for (std::size_t n = 0; may_compare && n < parameters.size(); ++n)
    if (parameters[n].class_name == kObject && !parameters[n].is_array() &&
        b.stack.below_top(parameters.size() - 1 - n).type.of.starts_with('['))
      b.symbols.note(
          fmt::format("array as element {}", i.pc),
          [pc = i.pc](World& w, const MethodPlace& in) { w.elements.note_array(in, pc); });
}

/// a.compareTo(b), where the types of the source promise that b fits.
void assume_comparable(Body& b, const MethodRef& ref) {
  const bool is_of_enums = ref.owner.name == kEnum && ref.descriptor == "(Ljava/lang/Enum;)I";
  const bool is_of_objects =
      ref.owner.name == "java/lang/Comparable" && ref.descriptor == "(Ljava/lang/Object;)I";
  if (ref.name != "compareTo" || !(is_of_enums || is_of_objects) ||
      !b.types.are_comparable(b.stack.below_top(1), b.stack.below_top(0)))
    return;
  const SymbolId assumption =
      b.symbols.input_hole("comparable " + std::string(ref.owner.name), [is_of_objects](World& w) {
        return call_of(is_of_objects ? w.fitting.comparable()
                                     : model_in(w, {std::string(kEnum), "assume-one",
                                                    "(Ljava/lang/Enum;Ljava/lang/Enum;)V"}));
      });
  b.stack.spill_effects();
  for (const std::size_t depth : {1U, 0U})
    b.stack.below_top(depth) = b.stack.in_variable(b.stack.below_top(depth));
  b.expr.may_throw();
  b.stack.emit(b.expr.hole(assumption,
                           {b.expr.use(b.stack.below_top(1)), b.expr.use(b.stack.below_top(0))}));
}

/// The receiver is on top of the stack.
void dispatch(Body& b, const MethodRef& ref) {
  const std::string of(ref.owner.name);
  const auto place = b.hierarchy.method(of, ref.name, ref.descriptor);
  if (!b.method.serves_inputs() || of.starts_with('[') || !place ||
      place->method->flags.is_private())
    return;
  const classfile::ClassFile* file = b.hierarchy.find(of).file;
  const bool is_own =
      !classfile::is_of_the_runtime(of) && file != nullptr && !of.starts_with("heapsum/Jml");
  const bool is_open = is_own ? !file->flags.is_final() && !file->flags.is_enum() &&
                                    file->permitted_subclasses.empty()
                              : of == kObject || of == "java/lang/Comparable";
  if (is_open && !place->method->flags.is_final())
    b.symbols.note("open " + of, [of](World& w) {
      if (w.entry.has_input())
        w.remarks.trust(assumptions::Trust::closed_world, classfile::java_name(of));
    });
  if (!place->method->flags.is_final()) b.stack.push(b.refs.receiver_for(b.stack.pop(), ref));
}

}  // namespace heapsum::lower
