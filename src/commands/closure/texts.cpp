// SPDX-License-Identifier: Apache-2.0
#include "texts.hpp"

#include <heapsum/lower/origin.hpp>

#include "numbers.hpp"
#include "pieces.hpp"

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

Run::Text length_of(World& world, const Run& run, Location l) {
  if (!l.is_object()) return {1};
  if (run.is_opaque(l))
    return run.texts.contains(l)
               ? Run::Text{run.texts.at(l).least, run.texts.at(l).is_exact, run.texts.at(l).length}
               : Run::Text{};
  const auto units = units_of(world, run, l);
  return units ? Run::Text{static_cast<std::int32_t>(units->size()), true} : Run::Text{};
}

/// Returns the text without its last characters, if the new length cuts off no other piece.
std::optional<Pieces> shortened(World& world, const Run& run, std::optional<Pieces> pieces,
                                NumberTerm length, NumberTerm new_length) {
  guard::Terms& terms = world.terms();
  for (int cut = 0; pieces; ++cut) {
    const NumberTerm shorter = terms.subtract(length, NumberTerm::literal(cut));
    if (!world.may_hold(run.config.path, !terms.equal(new_length, shorter))) return pieces;
    if (pieces->empty() || pieces->back().notation != "c") break;
    pieces->pop_back();
  }
  return {};
}

/// Returns the text after an edit that does not fail.
std::optional<Run::Text> edited_text(World& world, Run& run, std::string_view name,
                                     std::span<const Value> operands) {
  const Location on = location_of(operands[0]);
  const Run::Text before = run.texts[on];
  if (name == "trim" || name == "strip") return Run::Text{};
  if (name == "reverse") return Run::Text{before.least, before.is_exact, before.length};
  const auto* from = operands.size() > 1 ? std::get_if<NumberTerm>(&operands[1]) : nullptr;
  if (from == nullptr || from->width() != guard::NumberType::int32) return {};
  guard::Terms& terms = world.terms();
  const auto is_never = [&](Formula f) { return !world.may_hold(run.config.path, f); };
  const NumberTerm length = length_of_text(world, run, on);
  if (!is_never(terms.less(*from, NumberTerm()))) return {};
  const auto up_to = [&](NumberTerm end) {
    return shortened(world, run, before.pieces, length, end);
  };
  if (name == "setLength") return Run::Text{.pieces = up_to(*from)};
  if (name == "deleteCharAt" && is_never(!terms.less(*from, length))) {
    Run::Text after{std::max(before.least - 1, 0), before.is_exact, {}, up_to(*from)};
    if (after.pieces && after.pieces->size() + 1 != before.pieces->size()) after.pieces.reset();
    return after;
  }
  const bool replaces =
      name == "replace" && operands.size() == 4 && location_of(operands[3]).is_object();
  if (name != "substring" && name != "delete" && !replaces) return {};
  const NumberTerm to = operands.size() > 2 ? std::get<NumberTerm>(operands[2]) : length;
  if (!is_never(terms.less(to, *from)) ||
      !is_never(terms.less(length, name == "substring" ? to : *from)))
    return {};
  if (before.pieces && name == "substring" && is_blank(*from))
    return Run::Text{.pieces = up_to(to)};
  if (before.pieces && name == "delete" && is_never(terms.less(to, length)))
    return Run::Text{.pieces = up_to(*from)};
  return Run::Text{};
}

}  // namespace

Run::Text text_of(World& world, const Run& run, const Value& value, const syntax::Method& of) {
  const bool is_character = !of.parameters.empty() && of.parameters.back().type.resolved.kind ==
                                                          syntax::Type::Kind::character;
  Run::Text text = length_of(world, run, location_of(value));
  if (world.surface().is_pair())
    text.pieces = is_character ? one_piece(value, "c") : pieces_of(world, run, value);
  return text;
}

void append_text(World& world, Run& run, Location builder, const Run::Text& part) {
  constexpr std::int32_t kLongest = 1 << 20;
  const Run::Text before = length_of(world, run, builder);
  const std::int32_t least =
      std::min(std::min(before.least, kLongest) + std::min(part.least, kLongest), kLongest);
  Run::Text after{least, before.is_exact && part.is_exact && least < kLongest};
  if (part.pieces) after.pieces = with_piece(world, run, builder, *part.pieces);
  run.texts[builder] = std::move(after);
  run.config.heap.put(builder, FieldSlot(0), semantics::Unread{});
}

std::optional<Run::Text> formatted_text(World& world, const Run& run, Location format,
                                        Location arguments) {
  auto pieces = formatted_pieces(world, run, format, arguments);
  if (!pieces) return {};
  const auto is_known = [](const Piece& piece) { return !piece.notation.empty(); };
  Run::Text text;
  bool is_converted = false;  // the characters are those of an argument, and not of the result
  for (const Piece& piece : *pieces) {
    if (piece.notation.starts_with('%') && piece.notation != "%n")
      is_converted = piece.notation != "%";
    text.least += piece.notation == "c" && !is_converted ? 1 : 0;
  }
  if (world.surface().is_pair() && std::ranges::all_of(*pieces, is_known))
    text.pieces = std::move(pieces);
  return text;
}

std::optional<Run::Text> joined_text(World& world, const Run& run, std::span<const Value> operands,
                                     const syntax::Method& of) {
  const Location array = location_of(operands[3]);
  const auto* count = std::get_if<NumberTerm>(&operands[4]);
  if (!array.is_object() || count == nullptr || !count->is_literal()) return {};
  std::vector<Value> parts{operands[0]};
  for (std::size_t n = 1; std::cmp_less_equal(n, count->value()); ++n) {
    if (n > 1) parts.push_back(operands[2]);
    parts.push_back(run.config.heap[array].fields[n]);
  }
  parts.push_back(operands[1]);
  if (std::ranges::none_of(parts, [&](const Value& v) { return run.is_opaque(location_of(v)); }))
    return {};
  Run::Text all{.pieces = Pieces()};
  for (const Value& v : parts) {
    const Run::Text part = text_of(world, run, v, of);
    all.least = std::max(all.least, part.least);
    if (!part.pieces) all.pieces.reset();
    if (all.pieces) all.pieces->insert(all.pieces->end(), part.pieces->begin(), part.pieces->end());
  }
  return all;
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
