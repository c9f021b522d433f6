// SPDX-License-Identifier: Apache-2.0
// Symbols, sorts and Java's operations on numbers in SMT-LIB 2.6.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/report/graph.hpp>

namespace heapsum::report::smt {

/// A name of the program as part of a symbol. Our separators, and what no symbol may contain, become %XX.
std::string escaped(std::string_view name);
/// Adds bars where the text is no simple symbol.
std::string symbol(const std::string& text);
/// Unquoted: Node$next, and (array int)$at for elements.
std::string field_function(const PathGraph::Node& cell);
std::string class_symbol(std::string_view name);

std::string sort(const PathGraph::Node& node);
std::string literal(guard::NumberType type, std::int64_t value);
std::string default_value(const PathGraph::Node& node);
std::string converted(std::string_view a, guard::NumberType from, guard::NumberType to);
/// The error names an operation that SMT-LIB does not have.
Result<std::string, std::string> operation(const PathGraph::Node& node,
                                           guard::NumberType of_operands,
                                           std::span<const std::string_view> operands);
/// Takes guard, value, guard, value, …, last value.
std::string if_then_else(std::span<const std::string> cases);
/// `and` or `or` of any number of parts.
std::string junction(std::string_view word, std::span<const std::string> parts);
/// Any node but a parameter or an object, whose names depend on the file. The error is that of `operation`.
Result<std::string, std::string> applied(const PathGraph::Node& n, guard::NumberType of_operands,
                                         std::span<const std::string_view> operands);
Result<std::string, std::string> applied(const PathGraph::Node& n, guard::NumberType of_operands,
                                         std::vector<std::string> operands);

struct Store {
  std::string field;  // field_function
  PathGraph::Write write;
  PathGraph::Index exists = 0;
};
/// The final heap of a path. The first store to a cell whose object exists gives its final value.
std::vector<Store> stores(const PathGraph& graph);

}  // namespace heapsum::report::smt
