// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/smt_terms.hpp>

#include <algorithm>
#include <array>
#include <set>

#include <fmt/compile.h>
#include <fmt/format.h>

namespace heapsum::report::smt {
namespace {

using guard::NumberKind;
using guard::NumberType;

unsigned width(NumberType type) {
  return type == NumberType::int64 || type == NumberType::float64 ? 64 : 32;
}

std::string_view to_fp(NumberType type) {
  return type == NumberType::float32 ? "(_ to_fp 8 24)" : "(_ to_fp 11 53)";
}

/// Java's conversion: NaN is 0, and what is out of range is the least or the greatest number.
std::string saturated(std::string_view a, NumberType from, NumberType to) {
  const guard::IntRange range = range_of(to);
  return fmt::format(
      "(ite (fp.isNaN {0}) {1} (ite (fp.leq {0} ({4} RNE {2})) {2} (ite (fp.geq {0} ({4} RNE {3})) "
      "{3} ((_ fp.to_sbv {5}) RTZ {0}))))",
      a, literal(to, 0), literal(to, range.least), literal(to, range.greatest), to_fp(from),
      width(to));
}

constexpr bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

constexpr std::array<bool, 256> kInSimpleSymbol = [] {
  std::array<bool, 256> all{};
  for (std::size_t c = 0; c < all.size(); ++c) all[c] = is_letter(static_cast<char>(c));
  for (const char c : std::string_view("0123456789~!@$%^&*_-+=<>.?/"))
    all[static_cast<unsigned char>(c)] = true;
  return all;
}();

// An export has millions of terms, so these two allocate once, and parse no format.

template <typename Text>
std::string call_of(std::string_view function, std::span<const Text> operands) {
  std::size_t size = function.size() + 2;
  for (const Text& operand : operands) size += 1 + operand.size();
  std::string text(size, ' ');
  text.front() = '(';
  text.back() = ')';
  auto at = std::ranges::copy(function, text.begin() + 1).out;
  for (const Text& operand : operands) at = std::ranges::copy(operand, at + 1).out;
  return text;
}

template <typename Text>
std::string nested_ites(std::span<const Text> cases) {
  constexpr std::string_view kIte = "(ite ";
  std::size_t size = cases.size() / 2 * (kIte.size() + 3);
  for (const Text& one : cases) size += one.size();
  std::string text(size, ')');
  auto at = text.begin();
  for (std::size_t i = 0; i + 1 < cases.size(); ++i) {
    if (i % 2 == 0) at = std::ranges::copy(kIte, at).out;
    at = std::ranges::copy(cases[i], at).out;
    *at++ = ' ';
  }
  std::ranges::copy(cases.back(), at);
  return text;
}

}  // namespace

std::string escaped(std::string_view name) {
  std::string text;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_separator = c == '|' || c == '\\' || c == '%' || c == '$' || c == '/';
    if (byte >= ' ' && byte <= '~' && !is_separator && (!text.empty() || (c != '@' && c != '.'))) {
      text += c;
    } else {
      text += fmt::format("%{:02X}", byte);
    }
  }
  return text;
}

std::string symbol(const std::string& text) {
  const auto is_simple = [](char c) { return kInSimpleSymbol[static_cast<unsigned char>(c)]; };
  return std::ranges::all_of(text, is_simple) && is_letter(text[0]) ? text : "|" + text + "|";
}

std::string field_function(const PathGraph::Node& cell) {
  return escaped(cell.owner) + "$" +
         (cell.kind == PathGraph::Kind::element ? "at" : escaped(cell.name));
}

std::string class_symbol(std::string_view name) { return symbol("class/" + escaped(name)); }

std::string sort(const PathGraph::Node& node) {
  if (node.sort != PathGraph::Sort::number)
    return node.sort == PathGraph::Sort::truth ? "Bool" : "Ref";
  if (is_float(node.type)) return width(node.type) == 64 ? "Float64" : "Float32";
  return width(node.type) == 64 ? "(_ BitVec 64)" : "(_ BitVec 32)";
}

std::string literal(NumberType type, std::int64_t value) {
  const std::string bits =
      width(type) == 64 ? fmt::format(FMT_COMPILE("#x{:016x}"), static_cast<std::uint64_t>(value))
                        : fmt::format(FMT_COMPILE("#x{:08x}"), static_cast<std::uint32_t>(value));
  return is_float(type) ? fmt::format("({} {})", to_fp(type), bits) : bits;
}

std::string default_value(const PathGraph::Node& node) {
  if (node.sort == PathGraph::Sort::number) return literal(node.type, 0);
  return node.sort == PathGraph::Sort::truth ? "false" : "null";
}

std::string converted(std::string_view a, NumberType from, NumberType to) {
  if (width_of(from) == to) return std::string(a);
  if (is_float(to)) return fmt::format("({} RNE {})", to_fp(to), a);
  if (is_float(from)) return converted(saturated(a, from, width_of(to)), width_of(to), to);
  if (to == NumberType::int64) return fmt::format("((_ sign_extend 32) {})", a);
  const unsigned kept = to == NumberType::int32 ? 32 : to == NumberType::int8 ? 8 : 16;
  return fmt::format("((_ {}_extend {}) ((_ extract {} 0) {}))",
                     to == NumberType::uint16 ? "zero" : "sign", 32 - kept, kept - 1, a);
}

Result<std::string, std::string> operation(const PathGraph::Node& node, NumberType of_operands,
                                           std::span<const std::string_view> operands) {
  const bool floats = is_float(of_operands);
  const std::string_view a = operands[0];
  const auto call = [&](std::string_view f) { return call_of(f, operands); };
  const auto shift = [&](std::string_view f) {
    return fmt::format("({} {} (bvand {} {}))", f, a, operands[1],
                       literal(node.type, width(node.type) - 1));
  };
  switch (node.operation) {
    case NumberKind::add: return call(floats ? "fp.add RNE" : "bvadd");
    case NumberKind::subtract: return call(floats ? "fp.sub RNE" : "bvsub");
    case NumberKind::multiply: return call(floats ? "fp.mul RNE" : "bvmul");
    case NumberKind::divide: return call(floats ? "fp.div RNE" : "bvsdiv");
    case NumberKind::remainder:
      if (floats) return Failure{std::string("the remainder of floating-point numbers")};
      return call("bvsrem");
    case NumberKind::bit_and: return call("bvand");
    case NumberKind::bit_or: return call("bvor");
    case NumberKind::bit_xor: return call("bvxor");
    case NumberKind::shift_left: return shift("bvshl");
    case NumberKind::shift_right: return shift("bvashr");
    case NumberKind::shift_unsigned: return shift("bvlshr");
    case NumberKind::convert: return converted(a, of_operands, node.type);
    case NumberKind::square_root: return call("fp.sqrt RNE");
    case NumberKind::bit_cast:
      if (floats) return Failure{std::string("the bits of a floating-point number")};
      return call(to_fp(node.type));
    case NumberKind::absolute:
      return floats
                 ? call("fp.abs")
                 : fmt::format("(ite (bvslt {0} {1}) (bvneg {0}) {0})", a, literal(node.type, 0));
    case NumberKind::symbol:
    case NumberKind::if_then_else: break;
  }
  HS_CHECK(false);
}

std::string if_then_else(std::span<const std::string> cases) { return nested_ites(cases); }

std::string junction(std::string_view word, std::span<const std::string> parts) {
  if (parts.empty()) return word == "and" ? "true" : "false";
  return parts.size() == 1 ? parts[0] : call_of(word, parts);
}

Result<std::string, std::string> applied(const PathGraph::Node& n, NumberType of_operands,
                                         std::vector<std::string> operands) {
  return applied(n, of_operands, std::vector<std::string_view>(operands.begin(), operands.end()));
}

Result<std::string, std::string> applied(const PathGraph::Node& n, NumberType of_operands,
                                         std::span<const std::string_view> operands) {
  using Kind = PathGraph::Kind;
  const auto call = [&](std::string_view f) { return call_of(f, operands); };
  switch (n.kind) {
    case Kind::truth:
    case Kind::falsity:
    case Kind::null: return std::string(operator_of(n));
    case Kind::literal: return literal(n.type, n.value);
    case Kind::parameter:
    case Kind::object: HS_CHECK(false);
    case Kind::element:
      return fmt::format("({} {} {})", symbol(field_function(n)), operands[0],
                         literal({}, n.value));
    case Kind::field: return call(symbol(field_function(n)));
    case Kind::has_class: return "(= " + call("class-of") + ' ' + class_symbol(n.name) + ')';
    case Kind::negation:
    case Kind::conjunction:
    case Kind::disjunction: return call(operator_of(n));
    case Kind::cases: return nested_ites(operands);
    case Kind::same: return call("=");
    case Kind::equal: return call(is_float(of_operands) ? "fp.eq" : "=");
    case Kind::less: return call(is_float(of_operands) ? "fp.lt" : "bvslt");
    case Kind::operation: break;
  }
  return operation(n, of_operands, operands);
}

/// The log is shorter than the fields of all objects that it may change.
std::vector<Store> stores(const PathGraph& graph) {
  std::vector<Store> all;
  std::set<std::string> logged;
  for (const PathGraph::Write& write : graph.log) {
    all.push_back({field_function(graph.nodes[write.cell]), write});
    logged.insert(all.back().field);
  }
  for (const PathGraph::Object& object : graph.objects)
    for (const PathGraph::Write& write : object.writes)
      if (std::string field = field_function(graph.nodes[write.cell]);
          !object.is_input || !logged.contains(field))
        all.push_back({std::move(field), write, object.exists});
  std::set<std::pair<PathGraph::Index, PathGraph::Index>> seen;
  std::erase_if(all, [&](const Store& s) { return !seen.emplace(s.write.cell, s.exists).second; });
  return all;
}

}  // namespace heapsum::report::smt
