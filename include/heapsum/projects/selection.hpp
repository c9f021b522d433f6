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
  /// Returns the selection that includes just this.
  static Selection of_pattern(const std::string& pattern);

  [[nodiscard]] bool is_all() const { return include_.empty() && exclude_.empty(); }
  /// `method` may have a descriptor. Without one it stands for any overload, so a pattern for one of them includes it, and does not
  /// exclude it.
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

/// Returns "shop.Cart.add" for a pattern such as shop/Cart.add(int). It also takes the name of a class or a method.
std::string plain_name_of(std::string_view pattern);
/// Returns "(int,Entry)" for "m(ILjava/util/Map$Entry;)V"; empty if the method has no descriptor.
std::string parameters_of(std::string_view method);

}  // namespace heapsum::programs
