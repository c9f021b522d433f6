// SPDX-License-Identifier: Apache-2.0
#include "type_arguments.hpp"

#include <algorithm>

namespace heapsum::lower {

namespace {

/// A method that only calls the one that the source has, with arguments of its types. Code without types, which javac warns of, calls
/// compareTo as often as not.
bool is_bridge(const classfile::Method& m) {
  return m.flags.is_bridge() && m.flags.is_synthetic() && m.name != "compareTo";
}

}  // namespace

/// The runtime's code moves values of all types alike.
bool TypeArguments::is_followed() const {
  return method_.serves_inputs() && !method_.owner().is_made() &&
         !classfile::is_of_the_runtime(method_.owner().name);
}

std::vector<Generic> TypeArguments::parameters() const {
  return is_followed() ? method_.generics.parameters(method_.job.place) : std::vector<Generic>{};
}

Generic TypeArguments::self() const {
  return is_followed() ? method_.generics.self(method_.owner()) : nullptr;
}

Generic TypeArguments::local(std::size_t index, classfile::Pc pc, const Generic& flow) const {
  if (!is_followed()) return {};
  const auto is_there = [&](const auto& v) {
    return v.index == index && pc >= v.start_pc && pc < std::uint32_t{v.start_pc} + v.length;
  };
  const classfile::Code& code = method_.code();
  const auto typed = std::ranges::find_if(code.local_signatures, is_there);
  if (typed != code.local_signatures.end()) return Generics::type(typed->signature);
  const auto plain = std::ranges::find_if(code.local_variables, is_there);
  return plain == code.local_variables.end() ? flow : Generics::type(plain->descriptor);
}

Generic TypeArguments::field(const Generic& holder, const FieldPlace& place) const {
  return is_followed() ? method_.generics.field(holder, place) : nullptr;
}

Generic TypeArguments::result(const Generic& on, const std::vector<Generic>& given,
                              const classfile::MethodRef& ref) const {
  if (!is_followed()) return {};
  const auto place = method_.hierarchy.method(ref);
  return place ? method_.generics.result(on, given, *place) : nullptr;
}

Generic TypeArguments::of(const Value& v) const {
  if (v.generic || !is_followed() || v.type.kind != Type::Kind::object) return v.generic;
  return Generics::type(v.type.of.starts_with('[') ? v.type.of : "L" + v.type.of + ";");
}

bool TypeArguments::promises_elements(const Value& all, const std::string& of,
                                      const std::string& target) const {
  if (!is_followed()) return false;
  const auto iterator = method_.hierarchy.method(of, "iterator", "()Ljava/util/Iterator;");
  const auto next = method_.hierarchy.method("java/util/Iterator", "next", "()Ljava/lang/Object;");
  if (!iterator || !next) return false;
  Value element{object(std::string(kObject))};
  element.generic =
      method_.generics.result(method_.generics.result(this->of(all), {}, *iterator), {}, *next);
  return promises(element, target);
}

std::string TypeArguments::keys_of(const Value& v, bool of_lists) const {
  const Generic& type = v.generic;
  if (!is_followed() || v.type.kind != Type::Kind::object || !type || type->dimensions > 0 ||
      type->arguments.empty() ||
      !(method_.may_have_keys(type->name) ||
        (of_lists && classfile::is_of_the_runtime(type->name) &&
         method_.hierarchy.is_below(type->name, "java/util/List"))))
    return {};
  const std::string bound = method_.generics.bound(
      std::make_shared<const GenericType>(type->arguments[0]), method_.job.place);
  return bound.empty() || !method_.wrong_class(bound).empty() ? "" : bound;
}

std::string TypeArguments::values_of(const Value& map) const {
  if (map.generic->arguments.size() != 2) return {};
  const std::string bound = method_.generics.bound(
      std::make_shared<const GenericType>(map.generic->arguments[1]), method_.job.place);
  return bound.empty() || bound == kObject || !method_.wrong_class(bound).empty() ? "" : bound;
}

bool TypeArguments::is_generic(const Value& v) const {
  return is_followed() && v.type.kind == Type::Kind::object && !v.type.of.starts_with('[') &&
         method_.generics.is_generic(method_.hierarchy.find(v.type.of));
}

bool TypeArguments::may_exclude(const Value& v) const {
  return is_followed() && v.generic && !v.generic->arguments.empty() && v.generic->dimensions == 0;
}

bool TypeArguments::are_comparable(const Value& a, const Value& b) const {
  return is_followed() && is_same(a.generic, b.generic) &&
         method_.generics.is_comparable(a.generic, method_.job.place);
}

bool TypeArguments::promises(const Value& v, const std::string& target) const {
  if (v.type.kind != Type::Kind::object || !method_.serves_inputs()) return false;
  if (method_.owner().is_lambda()) return true;
  if (!is_followed()) return false;
  if (is_bridge(method_.declared())) return true;
  const std::string bound = method_.generics.bound(v.generic, method_.job.place);
  return !bound.empty() && method_.hierarchy.is_below(bound, target);
}

Generic TypeArguments::further_bound(const Value& v, const std::string& target) const {
  return is_followed() ? method_.generics.further_bound(v.generic, method_.job.place, target)
                       : nullptr;
}

/// The method calls a generic method, for which javac may have chosen wider types than Generics::result does.
bool TypeArguments::infers_types() const {
  return std::ranges::any_of(method_.code().instructions, [&](const classfile::Instruction& i) {
    if (!is_call(i.opcode)) return false;
    const auto place = method_.hierarchy.method(method_.named<classfile::MethodRef>(i));
    return place && place->method->signature.value_or("").starts_with('<');
  });
}

std::string TypeArguments::uncast_class(const Value& v, classfile::Pc pc) const {
  using classfile::Opcode;
  if (!is_followed() || v.type.of != kObject) return {};
  const std::string bound = method_.generics.bound(v.generic, method_.job.place);
  const std::size_t at = method_.code().index_of(pc) + 1;
  if (bound.empty() || bound == kObject || bound.starts_with('[') || is_above_arrays(bound) ||
      at == method_.code().instructions.size())
    return {};
  const classfile::Instruction& next = method_.code().instructions[at];
  const bool is_settled = next.opcode == Opcode::checkcast
                              ? method_.named<classfile::ClassConstant>(next).name == bound
                              : next.opcode == Opcode::pop || next.opcode == Opcode::ifnull ||
                                    next.opcode == Opcode::ifnonnull;
  return is_settled || (v.generic->is_bound && infers_types()) ? "" : bound;
}

}  // namespace heapsum::lower
