// SPDX-License-Identifier: Apache-2.0
// The values of the JDK's objects, read from their fields: strings, boxes, enum constants and collections.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/report/java_view.hpp>

namespace heapsum::report {

/// A field or an element of an object. The heap chooses how it numbers its objects.
struct HeapSlot {
  std::size_t object = 0;
  syntax::FieldSlot slot{};
};

/// The content of a slot. `unknown` is a value that depends on the input.
struct HeapCell {
  enum class Kind : std::uint8_t { unknown, null, object, number };
  Kind kind = Kind::unknown;
  std::size_t object = 0;
  std::int64_t number = 0;
};

struct KnownHeap {
  std::function<syntax::ClassId(std::size_t)> class_of;
  std::function<HeapCell(HeapSlot)> cell;
};

struct JavaCollection {
  enum class Kind : std::uint8_t { list, map, other };
  Kind kind = Kind::other;
  std::vector<HeapSlot> elements{};  // of a map: each key, followed by its value
};

/// Each function returns nothing for an object of another class, or one whose fields are unknown or inconsistent.
class JavaValues {
 public:
  JavaValues(const JavaView& java, KnownHeap heap) : java_(java), heap_(std::move(heap)) {}

  /// `"ab"`, `Color.RED` or `Node.class`.
  [[nodiscard]] std::optional<std::string> literal(std::size_t object) const;
  /// The quoted content of a StringBuilder or StringBuffer.
  [[nodiscard]] std::optional<std::string> built_string(std::size_t object) const;
  /// The slot with the number in a box.
  [[nodiscard]] std::optional<HeapSlot> boxed(std::size_t object) const;
  [[nodiscard]] std::optional<JavaCollection> collection(std::size_t object) const;

 private:
  using Slots = std::optional<std::vector<HeapSlot>>;

  [[nodiscard]] HeapCell get(std::size_t object, std::string_view field) const;
  [[nodiscard]] std::optional<std::int64_t> number(std::size_t object,
                                                   std::string_view field) const;
  [[nodiscard]] std::optional<std::int64_t> length(HeapCell array) const;
  [[nodiscard]] std::optional<std::string> characters(std::size_t object,
                                                      std::optional<std::int64_t> count) const;
  [[nodiscard]] Slots prefix(std::size_t object, std::string_view array,
                             std::string_view size) const;
  [[nodiscard]] Slots ring(std::size_t object) const;
  [[nodiscard]] std::optional<std::vector<std::size_t>> chain(HeapCell first,
                                                              std::string_view link) const;
  [[nodiscard]] std::optional<std::vector<std::size_t>> buckets(std::size_t object) const;
  [[nodiscard]] std::optional<std::vector<std::size_t>> in_order(HeapCell root) const;
  [[nodiscard]] Slots of_nodes(const std::optional<std::vector<std::size_t>>& nodes,
                               std::optional<std::int64_t> size,
                               const std::vector<std::string_view>& fields) const;
  [[nodiscard]] Slots entries(std::size_t map, const std::vector<std::string_view>& fields) const;
  [[nodiscard]] Slots list_elements(std::size_t object) const;
  [[nodiscard]] Slots other_elements(std::size_t object) const;

  const JavaView& java_;
  KnownHeap heap_;
};

/// "intValue" for "java/lang/Integer"; empty for a class that is not a box.
std::string_view unboxing_method(std::string_view internal_name);

}  // namespace heapsum::report
