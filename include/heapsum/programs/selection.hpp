// SPDX-License-Identifier: Apache-2.0
// --include and --exclude. A pattern matches consecutive parts of a name such as shop.cart.Cart.add, and * is any text.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/classfile/class_file.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

class Selection {
 public:
  explicit Selection(const Wanted& wanted);

  [[nodiscard]] bool is_all() const { return include_.empty() && exclude_.empty(); }
  /// `method` may have a descriptor.
  [[nodiscard]] bool has(std::string_view internal_class, std::string_view method) const;
  /// A pattern of --exclude matches.
  [[nodiscard]] bool excludes(std::string_view internal_class, std::string_view method) const;
  /// Some method of the class is selected.
  [[nodiscard]] bool has(const classfile::ClassFile& file) const;
  /// Some method of a class that is not compiled may be selected, if its source has these words.
  [[nodiscard]] bool may_have(std::string_view internal_class,
                              const std::set<std::string>& words) const;

 private:
  std::vector<std::string> include_, exclude_;
};

}  // namespace heapsum::programs
