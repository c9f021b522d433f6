// SPDX-License-Identifier: Apache-2.0
// Reads the attributes of fields, classes, methods and the entry point. A wrong, unknown or repeated
// attribute is a diagnostic.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string_view>
#include <vector>

#include <heapsum/syntax/ast.hpp>

#include "check/complaints.hpp"
#include "expression_parser.hpp"
#include "reader.hpp"

namespace heapsum::syntax {

class AttributeParser {
 public:
  using Items = ExpressionParser::Items;

  AttributeParser(const DatumTree& tree, ExpressionParser& expressions, Complaints& complaints)
      : tree_(tree), expressions_(expressions), complaints_(complaints) {}

  [[nodiscard]] bool is_attribute(DatumId at) const;

  /// Each reads the attributes from items[next] on, and returns the index after them.
  std::size_t read(const Items& items, std::size_t next, Field& field);
  std::size_t read(const Items& items, std::size_t next, Class& declared);
  std::size_t read(const Items& items, std::size_t next, Method& method);
  std::size_t read(const Items& items, std::size_t next, Program& program);

  /// Reports each class that an attribute names and the program does not have.
  void check_named_classes(const Program& program);

 private:
  enum class Takes : std::uint8_t { nothing, word, list };
  struct Known {
    std::string_view word;
    Takes takes;
    /// Gets the attribute itself, its word, or each item of its list.
    std::function<void(DatumId)> apply;
  };

  std::size_t read_any(const Items& items, std::size_t next, std::string_view of,
                       std::initializer_list<Known> known);
  void apply(const Known& attribute, DatumId value);
  void set_role(Method& method, Method::Role role, DatumId at);
  std::uint32_t number(DatumId at, std::uint32_t least, std::uint32_t most);

  const DatumTree& tree_;
  ExpressionParser& expressions_;
  Complaints& complaints_;
  std::vector<Super> named_classes_;
};

}  // namespace heapsum::syntax
