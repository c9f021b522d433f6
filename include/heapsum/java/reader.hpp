// SPDX-License-Identifier: Apache-2.0
// Reads the JDK's strings, boxes, constants and collections from their fields, by the table of layouts. The heap is a
// concrete input, or a state in which some values may be symbolic.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include <heapsum/java/view.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::java {

/// A field or an element of an object.
struct HeapSlot {
  std::size_t object = 0;
  syntax::FieldSlot slot{};
};

/// The numbers of the objects of a state.
std::size_t number_of(semantics::Location l);
semantics::Location location_of(std::size_t object);

/// A Collection by its slots. A field that the program does not use has none.
struct CollectionSlots {
  std::size_t size = 0;
  std::vector<std::optional<HeapSlot>> elements{}, values{};
  bool is_complete = true;
  bool is_sorted = false;
  std::optional<HeapSlot> comparator{};  // none if it is null
  std::optional<HeapSlot> access_order{};
  std::size_t bins = 0;
};

/// Each function returns nothing for an object of another class, or one whose fields are symbolic or inconsistent.
class Reader {
 public:
  /// The arguments outlive the reader.
  Reader(const JavaView& view, const semantics::InputHeap& heap);
  Reader(const JavaView& view, const semantics::Config& state);

  [[nodiscard]] std::optional<String> string(std::size_t object) const;
  [[nodiscard]] std::optional<Constant> constant(std::size_t object) const;
  [[nodiscard]] std::optional<HeapSlot> boxed(std::size_t object) const;
  [[nodiscard]] std::optional<CollectionSlots> collection(std::size_t object) const;

 private:
  struct Cell {
    enum class Kind : std::uint8_t { unknown, null, object, number };
    Kind kind = Kind::unknown;
    std::size_t object = 0;
    std::int64_t number = 0;
  };
  using Nodes = std::optional<std::vector<std::size_t>>;
  using Slots = std::optional<CollectionSlots>;

  static Cell cell_of(const semantics::InputHeap& heap, HeapSlot at);
  static Cell cell_of(const semantics::Config& state, HeapSlot at);
  [[nodiscard]] std::optional<HeapSlot> slot(std::size_t object, std::string_view field) const;
  [[nodiscard]] Cell get(std::size_t object, std::string_view field) const;
  [[nodiscard]] std::optional<std::size_t> count(std::size_t object, std::string_view field) const;
  [[nodiscard]] std::optional<std::size_t> length(Cell array) const;

  [[nodiscard]] Slots stored(std::size_t object, const Layout& layout) const;
  [[nodiscard]] Slots prefix(std::size_t object, const Layout& layout) const;
  [[nodiscard]] Slots ring(std::size_t object, const Layout& layout) const;
  [[nodiscard]] Slots keys(Cell map) const;
  [[nodiscard]] Slots of_nodes(std::size_t object, const Layout& layout, const Nodes& nodes) const;
  [[nodiscard]] Slots with_order(std::size_t object, const Layout& layout) const;
  [[nodiscard]] Nodes chain(Cell first, std::string_view link) const;
  [[nodiscard]] Nodes bins(Cell table) const;
  [[nodiscard]] Nodes in_order(Cell root) const;

  const JavaView& view_;
  std::function<syntax::ClassId(std::size_t)> class_of_;
  std::function<Cell(HeapSlot)> cell_;
};

}  // namespace heapsum::java
