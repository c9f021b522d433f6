// SPDX-License-Identifier: Apache-2.0
// The look-up of names that the typing rules need. A whole program has a ClassTable, and one that is linked has a Loader.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include <heapsum/syntax/types.hpp>

namespace heapsum::syntax {

class Symbols {
 public:
  virtual ~Symbols() = default;
  [[nodiscard]] virtual std::optional<ClassId> find_class(std::string_view name) const = 0;
  [[nodiscard]] virtual std::optional<FieldSlot> find_field(ClassId in,
                                                            std::string_view name) const = 0;
  /// Finds a method that the class declares or inherits.
  [[nodiscard]] virtual std::optional<MethodId> find_method(ClassId in,
                                                            std::string_view name) const = 0;
  [[nodiscard]] virtual std::optional<FieldSlot> find_static(ClassId in,
                                                             std::string_view name) const = 0;
  /// Returns the names that a hint may suggest.
  [[nodiscard]] virtual std::vector<std::string_view> class_names() const = 0;
};

}  // namespace heapsum::syntax
