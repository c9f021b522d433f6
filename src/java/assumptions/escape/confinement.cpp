// SPDX-License-Identifier: Apache-2.0
#include "confinement.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

/// The method keeps a function argument at most in its result.
bool runs_or_wraps(const classfile::MethodRef& ref) {
  const std::string_view owner = ref.owner.name;
  if (owner.starts_with("java/util/stream/")) return ref.name != "onClose";
  if (owner.starts_with("java/util/concurrent/atomic/")) return true;
  return calls_at_once(ref) ||
         is_among(ref.name, "toArray forEachRemaining addAll putAll transform") ||
         owner.starts_with("java/util/function/") || owner.starts_with("java/util/Optional") ||
         is_in(owner, "java/util/", "Comparator Map$Entry Collections Arrays Objects");
}

/// Returns an empty string for the receiver.
std::string parameter_type_at(const At& call, std::size_t word) {
  const classfile::MethodDescriptor& type = *call.called().type;
  std::size_t first = call.operands().size() - type.parameter_slots();
  for (const classfile::FieldType& p : type.parameters) {
    if (first == word) return name_of(p);
    first += p.slots();
  }
  return {};
}

/// Each function that returns a bool says whether the use keeps the function from callers, provided that the values which it
/// follows do.
class Confinement {
 public:
  /// With `exits`, a wrapper of the function may leave as a result or as a constant, and these get each such member.
  explicit Confinement(OwnCode& code, std::vector<Exit>* exits = nullptr)
      : code_(code), exits_(exits) {}

  bool of(const Site& site) {
    if (site.kind != Site::Kind::lambda && !follow_receivers(site)) return false;
    follow(site.at, Holds::itself);
    while (!waiting_.empty()) {
      const auto [in, def, holds] = waiting_.back();
      waiting_.pop_back();
      if (!in->flow.is_understood()) return false;
      for (const auto& [at, word] : uses_of(*in, def))
        if (!use(at, word, holds)) return false;
    }
    return true;
  }

 private:
  /// How a value has the function. in_result: it is a lambda that returns a value which has it.
  /// element: it is a collection or an iterator that gives the function out.
  enum class Holds : std::uint8_t { itself, wrapped, in_result, element };
  using Holder = std::tuple<const OwnMethod*, Def, Holds>;

  void follow(const OwnMethod* in, Def def, Holds holds) {
    if (seen_.emplace(in, def, holds).second) waiting_.emplace_back(in, def, holds);
  }
  void follow(const At& at, Holds holds) { follow(at.in, static_cast<Def>(at.index), holds); }

  /// Whoever runs a function object gives it to its methods.
  bool follow_receivers(const Site& site) {
    const Klass& k = code_.hierarchy().find(site.type);
    if (site.at.op() != Opcode::new_ || !is_function_class(k)) return false;
    for (const classfile::Method& declared : k.file->methods)
      if (const OwnMethod* m = code_.method(&declared); m != nullptr && !declared.flags.is_static())
        follow(m, parameter(0), Holds::itself);
    return true;
  }

  bool use(const At& at, std::size_t word, Holds holds) {
    if (is_call(at.op())) return call(at, word, holds);
    if (holds == Holds::in_result) return false;
    if (holds == Holds::element && at.op() != Opcode::putstatic) return false;
    switch (at.op()) {
      case Opcode::ifnull:
      case Opcode::ifnonnull:
      case Opcode::getfield: return true;
      case Opcode::putfield: return word == 0 || store(at, holds);
      case Opcode::putstatic: return store(at, holds);
      case Opcode::invokedynamic: return capture(at, word, holds);
      case Opcode::areturn: return give_back(*at.in, holds);
      default: return false;
    }
  }

  /// An input has no wrappers of the JDK, so only a constant's wrapper is run by the methods that read the field.
  bool store(const At& at, Holds holds) {
    const auto place = code_.field(at);
    if (!place) return false;
    if (const classfile::AccessFlags flags = place->field->flags; !flags.is_private()) {
      if (exits_ == nullptr || holds != Holds::wrapped || !flags.is_static() || !flags.is_final())
        return false;
      exits_->push_back({place->owner->file, nullptr, place->field});
    }
    for (const At& load : code_.loads(place->field)) follow(load, holds);
    return holds == Holds::itself ||
           (place->field->flags.is_static() && place->field->flags.is_final());
  }

  bool capture(const At& at, std::size_t word, Holds holds) {
    const OwnLambda* lambda = code_.lambda(at);
    if (lambda == nullptr || lambda->target->name == "<init>") return false;
    const Callees& callees = code_.callees(*lambda->target, lambda->call);
    for (const OwnMethod* body : callees.own) follow(body, parameter(word), holds);
    follow(at, Holds::wrapped);
    return !callees.is_unknown && (callees.library.empty() || !result_may_wrap(*lambda->target));
  }

  bool give_back(const OwnMethod& from, Holds holds) {
    for (const At& caller : code_.calls(from))
      follow(caller, caller.op() == Opcode::invokedynamic ? Holds::in_result : holds);
    if (!from.is_root) return true;
    if (exits_ == nullptr || holds != Holds::wrapped) return false;
    exits_->push_back({&from.file(), from.place.method, nullptr});
    return true;
  }

  bool call(const At& at, std::size_t word, Holds holds) {
    const classfile::MethodRef& ref = at.called();
    if (is_null_check(ref)) return true;
    if (holds == Holds::in_result) {
      follow(at, Holds::wrapped);
      return ref.owner.name.starts_with("java/util/stream/") && ref.name.starts_with("flatMap");
    }
    const Callees& callees = code_.callees(at);
    for (const OwnMethod* callee : callees.own) follow(callee, parameter(word), holds);
    const std::string type = parameter_type_at(at, word);
    // A lambda that implements the method would get the argument too.
    if (callees.library.empty())
      return type.empty() || (!callees.is_unknown && at.op() != Opcode::invokeinterface);
    if (!classfile::is_of_the_runtime(callees.library)) return false;
    if (holds == Holds::element) return type.empty() && take(at);
    if (type == kObject) return holds == Holds::itself && insert(at);
    if (result_may_wrap(ref)) follow(at, Holds::wrapped);
    return type.empty() || (ref.name == "<init>" ? construct(at) : runs_or_wraps(ref));
  }

  /// The function becomes an element of a collection that this method creates.
  bool insert(const At& at) {
    const classfile::MethodRef& ref = at.called();
    if (!is_in(ref.owner.name, "java/util/", "List ArrayList Map HashMap LinkedHashMap"))
      return false;
    if (at.op() == Opcode::invokestatic) {
      follow(at, Holds::element);
      return ref.name == "of";
    }
    for (const Def made : at.operands()[0].defs) {
      if (made < 0 || at.def(made).op() != Opcode::new_) return false;
      follow(at.in, made, Holds::element);
    }
    return is_among(ref.name, "add put");
  }

  /// A call on such a collection, or on its iterator.
  bool take(const At& at) {
    const std::string_view name = at.called().name;
    if (is_among(name, "get getOrDefault next put"))
      follow(at, Holds::itself);
    else if (is_among(name, "iterator values"))
      follow(at, Holds::element);
    else
      return is_among(name, "<init> add containsKey hasNext isEmpty size");
    return true;
  }

  /// A sorted collection keeps its comparator. The others copy the elements of their argument.
  bool construct(const At& at) {
    const std::string_view of = at.called().owner.name;
    if (is_in(of, "java/util/",
              "ArrayList LinkedList ArrayDeque HashSet LinkedHashSet HashMap LinkedHashMap"))
      return true;
    for (const Def made : at.operands()[0].defs) follow(at.in, made, Holds::wrapped);
    return !at.is_on_this() && is_in(of, "java/util/", "TreeMap TreeSet PriorityQueue");
  }

  OwnCode& code_;
  std::vector<Exit>* exits_;
  std::set<Holder> seen_;
  std::vector<Holder> waiting_;
};

}  // namespace

bool is_function_class(const Klass& k) {
  return k.super == kObject && !k.interfaces.empty() &&
         std::ranges::all_of(k.interfaces, [](const std::string& name) {
           return is_in(name, "java/util/", "Comparator function/*");
         });
}

bool is_confined(OwnCode& code, const Site& site) { return Confinement(code).of(site); }

bool leaves_only_wrapped(OwnCode& code, const Site& site, std::vector<Exit>& exits) {
  return Confinement(code, &exits).of(site);
}

}  // namespace heapsum::assumptions
