// SPDX-License-Identifier: Apache-2.0
// What the initializers leave. An object in a constant is the content of that static field, and is an object of the input.
//
// In a run, the input has a stand-in for such an object, which the program replaces wherever it reads one. Here one stand-in is the
// sentinel itself, and two values of an enum are the same if their ordinals are.
#include "logic/logic.hpp"

namespace heapsum::unfold {

using syntax::Initial;

/// Returns the sentinel, or null. The tokens do not exist yet.
Expr Logic::find_constants() {
  const syntax::Roles& roles = plan.roles;
  for (const auto& [slot, initial] : roles.constants)
    if (const auto* of_enum = std::get_if<Initial::OfEnum>(&initial.value))
      constants_.emplace(field(*program.statics, slot).content(statics), of_enum->ordinal);
  if (!roles.end) return null;
  const Expr sentinel = field(*roles.end).content(roles.class_of_end ? statics : self);
  constants_.emplace(sentinel, 0);
  for (const auto& [slot, initial] : roles.fields_of_end)
    if (!std::holds_alternative<Initial::OfEnum>(initial.value))
      in_end_.emplace(field(*roles.class_of_end, slot).number, value_of(initial, sentinel));
  return sentinel;
}

/// Requires: it is no constant of an enum.
Expr Logic::value_of(const Initial& initial, const Expr& sentinel) {
  if (const auto* flag = std::get_if<bool>(&initial.value)) return truth(*flag);
  if (const auto* value = std::get_if<std::int64_t>(&initial.value)) return number(*value);
  if (const auto* earlier = std::get_if<Initial::Earlier>(&initial.value))
    return field(*program.statics, earlier->slot).content(statics);
  return std::holds_alternative<Initial::Sentinel>(initial.value) ? sentinel : null;
}

std::optional<Expr> Logic::constant(syntax::FieldSlot slot) {
  const auto known = plan.roles.constants.find(slot);
  if (known == plan.roles.constants.end()) return std::nullopt;
  if (std::holds_alternative<Initial::OfEnum>(known->second.value))
    return field(*program.statics, slot).content(statics);
  if (std::holds_alternative<Initial::Sentinel>(known->second.value) && !has_end())
    return std::nullopt;
  return value_of(known->second, end);
}

std::optional<std::int64_t> Logic::size_of_enum(syntax::Type type) const {
  const auto known = plan.roles.enums.find(type.of);
  if (type.kind != syntax::Type::Kind::object || known == plan.roles.enums.end())
    return std::nullopt;
  return known->second;
}

/// States that an enum's value has the ordinal of a constant, and that only the sentinel has the mark of its stand-in.
Expr Logic::is_known_object(const Expr& value, syntax::Type type) {
  const syntax::Roles& roles = plan.roles;
  Expr known = yes;
  if (const auto size = size_of_enum(type)) {
    const Expr place = content(ordinal(), value);
    known = both(at_most(number(0), place), less(place, number(*size)));
  }
  if (roles.class_of_end && roles.stands_for.contains(roles.end->second) &&
      syntax::is_subclass(program, *roles.class_of_end, type.of))
    known = same(content(field(roles.stands_for.at(roles.end->second)), value), same(value, end));
  return either(same(value, null), known);
}

std::vector<std::pair<const Field*, Expr>> Logic::reads_of_constants() {
  const syntax::Roles& roles = plan.roles;
  if (!has_end()) return {};
  std::vector<std::pair<const Field*, Expr>> all{{field_of(end), end.arg(0)}};
  if (roles.class_of_end && roles.stands_for.contains(roles.end->second))
    all.emplace_back(&field(roles.stands_for.at(roles.end->second)), end);
  for (const auto& [slot, initial] : roles.fields_of_end)
    if (std::holds_alternative<Initial::Earlier>(initial.value))
      all.emplace_back(&field(*roles.class_of_end, slot), end);
  return all;
}

Expr Logic::axioms_of_constants() {
  const syntax::Roles& roles = plan.roles;
  const auto is_enum = [&](const Expr& value, const Initial::OfEnum& constant) {
    return both(has_tag(value, constant.of, guard::Kind::Origin::input),
                ordinal().content(value) == number(constant.ordinal));
  };
  Exprs facts;
  for (const auto& [slot, initial] : roles.constants)
    if (const auto* of_enum = std::get_if<Initial::OfEnum>(&initial.value))
      facts.push_back(is_enum(*constant(slot), *of_enum));
  if (!has_end() || !roles.class_of_end) return all(facts);
  facts.push_back(has_tag(end, *roles.class_of_end, guard::Kind::Origin::input));
  for (const auto& [slot, initial] : roles.fields_of_end) {
    const Field& f = field(*roles.class_of_end, slot);
    const auto* of_enum = std::get_if<Initial::OfEnum>(&initial.value);
    facts.push_back(of_enum != nullptr ? is_enum(f.content(end), *of_enum)
                                       : Expr(f.content(end) == in_end_.at(f.number)));
  }
  return all(facts);
}

}  // namespace heapsum::unfold
