// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/smt_terms.hpp>

#include <algorithm>
#include <cctype>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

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
std::string saturated(const std::string& a, NumberType from, NumberType to) {
  const guard::IntRange range = range_of(to);
  return fmt::format(
      "(ite (fp.isNaN {0}) {1} (ite (fp.leq {0} ({4} RNE {2})) {2} (ite (fp.geq {0} ({4} RNE {3})) "
      "{3} ((_ fp.to_sbv {5}) RTZ {0}))))",
      a, literal(to, 0), literal(to, range.least), literal(to, range.greatest), to_fp(from),
      width(to));
}

}  // namespace

std::string escaped(std::string_view name) {
  std::string text;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    const bool is_kept = byte >= ' ' && byte <= '~' &&
                         std::string_view("|\\%$/").find(c) == std::string_view::npos &&
                         (!text.empty() || (c != '@' && c != '.'));
    text += is_kept ? std::string(1, c) : fmt::format("%{:02X}", byte);
  }
  return text;
}

std::string symbol(const std::string& text) {
  const auto is_simple = [](char c) {
    return std::isalnum(c) != 0 ||
           std::string_view("~!@$%^&*_-+=<>.?/").find(c) != std::string_view::npos;
  };
  return std::ranges::all_of(text, is_simple) && std::isalpha(text[0]) != 0 ? text
                                                                            : "|" + text + "|";
}

std::string field_function(const PathGraph::Node& cell) {
  return escaped(cell.owner) + "$" +
         (cell.kind == PathGraph::Kind::element ? "at" : escaped(cell.name));
}

std::string class_symbol(std::string_view name) { return symbol("class/" + escaped(name)); }

std::string sort(const PathGraph::Node& node) {
  if (node.sort != PathGraph::Sort::number)
    return node.sort == PathGraph::Sort::truth ? "Bool" : "Ref";
  return is_float(node.type) ? fmt::format("Float{}", width(node.type))
                             : fmt::format("(_ BitVec {})", width(node.type));
}

std::string literal(NumberType type, std::int64_t value) {
  const std::string bits = width(type) == 64
                               ? fmt::format("#x{:016x}", static_cast<std::uint64_t>(value))
                               : fmt::format("#x{:08x}", static_cast<std::uint32_t>(value));
  return is_float(type) ? fmt::format("({} {})", to_fp(type), bits) : bits;
}

std::string default_value(const PathGraph::Node& node) {
  if (node.sort == PathGraph::Sort::number) return literal(node.type, 0);
  return node.sort == PathGraph::Sort::truth ? "false" : "null";
}

std::string converted(const std::string& a, NumberType from, NumberType to) {
  if (width_of(from) == to) return a;
  if (is_float(to)) return fmt::format("({} RNE {})", to_fp(to), a);
  if (is_float(from)) return converted(saturated(a, from, width_of(to)), width_of(to), to);
  if (to == NumberType::int64) return fmt::format("((_ sign_extend 32) {})", a);
  const unsigned kept = to == NumberType::int32 ? 32 : to == NumberType::int8 ? 8 : 16;
  return fmt::format("((_ {}_extend {}) ((_ extract {} 0) {}))",
                     to == NumberType::uint16 ? "zero" : "sign", 32 - kept, kept - 1, a);
}

Result<std::string, std::string> operation(const PathGraph::Node& node, NumberType of_operands,
                                           std::span<const std::string> operands) {
  const bool floats = is_float(of_operands);
  const std::string& a = operands[0];
  const auto call = [&](std::string_view f) {
    return fmt::format("({} {})", f, fmt::join(operands, " "));
  };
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

std::string if_then_else(std::span<const std::string> cases) {
  std::string text;
  for (std::size_t i = 1; i < cases.size(); i += 2)
    text += fmt::format("(ite {} {} ", cases[i - 1], cases[i]);
  return text + cases.back() + std::string(cases.size() / 2, ')');
}

std::string junction(std::string_view word, std::span<const std::string> parts) {
  if (parts.empty()) return word == "and" ? "true" : "false";
  return parts.size() == 1 ? parts[0] : fmt::format("({} {})", word, fmt::join(parts, " "));
}

Result<std::string, std::string> applied(const PathGraph::Node& n, NumberType of_operands,
                                         std::vector<std::string> operands) {
  using Kind = PathGraph::Kind;
  const auto call = [&](std::string_view f) {
    return fmt::format("({} {})", f, fmt::join(operands, " "));
  };
  switch (n.kind) {
    case Kind::truth:
    case Kind::falsity:
    case Kind::null: return std::string(operator_of(n));
    case Kind::literal: return literal(n.type, n.value);
    case Kind::parameter:
    case Kind::object: HS_CHECK(false);
    case Kind::element: operands.push_back(literal({}, n.value)); [[fallthrough]];
    case Kind::field: return call(symbol(field_function(n)));
    case Kind::has_class: return fmt::format("(= {} {})", call("class-of"), class_symbol(n.name));
    case Kind::negation:
    case Kind::conjunction:
    case Kind::disjunction: return call(operator_of(n));
    case Kind::cases: return if_then_else(operands);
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
