// SPDX-License-Identifier: Apache-2.0
#include "ranges.hpp"

#include <array>
#include <bit>
#include <charconv>
#include <optional>

#include <fmt/format.h>

#include "made/literals.hpp"

namespace heapsum::lower {

namespace {

using classfile::TypeKind;

constexpr std::string_view kInRange = "Lcom/pholser/junit/quickcheck/generator/InRange;";

/// What follows "min" and "max" in the names of the elements for the type; empty: there are none.
std::string_view suffix_of(const classfile::FieldType& type) {
  constexpr std::array kByKind{"", "Char", "Float", "Double", "Byte", "Short", "Int", "Long"};
  return type.is_reference() ? "" : kByKind.at(static_cast<std::size_t>(type.kind));
}

std::string whole_limit(std::int64_t n) { return fmt::format("{}L", n); }
std::string float_limit(double x) {
  return fmt::format("(from-bits {}L)", std::bit_cast<std::int64_t>(x));
}

template <typename Number>
std::optional<Number> number_in(std::string_view text) {
  Number n{};
  const auto [end, wrong] = std::from_chars(text.begin(), text.end(), n);
  return wrong == std::errc{} && end == text.end() ? std::optional(n) : std::nullopt;
}

/// Of `min = "5"`; empty: it is no number of the type.
std::string limit_in(std::string_view text, TypeKind kind) {
  if (kind == TypeKind::char_) return text.empty() ? "" : whole_limit(units_of(text)[0]);
  if (kind == TypeKind::float_)
    return number_in<float>(text) ? float_limit(*number_in<float>(text)) : "";
  if (kind == TypeKind::double_)
    return number_in<double>(text) ? float_limit(*number_in<double>(text)) : "";
  return number_in<std::int64_t>(text) ? whole_limit(*number_in<std::int64_t>(text)) : "";
}

std::string limit_of(const classfile::Constant& c, TypeKind kind) {
  if (const auto* text = std::get_if<classfile::Utf8>(&c)) return limit_in(text->text, kind);
  if (const auto* n = std::get_if<classfile::IntegerConstant>(&c)) return whole_limit(n->value);
  if (const auto* n = std::get_if<classfile::LongConstant>(&c)) return whole_limit(n->value);
  if (const auto* x = std::get_if<classfile::FloatConstant>(&c)) return float_limit(x->value);
  if (const auto* x = std::get_if<classfile::DoubleConstant>(&c)) return float_limit(x->value);
  return {};
}

}  // namespace

std::vector<std::string> range_of(const MethodPlace& place, std::size_t parameter,
                                  const std::string& name) {
  std::vector<std::string> all;
  for (const classfile::ParameterElement& e : place.method->parameter_elements) {
    if (e.parameter != parameter || e.annotation != kInRange ||
        parameter >= place.method->type->parameters.size())
      continue;
    const classfile::FieldType& type = place.method->type->parameters[parameter];
    const std::string_view suffix = suffix_of(type);
    const auto is = [&](std::string_view end) {
      return e.name == end || e.name == fmt::format("{}{}", end, suffix);
    };
    const std::string limit = limit_of(place.owner->file->pool[e.value], type.kind);
    if (suffix.empty() || limit.empty()) continue;
    // A generator of floats stays below its greatest.
    const bool is_float = type.kind == TypeKind::float_ || type.kind == TypeKind::double_;
    const std::string value = fmt::format("({} {})", is_float ? "double" : "long", name);
    if (is("min")) all.push_back(fmt::format("({} <= {})", limit, value));
    if (is("max")) all.push_back(fmt::format("({} {} {})", value, is_float ? "<" : "<=", limit));
  }
  return all;
}

}  // namespace heapsum::lower
