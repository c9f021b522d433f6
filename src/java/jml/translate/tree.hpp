// SPDX-License-Identifier: Apache-2.0
// The syntax tree of a JML expression.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "read/token.hpp"

namespace heapsum::jml {

struct Tree {
  enum class Kind : std::uint8_t {
    name,
    literal,      // also a class literal, a method reference or a new array: `words` as they are
    group,        // (e)
    select,       // e.token, with type arguments in `type`
    call,         // the method, then the arguments
    index,        // the array, then the index
    unary,        // op e
    binary,       // a chain "a < b <= c" is (a < b && b <= c) in a group
    conditional,  // c ? a : b
    cast,         // (type) e
    instance_of,  // e instanceof type
    creation,     // new type(arguments)
    lambda,       // type -> e, where `type` is its parameter list
    function,     // \token or \token(arguments); \type has its argument in `type`
    quantifier    // \token type variables; range; body. The range is optional
  };
  Kind kind;
  Token token;
  Stretch words;
  std::vector<Tree> parts{};
  std::string_view op{};
  Stretch type{};
  std::vector<std::string_view> variables{};  // that it binds

  [[nodiscard]] bool is(std::string_view binary) const {
    return kind == Kind::binary && op == binary;
  }
  [[nodiscard]] const Tree& ungrouped() const {
    return kind == Kind::group ? parts[0].ungrouped() : *this;
  }
  /// The variable occurs in it.
  [[nodiscard]] bool mentions(std::string_view variable) const;
};

struct Parsed {
  std::optional<Tree> tree;
  Diagnostic why_not{};
};
/// Requires balanced brackets.
Parsed parse_expression(const Tokens& words);

}  // namespace heapsum::jml
