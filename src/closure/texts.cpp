// SPDX-License-Identifier: Apache-2.0
#include "texts.hpp"

#include <heapsum/lower/origin.hpp>

#include "numbers.hpp"

namespace heapsum::closure {
namespace {

NumberTerm length_of_text(World& world, Run& run, Location object) {
  Run::Text& text = run.texts[object];
  if (text.is_exact) return NumberTerm::literal(text.least);
  if (!text.length) {
    text.length = run.any_number(world.terms());
    assume(world, run, !world.terms().less(*text.length, NumberTerm::literal(text.least)));
  }
  return *text.length;
}

/// Returns the text after an edit that does not fail.
std::optional<Run::Text> edited_text(World& world, Run& run, std::string_view name,
                                     std::span<const Value> operands) {
  const Location on = location_of(operands[0]);
  const Run::Text before = run.texts[on];
  if (name == "trim" || name == "strip") return Run::Text{};
  if (name == "reverse") return before;
  const auto* from = operands.size() > 1 ? std::get_if<NumberTerm>(&operands[1]) : nullptr;
  if (from == nullptr || from->width() != guard::NumberType::int32) return {};
  guard::Terms& terms = world.terms();
  const auto is_never = [&](Formula f) { return !world.may_hold(run.config.path, f); };
  const NumberTerm length = length_of_text(world, run, on);
  if (!is_never(terms.less(*from, NumberTerm()))) return {};
  if (name == "setLength") return Run::Text{};
  if (name == "deleteCharAt" && is_never(!terms.less(*from, length)))
    return Run::Text{std::max(before.least - 1, 0), before.is_exact};
  const bool replaces =
      name == "replace" && operands.size() == 4 && location_of(operands[3]).is_object();
  if (name != "substring" && name != "delete" && !replaces) return {};
  const NumberTerm to = operands.size() > 2 ? std::get<NumberTerm>(operands[2]) : length;
  if (is_never(terms.less(to, *from)) &&
      is_never(terms.less(length, name == "substring" ? to : *from)))
    return Run::Text{};
  return {};
}

}  // namespace

Run::Text text_of(World& world, const Run& run, const Value& value) {
  const Location l = location_of(value);
  if (!l.is_object()) return {1};
  if (run.is_opaque(l)) return run.texts.contains(l) ? run.texts.at(l) : Run::Text{};
  const semantics::Object& object = run.config.heap[l];
  // The models of strings and builders have no spare room in this array.
  for (std::size_t f = 0; f < object.fields.size(); ++f)
    if (const Location units = location_of(object.fields[f]);
        units.is_object() &&
        syntax::field(world.program(), object.of, FieldSlot(f)).name == "value")
      if (const auto* n = std::get_if<NumberTerm>(&run.config.heap[units].fields[0]);
          n != nullptr && n->is_literal())
        return {static_cast<std::int32_t>(n->value()), true};
  return {};
}

void append_text(World& world, Run& run, Location builder, const Value& part) {
  constexpr std::int32_t kLongest = 1 << 20;
  const Run::Text a = text_of(world, run, Reference(builder)), b = text_of(world, run, part);
  const std::int32_t least =
      std::min(std::min(a.least, kLongest) + std::min(b.least, kLongest), kLongest);
  run.texts[builder] = {least, a.is_exact && b.is_exact && least < kLongest};
  run.config.heap.put(builder, FieldSlot(0), semantics::Unread{});
}

std::optional<Value> call_on_text(World& world, Run& run, const syntax::Method& method,
                                  std::span<const Value> operands) {
  const Location on = location_of(operands[0]);
  const std::string_view name = lower::stem_of_name(method.name);
  if (name == "length") return length_of_text(world, run, on);
  if (name == "isEmpty") return world.terms().equal(length_of_text(world, run, on), NumberTerm());
  const auto after = edited_text(world, run, name, operands);
  if (!after) return {};
  const syntax::Type type = method.result.resolved;
  const bool is_in_place = world.facts(run.config.heap[on].of).is_builder && name != "substring";
  const Location result = is_in_place ? on : run.add_opaque(type.of);
  run.texts[result] = *after;
  return type.is_reference() ? Value(Reference(result)) : blank_of(type);
}

}  // namespace heapsum::closure
