// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/literal.hpp>

#include <bit>
#include <cmath>

#include <fmt/format.h>

#include <heapsum/base/float_text.hpp>
#include <heapsum/base/unicode.hpp>

namespace heapsum::java {

namespace {

std::string escaped_unit(char16_t unit, char16_t quote, Style style) {
  const auto code = static_cast<unsigned>(unit);
  const auto part = [&](unsigned mark, unsigned shift) {
    return static_cast<char>(mark | (code >> shift & 0x3fU));
  };
  const bool is_quote = style == Style::test ? unit == '"' || unit == '\'' : unit == quote;
  if (is_quote || unit == '\\') return {'\\', static_cast<char>(unit)};
  if (unit == '\n') return "\\n";
  if (unit == '\r') return "\\r";
  if (unit == '\t') return "\\t";
  if (code >= ' ' && code < 0x7f) return {static_cast<char>(unit)};
  if (style != Style::report || code < 0x80 || !is_wide_letter(unit))
    return fmt::format("\\u{:04x}", code);
  if (code < 0x800) return {part(0xc0, 6), part(0x80, 0)};
  return {part(0xe0, 12), part(0x80, 6), part(0x80, 0)};
}

std::string character(char16_t unit, Style style) {
  const bool is_control = unit < ' ' && unit != '\n' && unit != '\r' && unit != '\t';
  if (style == Style::test && is_control)
    return fmt::format("(char) {}", static_cast<unsigned>(unit));
  return "'" + escaped_unit(unit, '\'', style) + "'";
}

std::string floating(std::int64_t bits, FloatFormat format, Style style) {
  const bool is_single = format == FloatFormat::single;
  const double value = is_single ? std::bit_cast<float>(static_cast<std::uint32_t>(bits))
                                 : std::bit_cast<double>(bits);
  std::string text = float_text(bits, format);
  if (style == Style::report && is_single && std::isfinite(value)) text.pop_back();
  if (style == Style::report || std::isfinite(value)) return text;
  const std::string of = is_single ? "Float" : "Double";
  if (std::isnan(value)) return of + ".NaN";
  return of + (value > 0 ? ".POSITIVE_INFINITY" : ".NEGATIVE_INFINITY");
}

}  // namespace

std::string escaped(const CodeUnits& units, Style style) {
  const char* space = style == Style::report ? "\\s" : "\\040";  // the first needs Java 15
  std::string text;
  for (std::size_t i = 0; i < units.size(); ++i) {
    // Reports are wrapped at spaces, which would turn several into one.
    const bool is_repeated_space = i > 0 && units[i] == ' ' && units[i - 1] == ' ';
    text += is_repeated_space && style != Style::test ? space : escaped_unit(units[i], '"', style);
  }
  return text;
}

std::string literal(const CodeUnits& units, Style style) {
  return '"' + escaped(units, style) + '"';
}

std::string literal(Primitive value, Style style) {
  using enum classfile::TypeKind;
  const auto number = [&](std::string_view cast, std::string_view suffix) {
    return style == Style::report ? std::to_string(value.bits)
                                  : fmt::format("{}{}{}", cast, value.bits, suffix);
  };
  switch (value.kind) {
    case boolean: return value.bits != 0 ? "true" : "false";
    case byte: return number("(byte) ", "");
    case short_: return number("(short) ", "");
    case long_: return number("", "L");
    case char_: return character(static_cast<char16_t>(value.bits), style);
    case float_: return floating(value.bits, FloatFormat::single, style);
    case double_: return floating(value.bits, FloatFormat::double_, style);
    case int_:
    case reference: break;
  }
  return number("", "");
}

std::optional<std::string> literal(const Object& object, Style style) {
  if (object.held_in) return object.held_in->text;
  if (const auto* constant = object.as<Constant>(); constant != nullptr && !constant->text.empty())
    return constant->text;
  const auto* string = object.as<String>();
  const auto* box = object.as<Box>();
  if (string == nullptr && (box == nullptr || !box->is_read)) return {};
  const std::string text =
      string != nullptr ? literal(string->units, style) : literal(box->value, style);
  return object.has_own_identity() ? fmt::format("new {}({})", object.type, text) : text;
}

}  // namespace heapsum::java
