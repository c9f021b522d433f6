// SPDX-License-Identifier: Apache-2.0
// The hooks that a call outside the program may use, from the table of the JDK and the operands of the call.
#include <algorithm>

#include <heapsum/analysis/jdk.hpp>

#include "callbacks.hpp"

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

bool has_inert_type(const Point& at, Def def) {
  if (def >= 0 && (at.def(def).op() == Opcode::aconst_null || at.def(def).op() == Opcode::newarray))
    return true;
  const auto type = type_of(at.in, def);
  return type && is_inert(*type);
}

/// The array is allocated for this call alone, as for varargs, and gets only inert elements.
bool is_inert_array(Code& code, const Point& call, Def def) {
  if (def < 0 || call.def(def).op() != Opcode::anewarray) return false;
  return std::ranges::all_of(code.flow(call.in).uses(def), [&](const Operand& use) {
    const Point store{call.in, use.at};
    return use.at == call.index ||
           (store.op() == Opcode::aastore && use.word == 0 &&
            std::ranges::all_of(code.operands(store)[2].defs,
                                [&](Def value) { return has_inert_type(store, value); }));
  });
}

/// The object of `new` holds nothing yet, but that of `super(...)` is the program's.
std::vector<bool> inert_operands(Code& code, const Point& at) {
  std::vector<bool> all;
  for (const classfile::FieldType& type : at.operand_types()) {
    const bool is_constructed = all.empty() && is_call(at.op()) && at.called().name == "<init>";
    all.push_back(is_inert(type) ||
                  std::ranges::all_of(code.operands(at)[all.size()].defs, [&](Def def) {
                    return (is_constructed && def >= 0) || has_inert_type(at, def) ||
                           is_inert_array(code, at, def);
                  }));
  }
  return all;
}

bool is_described(const std::string& owner, const classfile::MethodRef& ref) {
  if (owner == classfile::kEnum && ref.name == "valueOf") return false;
  return is_listed(owner, JdkClass::described) || is_self_contained(ref);
}

/// The call passes objects on, and runs no method of them.
bool only_passes_on(const std::string& owner, const classfile::MethodRef& ref) {
  if (is_listed(owner, JdkClass::root)) return is_among(ref.name, "<init> name ordinal getClass");
  return is_self_contained(ref) || is_null_check(ref) ||
         (is_in(owner, "java/util/", "Arrays Collections") &&
          is_among(ref.name, "asList unmodifiable* singleton* copyOf*"));
}

/// Returns the first class that declares a method which the call may select, and that is not an own one.
std::string foreign_owner(Code& code, const classfile::MethodRef& ref, Opcode op) {
  if (ref.owner.type.is_array()) return {};
  if (!code.is_own(ref.owner.name)) return std::string(ref.owner.name);
  const Dispatch& found = code.dispatch(ref, op);
  if (!found.resolved) return std::string(ref.owner.name);
  if (!code.is_own(found.resolved->owner->name)) return found.resolved->owner->name;
  for (const Dispatch::Selected& one : found.selected)
    if (!code.is_own(one.method.owner->name)) return one.method.owner->name;
  return {};
}

}  // namespace

Hooks Callbacks::hooks_declared_by(const Klass& type, std::string_view name) {
  using enum Hook;
  const std::string& owner = type.name;
  if (type.missing) return Hooks::all();
  if (name == "toString") return {text};
  if (name == "hashCode") return {text, comparison};
  if (name == "equals" || name == "compareTo") return {comparison};
  if (is_in(owner, "java/util/", "Comparator function/*")) return {function};
  if (is_in(owner, "java/",
            "lang/Iterable *terator util/PrimitiveIterator* util/Spliterator* util/Enumeration"))
    return {iteration};
  if (is_container(code_.hierarchy(), owner)) return {container};
  const bool is_task =
      !classfile::is_of_the_runtime(owner) ||
      is_in(owner, "java/", "lang/Object lang/Runnable *Closeable util/concurrent/Callable");
  return {is_task ? task : value};
}

/// A container of the program hands the JDK iterators of the program.
Hooks Callbacks::with_iteration(Hooks hooks) {
  const bool has_containers =
      !code_.subtypes("java/util/Collection").empty() || !code_.subtypes("java/util/Map").empty();
  return hooks.has(Hook::container) && has_containers ? hooks.with({Hook::iteration}) : hooks;
}

Hooks Callbacks::hooks_used_by(const std::string& owner, const classfile::MethodRef& ref,
                               const std::vector<bool>& is_inert) {
  using enum Hook;
  const Hooks printing{text, container, value}, comparing{comparison, function, container, value};
  const auto arguments = is_inert.end() - ref.type->parameter_slots();
  const bool has_inert_arguments = std::all_of(arguments, is_inert.end(), std::identity());
  const Klass& type = code_.hierarchy().find(owner);
  // A stream may have any stage, and so may the iterator of one.
  if (owner.starts_with("java/util/stream/") || ref.descriptor.contains("/Iterable;") ||
      ref.descriptor.contains("/Enumeration;") || ref.descriptor.contains("/Supplier;"))
    return printing.with(comparing).with({iteration, task});
  if (owner == "java/io/PrintStream" || is_among(owner, "*Exception *Error *Throwable"))
    return has_inert_arguments && (ref.name == "<init>" || owner.ends_with("Stream")) ? Hooks{value}
                                                                                      : printing;
  if (is_listed(ref.name, JdkMethod::prints) || owner == "java/util/StringJoiner") return printing;
  if (owner.ends_with("List") && is_listed(ref.name, JdkMethod::moves_elements)) return {container};
  if (owner.ends_with("Map") && is_among(ref.name, "get put") && arguments != is_inert.end() &&
      *arguments)
    return {container, function};
  const Hooks own = hooks_declared_by(type, ref.name);
  if (own.has(task) && owner != classfile::kObject) return Hooks::all();
  // A CharSequence is read by toString, and Set.of prints an element that it gets twice.
  const bool may_print = ref.descriptor.contains("/CharSequence;") || ref.name.starts_with("of");
  return comparing.with(own.without({text})).with(may_print ? printing : Hooks{});
}

ForeignCall Callbacks::foreign_call(const classfile::MethodRef& ref, Opcode op,
                                    const std::vector<bool>& is_inert) {
  const std::string owner = foreign_owner(code_, ref, op);
  if (owner.empty() || only_passes_on(owner, ref)) return {};
  ForeignCall call{{}, is_described(owner, ref)};
  if (!std::ranges::all_of(is_inert, std::identity()))
    call.hooks =
        call.is_described ? with_iteration(hooks_used_by(owner, ref, is_inert)) : Hooks::all();
  return call;
}

ForeignCall Callbacks::foreign_call(const Function& function) {
  const classfile::MethodRef& ref = *function.target;
  std::vector<bool> inert;
  if (function.call != Opcode::invokestatic)
    inert.push_back(ref.name == "<init>" || is_inert(ref.owner.type));
  for (const classfile::FieldType& p : ref.type->parameters)
    inert.insert(inert.end(), p.slots(), is_inert(p));
  return foreign_call(ref, function.call, inert);
}

ForeignCall Callbacks::foreign_call(const Point& at) {
  using enum Hook;
  if (const Function* made = code_.function(at)) return foreign_call(*made);
  if (is_call(at.op()))
    return foreign_owner(code_, at.called(), at.op()).empty()
               ? ForeignCall{}
               : foreign_call(at.called(), at.op(), inert_operands(code_, at));
  const auto& site = classfile::constant_of<classfile::InvokeDynamic>(at.file(), at.instruction());
  const classfile::MethodRef* linker = bootstrap_of(at.file(), site);
  const std::string_view by = linker == nullptr ? "" : linker->owner.name;
  if (!is_in(by, "java/lang/",
             "invoke/StringConcatFactory runtime/ObjectMethods runtime/SwitchBootstraps"))
    return {Hooks::all(), false};
  if (by.ends_with("Bootstraps") || std::ranges::all_of(inert_operands(code_, at), std::identity()))
    return {};
  const Hooks first =
      is_among(site.name, "equals hashCode") ? Hooks{comparison, function} : Hooks{text};
  return {with_iteration(first.with({container, value}))};
}

}  // namespace heapsum::analysis
