// SPDX-License-Identifier: Apache-2.0
#include "views.hpp"

#include <algorithm>

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

bool is_result_of(const At& at, std::size_t word, const auto& is_wanted) {
  return std::ranges::all_of(at.operands()[word].defs,
                             [&](Def def) { return def >= 0 && is_wanted(at.def(def)); });
}

bool is_allocated_here(const At& at, std::size_t word) {
  return is_result_of(at, word, [](const At& from) {
    return from.op() == Opcode::new_ || from.op() == Opcode::anewarray;
  });
}

/// The JDK returns a collection that has no source, so that only calls on itself can change it.
bool is_independent(const At& at) {
  const classfile::MethodRef& ref = at.called();
  if (ref.owner.name == "java/util/stream/Stream" && ref.name == "collect")
    return at.operands().size() == 2 && is_result_of(at, 1, [](const At& from) {
             return is_call(from.op()) &&
                    from.called().owner.name == "java/util/stream/Collectors" &&
                    is_among(from.called().name,
                             "toList toSet toUnmodifiableList toUnmodifiableSet");
           });
  if (ref.owner.name == "java/util/stream/Stream") return ref.name == "toList";
  return at.op() == Opcode::invokestatic &&
         is_in(ref.owner.name, "java/util/", "List Set Map Collections") &&
         is_among(ref.name,
                  "of ofEntries copyOf emptyList emptySet emptyMap nCopies singleton "
                  "singletonList singletonMap");
}

/// Reading the map does not change it, as it does one in the order of access.
bool is_steady_map(const Site& site) {
  if (site.type != "java/util/LinkedHashMap")
    return is_in(site.type, "java/util/", "HashMap TreeMap");
  for (At at = site.at; at.index < at.in->code().size(); ++at.index)
    if (at.op() == Opcode::invokespecial && at.called().descriptor == "(IFZ)V") return false;
  return site.at.op() == Opcode::new_;
}

class Views {
 public:
  Views(OwnCode& code, Escape& escape, const Readers& readers)
      : code_(code), escape_(escape), readers_(readers) {}

  bool is_readable(SiteId id) {
    const Site& site = escape_.site(id);
    if (!seen_.insert(id).second) return true;
    if (site.at.in == nullptr || !is_call(site.at.op())) return false;
    if (site.kind == Site::Kind::library) return is_independent(site.at);
    if (site.kind != Site::Kind::view) return false;
    const std::string_view name = site.at.called().name;
    if (site.at.op() == Opcode::invokestatic && name == "asList")
      return !any_instruction(&Views::may_write_array);
    return std::ranges::all_of(escape_.sites(site.source),
                               [&](SiteId source) { return is_readable_through(site.at, source); });
  }

 private:
  bool is_readable_through(const At& view, SiteId source) {
    const std::string_view name = view.called().name;
    const Site& site = escape_.site(source);
    const bool is_allocated = site.kind == Site::Kind::allocated;
    // A wrapper passes reads on to its source, and an input can be one.
    if (view.op() == Opcode::invokestatic)
      return name.starts_with("unmodifiable") &&
             (source == kOutside || is_allocated || is_readable(source));
    if (!is_among(name, "keySet values subList") || escape_.is_own(source) ||
        any_instruction(&Views::may_write_container))
      return false;
    if (name != "subList") return is_allocated ? is_steady_map(site) : is_readable(source);
    // A sublist fails for good once its source has changed in size.
    const bool has_fixed_size =
        site.is_frozen || (site.kind == Site::Kind::view && site.at.called().name == "asList");
    return is_allocated ? escape_.is_untouched(source) : has_fixed_size && is_readable(source);
  }

  bool any_instruction(bool (Views::*test)(const At&)) {
    for (const classfile::Method* method : readers_) {
      const OwnMethod* m = code_.method(method);
      if (m == nullptr || !m->flow.is_understood()) return true;
      for (At at{m, 0}; at.index < m->code().size(); ++at.index)
        if ((this->*test)(at)) return true;
    }
    return false;
  }

  /// Returns the method of the JDK that the instruction calls, or of which it takes a reference.
  const classfile::MethodRef* library_method(const At& at) {
    if (const OwnLambda* lambda = at.op() == Opcode::invokedynamic ? code_.lambda(at) : nullptr)
      return code_.callees(*lambda->target, lambda->call).library.empty() ? nullptr
                                                                          : lambda->target;
    return is_call(at.op()) && !code_.callees(at).library.empty() ? &at.called() : nullptr;
  }

  /// The instruction may change an array of references that existed before the call.
  bool may_write_array(const At& at) {
    if (at.instruction().opcode == Opcode::aastore)
      return !at.operands().empty() && !is_allocated_here(at, 0);
    const classfile::MethodRef* ref = library_method(at);
    if (ref == nullptr) return false;
    if (ref->name == "arraycopy" || ref->owner.name == "java/lang/reflect/Array") return true;
    const bool takes_array = std::ranges::any_of(ref->type->parameters, [](const auto& type) {
      return type.is_array() && (!type.class_name.empty() || type.dimensions > 1);
    });
    const bool is_varargs = takes_array && is_call(at.op()) && !at.operands().empty() &&
                            std::ranges::count(ref->descriptor, '[') == 1 &&
                            ref->type->parameters.back().is_array() &&
                            is_allocated_here(at, at.operands().size() - 1);
    return takes_array && !is_varargs;
  }

  /// The instruction may change a collection or a map that existed before the call.
  bool may_write_container(const At& at) {
    const classfile::MethodRef* ref = library_method(at);
    if (ref == nullptr || ref->name == "<init>" || ref->owner.name == "java/lang/StringBuilder" ||
        is_value_class(ref->owner.name) || is_null_check(*ref))
      return false;
    if (!is_call(at.op())) return true;
    const Use use = use_of(code_.hierarchy(), code_.callees(at).library, *ref);
    if (use == Use::writes) return !at.operands().empty() && !is_allocated_here(at, 0);
    const auto may_be_container = [](const classfile::FieldType& type) {
      return type.is_reference() && !is_value_class(type.class_name);
    };
    return use == Use::unknown && (at.op() != Opcode::invokestatic ||
                                   std::ranges::any_of(ref->type->parameters, may_be_container));
  }

  OwnCode& code_;
  Escape& escape_;
  const Readers& readers_;
  std::set<SiteId> seen_{};
};

}  // namespace

bool is_readable(OwnCode& code, Escape& escape, SiteId id, const Readers& readers) {
  return Views(code, escape, readers).is_readable(id);
}

}  // namespace heapsum::assumptions
