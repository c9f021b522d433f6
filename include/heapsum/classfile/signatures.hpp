// SPDX-License-Identifier: Apache-2.0
// The text of a Signature attribute [jvms, 4.7.9.1], taken apart from its front.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace heapsum::classfile {

/// `List<? extends T>[]`
struct GenericType {
  std::string name{};  // of the class, internal; of the variable; of numbers the letter
  unsigned dimensions = 0;
  bool is_variable = false;
  bool is_open = false;   // `?`, or below or above something that does not matter here
  bool is_bound = false;  // `? extends`: the type is this one or any below it
  bool of_elements =
      false;  // an array whose declared elements are of a type variable: its class may say less
  std::vector<GenericType>
      arguments{};  // those of outer objects first; none: raw, or no generic class
  std::vector<GenericType> further_bounds{};  // of the variable whose first bound this is
};

class Signatures {
 public:
  explicit Signatures(std::string_view text) : text_(text) {}

  /// The type variables at the front, each with its first bound.
  std::vector<std::pair<std::string, GenericType>> variables();
  /// The next type; empty: there is none.
  std::optional<GenericType> next() { return next(0); }
  /// The only type.
  std::optional<GenericType> whole();
  /// The character is next, and taken.
  bool skip(char c);

 private:
  std::optional<GenericType> next(unsigned depth);
  std::optional<GenericType> of_class(unsigned depth);
  bool add_arguments(GenericType& type, unsigned depth);
  std::string_view until(std::string_view ends);

  std::string_view text_;
};

}  // namespace heapsum::classfile
