// SPDX-License-Identifier: Apache-2.0
// Matches the methods of a class without a java.util interface to those of a list, set or map, by name and signature.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <heapsum/drivers/meanings.hpp>

#include "value_type.hpp"

namespace heapsum::drivers {

struct NamedMethod {
  const classfile::ClassFile* owner;
  const classfile::Method* method;
  /// There are several if an int can be an index or an element.
  std::vector<const Meaning*> meanings;
};

struct Container {
  ValueType element{};               // the key of a map
  std::optional<ValueType> value{};  // of a map
  std::vector<NamedMethod> methods{};
  /// They take only capacities, a comparator or the class of the elements.
  std::vector<const classfile::Method*> constructors{};
};

/// Returns nothing unless callers can construct the class, insert elements, and see them again. Methods with an excluded name
/// get no meaning.
std::optional<Container> container_of(Api& api, const classfile::ClassFile& c,
                                      const std::vector<std::string>& excluded);

}  // namespace heapsum::drivers
