// SPDX-License-Identifier: Apache-2.0
#include "arithmetic.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdlib>
#include <utility>

namespace heapsum::jml {

namespace {

constexpr unsigned kInt = 32, kLong = 64, kMostBits = 127;

constexpr auto kWidths = std::to_array<std::pair<std::string_view, unsigned>>({{"byte", 8},
                                                                               {"Byte", 8},
                                                                               {"short", 16},
                                                                               {"Short", 16},
                                                                               {"char", 17},
                                                                               {"Character", 17},
                                                                               {"int", kInt},
                                                                               {"Integer", kInt},
                                                                               {"long", kLong},
                                                                               {"Long", kLong}});

bool is_long(const Java& a) { return a.type == "long" || a.type == "Long"; }

Text applied(std::string_view op, const Text& a, const Text& b) {
  return joined("(", a, " " + std::string(op) + " ", b, ")");
}

Text as_big(const Java& a) { return a.is_big() ? a.text : joined("heapsum.Jml.big(", a.text, ")"); }

const char* method_of(std::string_view op) {
  return op == "+" ? "add" : op == "-" ? "subtract" : op == "*" ? "multiply" : "divide";
}

/// javac picks the overload. That for long checks for overflow.
Text overloaded(std::string_view op, const Java& a, const Java& b) {
  return joined("heapsum.Jml.", method_of(op), "(", a.text, ", ", b.text, ")");
}

Java of_integers(std::string_view op, const Java& a, const Java& b) {
  const bool has_long = is_long(a) || is_long(b);
  const unsigned bits = op == "*"   ? a.bits + b.bits
                        : op == "/" ? a.bits + 1
                        : op == "%" ? std::min(a.bits, b.bits)
                                    : std::max(a.bits, b.bits) + 1;
  if (bits <= kInt && !has_long) return {applied(op, a.text, b.text), "int", bits};
  if (bits <= kLong)
    return {applied(op, has_long ? a.text : joined("(long) ", a.text), b.text), "long", bits};
  if (op == "/") return {overloaded(op, a, b), "long", kLong};
  if (op == "*") return {joined("heapsum.Jml.product(", a.text, ", ", b.text, ")"), {}, kMostBits};
  if (bits > kMostBits)
    return {joined(as_big(a), ".checked().", method_of(op), "(", as_big(b), ".checked())"),
            {},
            kMostBits};
  return {joined(as_big(a), ".", method_of(op), "(", as_big(b), ")"), {}, bits};
}

}  // namespace

bool Java::is_floating() const {
  return type == "double" || type == "float" || type == "Double" || type == "Float";
}

Java typed(Text text, const std::string& type) {
  if (type == "\\bigint") return {text, "long", kLong, joined("((int) ", text, ")")};
  const auto* const at =
      std::ranges::find(kWidths, type, &std::pair<std::string_view, unsigned>::first);
  return {std::move(text), type, at == kWidths.end() ? 0 : at->second};
}

Java literal_number(Text text, const std::string& number) {
  std::string digits = number;
  std::erase_if(digits, [](char c) { return c == '_' || c == '-'; });
  const bool is_decimal = digits.size() < 2 || digits[0] != '0';
  const bool is_hexadecimal = digits.starts_with("0x") || digits.starts_with("0X");
  if (digits.find_first_of(is_hexadecimal ? ".pP" : ".eEfFdD") != std::string::npos)
    return {std::move(text), "double"};
  Java made =
      typed(std::move(text), digits.ends_with('L') || digits.ends_with('l') ? "long" : "int");
  if (is_decimal) {
    const auto width = std::bit_width(std::strtoull(digits.c_str(), nullptr, 10));
    made.bits = std::min(made.bits, static_cast<unsigned>(width) + 1);
  }
  return made;
}

Java wrapping(std::string_view op, const Java& a, const Java& b) {
  Text text = applied(op, a.wrapped(), b.wrapped());
  if (a.bits > 0 && b.bits > 0 && !a.plain && !b.plain)
    return typed(std::move(text), is_long(a) || is_long(b) ? "long" : "int");
  return {std::move(text)};
}

Java exact(std::string_view op, const Java& a, const Java& b) {
  const bool are_integers = a.bits > 0 && b.bits > 0;
  const bool keeps_big = are_integers && (op == "+" || op == "-");
  const Java x = keeps_big ? a : primitive(a), y = keeps_big ? b : primitive(b);
  if (a.type == "String" || b.type == "String") return {applied(op, x.text, y.text), "String"};
  if (a.is_floating() || b.is_floating()) return {applied(op, x.text, y.text), "double"};
  Java made = are_integers ? of_integers(op, x, y)
                           : Java{op == "%" ? applied(op, x.text, y.text) : overloaded(op, x, y)};
  const bool is_as_in_java = made.type == "int" || (op == "%" && !a.plain && !b.plain);
  if (!is_as_in_java) made.plain = applied(op, a.wrapped(), b.wrapped());
  return made;
}

Java compared(const Text& op, const Java& a, const Java& b) {
  if ((a.is_big() || b.is_big()) && a.bits > 0 && b.bits > 0)
    return {joined("(", as_big(a), ".compare(", as_big(b), ") ", op, " 0)"), "boolean"};
  return {joined("(", primitive(a).text, " ", op, " ", primitive(b).text, ")"), "boolean"};
}

Java conditional(const Text& condition, const Java& a, const Java& b) {
  const auto chosen = [&](const Text& yes, const Text& no) {
    return joined("(", condition, " ? ", yes, " : ", no, ")");
  };
  Java made{chosen(primitive(a).text, primitive(b).text), a.type == b.type ? a.type : ""};
  if (a.bits > 0 && b.bits > 0) {
    made.bits = std::max(a.bits, b.bits);
    made.type = made.is_big() ? "" : is_long(a) || is_long(b) ? "long" : "int";
    if (made.is_big()) made.text = chosen(as_big(a), as_big(b));
  }
  if (a.plain || b.plain) made.plain = chosen(a.wrapped(), b.wrapped());
  return made;
}

Java primitive(const Java& a) {
  return a.is_big() ? Java{joined(a.text, ".toLong()"), "long", kLong, a.plain} : a;
}

Java narrowed(const Java& a) {
  if (!a.plain) return primitive(a);
  return {joined("heapsum.Jml.fit(", *a.plain, ", ", primitive(a).text, ")")};
}

Text stored(const Java& a, const std::string& type) {
  return (type == "\\bigint" || type == "long" || type == "double" ? primitive(a) : narrowed(a))
      .text;
}

Text as_index(const Java& a) {
  if (!a.plain) return a.text;
  return joined("heapsum.Jml.index(", *a.plain, ", ", primitive(a).text, ")");
}

}  // namespace heapsum::jml
