// SPDX-License-Identifier: Apache-2.0
// The fields in which the JDK's strings, boxes and collections keep their contents. Outside `lower`, no other file names
// such a field.
#pragma once

#include <cstdint>
#include <string_view>

#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::java {

struct Layout {
  enum class Kind : std::uint8_t {
    string,
    builder,
    box,
    constant,
    class_object,
    optional,
    list,
    queue,
    set,
    map
  };
  enum class Storage : std::uint8_t {
    field,       // `content` is the value
    characters,  // `content` has just them as chars; or a byte for each, or two unless kCoder is 0
    prefix,      // the first `size` elements of the array `content`
    ring,        // the elements of the array `content` from index `first` up to `last`
    chain,       // nodes with a kItem, from `first` by `link` to `last`
    table,       // the array `content` has chains of entries, linked by kNextInBin
    linked_table,  // a table whose entries also form a chain
    tree,          // entries below `content`, by kLeft and kRight
    keys           // the keys of the map `content`
  };

  std::string_view of;  // an internal name
  Kind kind;
  Storage storage;
  std::string_view content{}, size{}, first{}, link{}, last{};
  std::string_view comparator{}, access_order{};
  bool has_order = true;         // the class promises an order of iteration
  bool is_synchronized = false;  // Vector, Stack and Hashtable
  std::string_view getter{};     // of a box
  classfile::TypeKind primitive = classfile::TypeKind::reference;

  [[nodiscard]] bool is_collection() const { return kind >= Kind::optional; }
  /// ArrayList and LinkedList.
  [[nodiscard]] bool is_plain_list() const { return kind == Kind::list && !is_synchronized; }
};

inline constexpr std::string_view kCoder = "coder", kItem = "item", kKey = "key", kValue = "value",
                                  kNextInBin = "next", kLeft = "left", kRight = "right";
inline constexpr std::string_view kEnum = "java/lang/Enum";

/// Returns null for any other class, and for subclasses. Enum constants have the layout of kEnum.
const Layout* layout_of(std::string_view internal_name);

}  // namespace heapsum::java
