// SPDX-License-Identifier: Apache-2.0
#include "elements.hpp"

#include <algorithm>
#include <tuple>

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

bool is_util(const GenericType& type, std::string_view names) {
  return type.dimensions == 0 && is_in(type.name, "java/util/", names);
}

/// Its methods add and take elements without calling them.
bool is_sequence_type(const GenericType& type) {
  return type.arguments.size() == 1 &&
         is_util(type, "List ArrayList LinkedList Vector Stack Deque ArrayDeque");
}

bool is_map_type(const GenericType& type) {
  return type.arguments.size() == 2 &&
         is_util(type, "Map HashMap LinkedHashMap SortedMap NavigableMap TreeMap");
}

/// The JDK's method only goes through its last argument, and keeps at most the elements.
bool copies_last_argument(const classfile::MethodRef& ref) {
  if (ref.owner.name == classfile::kString) return ref.name == "join";
  return is_in(ref.owner.name, "java/util/",
               "Collection List Set Map ArrayList LinkedList ArrayDeque HashSet LinkedHashSet "
               "HashMap LinkedHashMap") &&
         is_among(ref.name, "<init> addAll putAll");
}

/// The call looks for a string or a box, which is not null, among strings or boxes. All collections give the same answer then.
bool is_plain_lookup(const At& at, const GenericType& in) {
  const auto is_pooled = [](const GenericType& type) {
    return type.dimensions == 0 && is_pooled_class(type.name);
  };
  if (!is_among(at.called().name, "contains containsKey indexOf get getOrDefault") ||
      !at.called().descriptor.starts_with("(Ljava/lang/Object;") || in.arguments.empty() ||
      !std::ranges::all_of(in.arguments, is_pooled) || at.operands()[1].may_be_null)
    return false;
  return std::ranges::all_of(at.operands()[1].defs, [&](Def def) {
    if (const auto n = at.in->parameter_number(def))
      return is_pooled(erased(at.in->place.method->type->parameters[*n]));
    if (def < 0) return false;
    const At from = at.def(def);
    return is_call(from.op()) ? is_pooled(erased(*from.called().type->returns))
                              : from.op() == Opcode::ldc;
  });
}

/// Each function that returns a bool says whether a usual collection can stand for the unmodelled ones at these uses.
class StandIn {
 public:
  /// usual: an input can be this object. Any other view may fail in any call, since its source may have changed.
  enum class Kind : std::uint8_t { usual, read_only, view };

  StandIn(OwnCode& code, const Readers& readers, Kind of_elements)
      : code_(code), readers_(readers), of_elements_(of_elements) {}

  bool result(const At& at, const GenericType& type, Kind kind) {
    return value(*at.in, static_cast<Def>(at.index), type, kind);
  }

  bool use(const At& at, const GenericType& type, Kind kind) {
    if (at.op() == Opcode::areturn)
      return !at.in->is_callback && std::ranges::all_of(code_.calls(*at.in), [&](const At& caller) {
        return is_call(caller.op()) && result(caller, type, kind);
      });
    if (!is_call(at.op())) return at.op() == Opcode::ifnull || at.op() == Opcode::ifnonnull;
    const classfile::MethodRef& ref = at.called();
    if (kind == Kind::view || !code_.callees(at).library.starts_with("java/util/") ||
        std::ranges::any_of(code_.callees(at).own, [&](const OwnMethod* m) { return is_run(m); }))
      return false;
    if (is_among(ref.name, "size isEmpty hasNext") || is_plain_lookup(at, type)) return true;
    if (is_among(ref.name, "forEach stream") && has_plain_elements(type)) return true;
    if (kind == Kind::read_only ? !reads_in_order(type, ref) : !leaves_elements_alone(type, ref))
      return false;
    const auto taken = taken_type(type, ref);
    if (!taken) return is_among(ref.name, "add addFirst addLast offer push clear containsKey");
    return result(at, *taken, name_of(*ref.type->returns) == kObject ? of_elements_ : kind);
  }

 private:
  bool value(const OwnMethod& m, Def def, const GenericType& type, Kind kind) {
    if (!is_run(&m) || is_plain(type.name)) return true;
    const auto [known, is_new] = seen_.try_emplace({&m, def, kind}, type);
    if (!is_new) return is_same_type(known->second, type);
    return m.flow.is_understood() && (kind == Kind::usual || casts_only_to(m, type)) &&
           std::ranges::all_of(uses_of(m, def), [&](const auto& one) {
             const auto& [at, word] = one;
             return word == 0 && at.op() != Opcode::invokestatic ? use(at, type, kind)
                                                                 : argument(at, word, type, kind);
           });
  }

  bool argument(const At& at, std::size_t word, const GenericType& type, Kind kind) {
    if (!is_call(at.op())) return false;
    const Callees& callees = code_.callees(at);
    const bool is_copied = kind != Kind::view && has_plain_elements(type) &&
                           word + 1 == at.operands().size() && copies_last_argument(at.called());
    return (is_copied || (callees.library.empty() && !callees.is_unknown)) &&
           std::ranges::all_of(callees.own, [&](const OwnMethod* m) {
             return is_run(m) ? value(*m, parameter(word), type, kind) : is_copied;
           });
  }

  bool has_plain_elements(const GenericType& type) {
    return !type.arguments.empty() &&
           std::ranges::all_of(type.arguments, [&](const auto& of) { return is_plain(of.name); });
  }

  static bool is_same_type(const GenericType& a, const GenericType& b) {
    return a.name == b.name && std::ranges::equal(a.arguments, b.arguments, is_same_type);
  }

  [[nodiscard]] bool is_run(const OwnMethod* m) const { return readers_.contains(m->place.method); }

  /// No such object is unmodelled, and the fields of an own one have their own doubts.
  bool is_plain(const std::string& type) {
    return is_value_class(type) || (code_.is_own(type) && !is_container(code_.hierarchy(), type));
  }

  /// The value flow does not show the operand of a cast.
  bool casts_only_to(const OwnMethod& m, const GenericType& type) {
    if (!is_util(type, "List Set Map Collection Iterator")) return false;
    return std::ranges::all_of(m.code(), [&](const classfile::Instruction& i) {
      if (i.opcode != Opcode::checkcast) return true;
      const std::string to(classfile::constant_of<classfile::ClassConstant>(m.file(), i).name);
      // No iterator of the JDK is a collection, so such a cast fails for all of them alike.
      return to == type.name || is_plain(to) ||
             (is_util(type, "Iterator") && is_in(to, "java/util/", "List Set Map Collection"));
    });
  }

  /// A hash table of the input has any order. An immutable collection refuses to look for null, and has its own exception for a bad index.
  [[nodiscard]] bool reads_in_order(const GenericType& type,
                                    const classfile::MethodRef& ref) const {
    const auto catches = [](const classfile::Method* m) { return !m->code->handlers.empty(); };
    return is_among(ref.name, "iterator next keySet values") ||
           (is_util(type, "List") && ref.name == "get" && std::ranges::none_of(readers_, catches));
  }

  bool leaves_elements_alone(const GenericType& type, const classfile::MethodRef& ref) {
    if (is_map_type(type)) return is_plain(type.arguments[0].name);
    return is_sequence_type(type) || is_among(ref.name, "iterator next clear");
  }

  OwnCode& code_;
  const Readers& readers_;
  const Kind of_elements_;
  std::map<std::tuple<const OwnMethod*, Def, Kind>, GenericType> seen_{};
};

/// The instruction may put an object into a container that existed before the call.
bool may_store_element(OwnCode& code, const At& at) {
  if (at.op() == Opcode::putfield)
    return field_of(at.in->file(), at.instruction()).type.class_name == kObject;
  if (at.op() == Opcode::invokedynamic) return code.lambda(at) != nullptr;
  if (!is_call(at.op()) || is_null_check(at.called())) return false;
  const Callees& callees = code.callees(at);
  if (callees.is_unknown || callees.library.empty()) return callees.is_unknown;
  const Use use = use_of(code.hierarchy(), callees.library, at.called());
  if (use != Use::writes && use != Use::unknown) return calls_at_once(at.called());
  const auto is_new = [&](Def def) { return def >= 0 && at.def(def).op() == Opcode::new_; };
  if (at.op() != Opcode::invokestatic && std::ranges::all_of(at.operands()[0].defs, is_new))
    return false;
  return std::ranges::any_of(at.called().type->parameters, [](const classfile::FieldType& type) {
    return type.is_reference() && !is_value_class(type.class_name);
  });
}

/// Returns the type of what the instruction takes out of its first operand.
std::optional<GenericType> read_type(OwnCode& code, const At& at, const GenericType& from) {
  if (at.op() == Opcode::invokevirtual || at.op() == Opcode::invokeinterface)
    return taken_type(from, at.called());
  const auto place = at.op() == Opcode::getfield ? code.field(at) : std::nullopt;
  if (!place || place->owner->name != from.name || from.arguments.size() != 1 ||
      !place->field->signature.value_or("").starts_with('T'))
    return {};
  return from.arguments[0];
}

/// Returns the worst kind among these objects.
StandIn::Kind kind_among(OwnCode& code, Escape& escape, const std::set<SiteId>& unmodelled,
                         const Readers& readers) {
  if (unmodelled.empty()) return StandIn::Kind::usual;
  return std::ranges::all_of(unmodelled,
                             [&](SiteId id) { return is_readable(code, escape, id, readers); })
             ? StandIn::Kind::read_only
             : StandIn::Kind::view;
}

}  // namespace

std::optional<GenericType> taken_type(const GenericType& from, const classfile::MethodRef& ref) {
  if (!is_sequence_type(from) && !is_map_type(from) &&
      (from.arguments.size() != 1 ||
       !is_util(from, "Iterator Collection Queue Set HashSet LinkedHashSet TreeSet")))
    return {};
  const GenericType& element = from.arguments.back();
  if (ref.name == "iterator") return {{.name = "java/util/Iterator", .arguments = {element}}};
  if (ref.name == "values") return {{.name = "java/util/Collection", .arguments = {element}}};
  if (ref.name == "keySet") return {{.name = "java/util/Set", .arguments = {from.arguments[0]}}};
  if (ref.descriptor.ends_with(")Ljava/lang/Object;") &&
      is_among(ref.name,
               "get getFirst getLast next peek peekFirst peekLast poll pollFirst pollLast pop "
               "put putIfAbsent remove removeFirst removeLast set"))
    return element;
  return {};
}

bool may_notice_unmodelled(OwnCode& code, Escape& escape, const FieldPlace& field,
                           const Stored& stored, const Readers& readers) {
  if (stored.unmodelled.empty()) return false;
  // The generated methods of a record read its fields too.
  if (field.owner->super == "java/lang/Record" ||
      std::ranges::any_of(readers, [&](const auto* m) { return code.method(m) == nullptr; }))
    return true;
  std::set<SiteId> held;
  for (const SiteId id : escape.held_by(field.field))
    if (stored.unmodelled.contains(id)) held.insert(id);
  const GenericType type = source_type(code.hierarchy(), field);
  const StandIn::Kind kind = kind_among(code, escape, held, readers);
  StandIn stand_in(code, readers, kind_among(code, escape, stored.unmodelled, readers));
  return !std::ranges::all_of(code.loads(field.field),
                              [&](const At& load) { return stand_in.result(load, type, kind); });
}

bool may_notice_elements(OwnCode& code, Escape& escape, const ContainerCalls& calls,
                         const Stored& stored, const Readers& readers) {
  StandIn stand_in(code, readers, kind_among(code, escape, stored.unmodelled, readers));
  return !std::ranges::all_of(
      calls.all, [&](const At& at) { return stand_in.use(at, calls.type, StandIn::Kind::usual); });
}

std::map<classfile::Pc, std::string> declared_reads(OwnCode& code, const OwnMethod& entry) {
  if (!entry.place.method->signature || code.may_recurse(entry)) return {};
  std::map<Def, GenericType> types;
  std::map<classfile::Pc, std::string> all;
  for (At at{&entry, 0}; at.index < entry.code().size(); ++at.index) {
    if (at.operands().empty() || at.operands()[0].defs.size() != 1) continue;
    const Def from = *at.operands()[0].defs.begin();
    if (const auto n = entry.parameter_number(from))
      types.try_emplace(from, source_type(code.hierarchy(), entry.place, *n));
    const auto type = types.contains(from) ? read_type(code, at, types.at(from)) : std::nullopt;
    if (!type || type->dimensions > 0) continue;
    types.emplace(static_cast<Def>(at.index), *type);
    all.emplace(at.instruction().pc, type->name);
  }
  if (all.empty()) return all;
  for (const OwnMethod* m : code.reached_from({&entry}))
    for (At at{m, 0}; at.index < m->code().size(); ++at.index)
      if (may_store_element(code, at)) return {};
  return all;
}

}  // namespace heapsum::assumptions
