// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/reader.hpp>

#include <heapsum/java/literal.hpp>

namespace heapsum::java {

using semantics::Location;

std::size_t number_of(Location l) { return 2 * l.index() + (l.is_input() ? 0 : 1); }

Location location_of(std::size_t object) {
  return object % 2 == 0 ? Location::input(object / 2) : Location::made(object / 2);
}

Reader::Reader(const JavaView& view, const semantics::InputHeap& heap)
    : view_(view),
      class_of_([&heap](std::size_t n) { return heap.objects[n].of; }),
      cell_([&heap](HeapSlot at) { return cell_of(heap, at); }) {}

Reader::Reader(const JavaView& view, const semantics::Config& state)
    : view_(view),
      class_of_([&state](std::size_t n) { return state.heap[location_of(n)].of; }),
      cell_([&state](HeapSlot at) { return cell_of(state, at); }) {}

Reader::Cell Reader::cell_of(const semantics::InputHeap& heap, HeapSlot at) {
  const auto& fields = heap.objects[at.object].fields;
  if (at.slot.index() >= fields.size()) return {};
  const semantics::InputValue& value = fields[at.slot.index()];
  if (const auto* object = std::get_if<semantics::ObjectIndex>(&value))
    return {Cell::Kind::object, object->index()};
  if (const auto* number = std::get_if<std::int64_t>(&value))
    return {Cell::Kind::number, 0, *number};
  return {std::holds_alternative<bool>(value) ? Cell::Kind::unknown : Cell::Kind::null};
}

Reader::Cell Reader::cell_of(const semantics::Config& state, HeapSlot at) {
  const semantics::Fields& fields = state.heap[location_of(at.object)].fields;
  if (at.slot.index() >= fields.size()) return {};
  const semantics::Value& value = fields[at.slot.index()];
  if (const auto* term = std::get_if<guard::NumberTerm>(&value))
    return term->is_literal() ? Cell{Cell::Kind::number, 0, term->value()} : Cell{};
  const auto* reference = std::get_if<semantics::Reference>(&value);
  if (reference == nullptr || !reference->is_certain()) return {};
  if (reference->location().is_null()) return {Cell::Kind::null};
  if (!reference->location().is_object()) return {};
  return {Cell::Kind::object, number_of(reference->location())};
}

std::optional<HeapSlot> Reader::slot(std::size_t object, std::string_view field) const {
  const auto found = view_.slot(class_of_(object), field);
  return found ? std::optional(HeapSlot{object, *found}) : std::nullopt;
}

/// A field that the program does not have is null or 0.
Reader::Cell Reader::get(std::size_t object, std::string_view field) const {
  const auto at = slot(object, field);
  return at ? cell_(*at) : Cell{Cell::Kind::null};
}

std::optional<std::size_t> Reader::count(std::size_t object, std::string_view field) const {
  const Cell cell = get(object, field);
  if (cell.kind == Cell::Kind::unknown || cell.number < 0) return {};
  return static_cast<std::size_t>(cell.number);
}

/// An array that was never read is null in an input, and counts as empty.
std::optional<std::size_t> Reader::length(Cell array) const {
  if (array.kind == Cell::Kind::null) return 0;
  if (array.kind != Cell::Kind::object) return {};
  const Cell cell = cell_({array.object, syntax::kLength});
  if (cell.kind != Cell::Kind::number) return {};
  return static_cast<std::size_t>(cell.number);
}

std::optional<String> Reader::string(std::size_t object) const {
  const Layout* layout = view_.layout(class_of_(object));
  if (layout == nullptr || layout->storage != Layout::Storage::characters) return {};
  const Cell bytes = get(object, layout->content);
  const bool has_chars = bytes.kind == Cell::Kind::object &&
                         syntax::element_type(view_.program(), class_of_(bytes.object)).kind ==
                             syntax::Type::Kind::character;
  const Cell coder = has_chars ? Cell{Cell::Kind::null} : get(object, kCoder);
  const auto capacity = length(bytes);
  if (!capacity || coder.kind == Cell::Kind::unknown) return {};
  const std::size_t width = coder.number == 0 ? 1 : 2;
  const auto size =
      has_chars || layout->size.empty() ? *capacity / width : count(object, layout->size);
  if (!size || *size * width > *capacity) return {};
  String all{CodeUnits(*size), layout->kind == Layout::Kind::builder};
  for (std::size_t i = 0; i < *size * width; ++i) {
    const Cell cell = cell_({bytes.object, syntax::element_slot(i)});
    if (cell.kind != Cell::Kind::number) return {};
    all.units[i / width] |=
        static_cast<char16_t>((cell.number & (has_chars ? 0xffff : 0xff)) << (8 * (i % width)));
  }
  return all;
}

std::optional<Constant> Reader::constant(std::size_t object) const {
  const Layout* layout = view_.layout(class_of_(object));
  if (layout == nullptr) return {};
  const Cell cell = get(object, layout->content);
  if (layout->kind == Layout::Kind::constant && cell.kind != Cell::Kind::unknown)
    return Constant{view_.constant(class_of_(object), cell.number),
                    static_cast<std::size_t>(cell.number)};
  if (layout->kind != Layout::Kind::class_object || cell.kind != Cell::Kind::object) return {};
  const auto name = string(cell.object);
  if (!name) return {};
  return Constant{escaped(name->units, Style::report) + ".class"};
}

std::optional<HeapSlot> Reader::boxed(std::size_t object) const {
  const Layout* layout = view_.layout(class_of_(object));
  if (layout == nullptr || layout->kind != Layout::Kind::box) return {};
  return slot(object, layout->content);
}

}  // namespace heapsum::java
