// SPDX-License-Identifier: Apache-2.0
// Only the JDK's code reads inherited elements. So it is enough to know each instruction at which the JDK gets an heir, or a
// container that may hold one. If there is none but the listed calls, nothing else that the JDK returns holds an heir.
#include "inherited.hpp"

#include <algorithm>

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

class HeirUses {
 public:
  HeirUses(OwnCode& code, const Klass& heir, const Readers& readers)
      : code_(code),
        hierarchy_(code.hierarchy()),
        heir_(heir),
        readers_(readers),
        calls_{source_supertype(hierarchy_, heir)} {}

  std::optional<ContainerCalls> all() && {
    for (const classfile::Method* method : readers_) {
      const OwnMethod* m = code_.method(method);
      if (m == nullptr || !m->flow.is_understood() || takes_entry(*m)) return {};
      for (At at{m, 0}; at.index < m->code().size(); ++at.index)
        if (!add(at)) return {};
    }
    return std::move(calls_);
  }

 private:
  /// The JDK passes an inherited entry to an override, as to removeEldestEntry.
  bool takes_entry(const OwnMethod& m) {
    return m.is_callback && hierarchy_.is_below(m.place.owner->name, heir_.name) &&
           m.place.method->descriptor.starts_with("(Ljava/util/Map$Entry;") &&
           !uses_of(m, parameter(1)).empty();
  }

  /// Returns false if the instruction may give the JDK an heir in a way that is not followed.
  bool add(const At& at) {
    if (at.op() == Opcode::getfield && !code_.field(at))
      return at.operands().empty() || !may_hold(at, 0);
    if (at.op() == Opcode::invokedynamic) return is_harmless_site(at);
    if (!is_call(at.op()) || at.operands().empty() || is_null_check(at.called())) return true;
    if (code_.callees(at).library.empty()) return true;
    const bool has_receiver = at.op() != Opcode::invokestatic;
    std::size_t word = has_receiver ? 1 : 0;
    for (const classfile::FieldType& type : at.called().type->parameters) {
      if (may_hold(erased(type)) && may_hold(at, word)) return false;
      word += type.slots();
    }
    const std::string owner(at.called().owner.name);
    if (!has_receiver || at.called().name == "<init>" || !may_hold({.name = owner}) ||
        !may_hold(at, 0))
      return true;
    // The JDK does not look into an heir that it only counts or returns.
    if (!may_be_heir(at)) return is_shallow(at);
    calls_.all.push_back(at);
    return true;
  }

  /// The body of an own lambda is a reader itself, but the JDK gets its result.
  bool is_harmless_site(const At& at) {
    if (const OwnLambda* lambda = code_.lambda(at)) {
      const classfile::MethodRef& ref = *lambda->target;
      const auto holds = [&](const classfile::FieldType& type) { return may_hold(erased(type)); };
      const GenericType owner{.name = std::string(ref.owner.name)};
      if (code_.callees(ref, lambda->call).library.empty())
        return ref.name == "<init>" || !ref.type->returns || !holds(*ref.type->returns);
      return std::ranges::none_of(ref.type->parameters, holds) &&
             (lambda->call == Opcode::invokestatic || ref.name == "<init>" || !may_hold(owner));
    }
    // The generated methods of a record read its fields.
    const Klass* in = at.in->place.owner;
    if (in->super == "java/lang/Record" &&
        std::ranges::any_of(in->file->fields, [&](const classfile::Field& field) {
          return may_hold(source_type(hierarchy_, FieldPlace{in, &field}));
        }))
      return false;
    for (std::size_t word = 0; word < at.operands().size(); ++word)
      if (may_hold(at, word)) return false;
    return true;
  }

  bool is_shallow(const At& at) {
    const std::string_view name = at.called().name;
    if (is_among(name, "size isEmpty hasNext")) return true;
    return std::ranges::all_of(at.operands()[0].defs, [&](Def def) {
      const GenericType type = type_of(*at.in, def);
      // A lookup compares the keys.
      const bool has_plain_keys = type.arguments.size() != 2 || !may_hold(type.arguments[0]);
      return has_plain_keys && name != "remove" && taken_type(type, at.called());
    });
  }

  bool may_be_heir(const At& at) {
    return std::ranges::any_of(at.operands()[0].defs, [&](Def def) {
      const GenericType type = type_of(*at.in, def);
      return type.dimensions == 0 && is_related(type.name);
    });
  }

  bool is_related(const std::string& type) {
    return std::ranges::any_of(code_.subtypes(heir_.name),
                               [&](const Klass* k) { return hierarchy_.is_below(k->name, type); });
  }

  /// A value of the type may be an heir, or a JDK object or an array with one inside.
  bool may_hold(const GenericType& type) {
    if (type.name.size() == 1 && !code_.is_own(type.name)) return false;  // a primitive
    if (code_.is_own(type.name))
      return is_related(type.name) ||
             std::ranges::any_of(hierarchy_.above_of(type.name), [&](const Klass* k) {
               return !code_.is_own(k->name) && k->file != nullptr &&
                      !k->file->flags.is_interface() && k->name != classfile::kEnum &&
                      is_generic(hierarchy_, *k);
             });
    if (is_value_class(type.name)) return false;
    if (type.arguments.empty())
      return is_related(type.name) || is_generic(hierarchy_, hierarchy_.find(type.name));
    // The elements of an heir are collections, so it is not a Map<String, String>.
    return std::ranges::any_of(type.arguments, [&](const GenericType& argument) {
      return may_hold(argument) ||
             (is_related(type.name) && is_container(hierarchy_, argument.name));
    });
  }

  bool may_hold(const At& at, std::size_t word) {
    // An object under construction is not an input.
    if (at.in->is_constructing && at.in->is_this(at.operands()[word])) return false;
    return std::ranges::any_of(at.operands()[word].defs,
                               [&](Def def) { return may_hold(type_of(*at.in, def)); });
  }

  /// Returns the declared type, or a primitive one for a value that cannot hold an heir of the input.
  GenericType type_of(const OwnMethod& m, Def def, int depth = 0) {
    constexpr int kDeepest = 8;
    GenericType nothing{.name = "I"}, anything{.name = std::string(kObject)};
    if (const auto n = m.parameter_number(def)) return source_type(hierarchy_, m.place, *n);
    if (def == parameter(0)) return {.name = m.place.owner->name};
    if (def < 0 || depth > kDeepest) return anything;
    const At at = At{&m, 0}.def(def);
    if (at.op() == Opcode::getfield || at.op() == Opcode::getstatic) {
      const auto field = code_.field(at);
      return field ? source_type(hierarchy_, *field)
                   : erased(field_of(m.file(), at.instruction()).type);
    }
    if (at.op() == Opcode::anewarray || at.op() == Opcode::multianewarray)
      return is_filled_without_heir(at, depth) ? nothing : anything;
    const bool is_element = at.instruction().opcode == Opcode::aaload;
    if (!is_element && !is_call(at.op())) return nothing;
    if (!is_element && may_return_own_value(at)) return erased(*at.called().type->returns);
    if (at.op() == Opcode::invokestatic) return nothing;
    if (at.operands()[0].defs.size() != 1) return anything;
    GenericType from = type_of(m, *at.operands()[0].defs.begin(), depth + 1);
    // A JDK class without type arguments may hold any object, as an EventObject does.
    if (!may_hold(from))
      return is_element || from.name == nothing.name || !from.arguments.empty()
                 ? nothing
                 : erased(*at.called().type->returns);
    if (is_element) return from.dimensions-- > 0 ? from : anything;
    // StandIn follows what an heir returns.
    return is_related(from.name) && code_.is_own(from.name)
               ? nothing
               : taken_type(from, at.called()).value_or(anything);
  }

  /// The result does not come from the JDK alone.
  bool may_return_own_value(const At& at) {
    const Callees& callees = code_.callees(at);
    return callees.library.empty() || is_null_check(at.called()) ||
           std::ranges::any_of(
               callees.own, [&](const OwnMethod* m) { return readers_.contains(m->place.method); });
  }

  /// The array has variable arguments.
  bool is_filled_without_heir(const At& array, int depth) {
    const auto uses = uses_of(*array.in, static_cast<Def>(array.index));
    return std::ranges::all_of(uses, [&](const auto& use) {
      const auto& [at, word] = use;
      if (at.instruction().opcode != Opcode::aastore)
        return is_call(at.op()) && code_.callees(at).own.empty();
      return word == 0 && std::ranges::none_of(at.operands()[2].defs, [&](Def def) {
               return may_hold(type_of(*array.in, def, depth + 1));
             });
    });
  }

  OwnCode& code_;
  Hierarchy& hierarchy_;
  const Klass& heir_;
  const Readers& readers_;
  ContainerCalls calls_;
};

}  // namespace

std::optional<ContainerCalls> inherited_calls(OwnCode& code, const Klass& heir,
                                              const Readers& readers) {
  return HeirUses(code, heir, readers).all();
}

}  // namespace heapsum::assumptions
