// SPDX-License-Identifier: Apache-2.0
#include "java_constant.hpp"

#include <optional>
#include <vector>

#include <fmt/format.h>

#include <heapsum/base/unicode.hpp>

#include "java_names.hpp"
#include "nodes.hpp"

namespace heapsum::report {

namespace {

using namespace syntax;

/// (begin (if (field = null) (field := value) else null) field)
const Begin* made(const Program& program, ExprId body) {
  const auto* whole = as<Begin>(program, body);
  const auto* once = whole == nullptr ? nullptr : as<If>(program, whole->body[0]);
  const auto* kept = once == nullptr ? nullptr : as<WriteField>(program, once->then_branch);
  if (kept == nullptr) return nullptr;
  ExprId value = kept->value;
  while (const auto* let = as<Let>(program, value)) value = let->body;
  return as<Begin>(program, value);
}

/// (byte 7)
std::optional<unsigned> byte(const Program& program, ExprId at) {
  const auto* converted = as<Convert>(program, at);
  const auto* n = converted == nullptr ? nullptr : as<syntax::Integer>(program, converted->operand);
  return n == nullptr ? std::nullopt : std::optional(static_cast<unsigned>(n->value) & 0xffU);
}

struct Bytes {
  std::vector<unsigned> all;
  bool in_pairs = false;  // the low one first
};

Bytes bytes_of(const Program& program, const Begin& steps) {
  Bytes bytes;
  for (const ExprId at : steps.body) {
    const auto* element = as<WriteElement>(program, at);
    const auto* field = as<WriteField>(program, at);
    if (element != nullptr) bytes.all.push_back(byte(program, element->value).value_or(0));
    if (field != nullptr && field->field.starts_with("coder"))
      bytes.in_pairs = byte(program, field->value) == 1U;
  }
  return bytes;
}

std::string quoted(const Bytes& bytes) {
  const std::size_t step = bytes.in_pairs ? 2 : 1;
  std::u16string units;
  for (std::size_t i = 0; i + step <= bytes.all.size(); i += step)
    units += static_cast<char16_t>(bytes.all[i] + (bytes.in_pairs ? bytes.all[i + 1] * 256 : 0));
  return string_literal(units);
}

std::string escaped_unit(char16_t unit, char quote) {
  const auto code = static_cast<unsigned>(unit);
  const auto part = [&](unsigned mark, unsigned shift) {
    return static_cast<char>(mark | (code >> shift & 0x3fU));
  };
  if (unit == quote || unit == '\\') return {'\\', static_cast<char>(unit)};
  if (unit == '\n') return "\\n";
  if (unit == '\r') return "\\r";
  if (unit == '\t') return "\\t";
  if (code >= ' ' && code < 0x7f) return {static_cast<char>(unit)};
  if (code < 0x80 || !is_wide_letter(unit)) return fmt::format("\\u{:04x}", code);
  if (code < 0x800) return {part(0xc0, 6), part(0x80, 0)};
  return {part(0xe0, 12), part(0x80, 6), part(0x80, 0)};
}

/// Looks through temporary variables.
ExprId origin_of(const Program& program, ExprId at) {
  while (const auto* variable = as<Variable>(program, at)) {
    const auto value =
        is_temporary(variable->name) ? held_by(program, variable->name, at) : std::nullopt;
    if (!value) break;
    at = *value;
  }
  return at;
}

}  // namespace

std::string string_literal(std::u16string_view units) {
  std::string text = "\"";
  for (std::size_t i = 0; i < units.size(); ++i) {
    // Reports are wrapped at spaces, which would turn several into one.
    const bool is_repeated_space = i > 0 && units[i] == ' ' && units[i - 1] == ' ';
    text += is_repeated_space ? "\\s" : escaped_unit(units[i], '"');
  }
  return text + '"';
}

std::string char_literal(char16_t unit) { return "'" + escaped_unit(unit, '\'') + "'"; }

std::vector<NamedOrdinal> constructor_calls_with_ordinals(const Program& program) {
  std::vector<NamedOrdinal> all;
  for (const Expr& e : program.exprs) {
    const auto* call = std::get_if<Invoke>(&e.node);
    if (call == nullptr || call->arguments.size() < 2 || !call->method.starts_with("init-"))
      continue;
    const auto* name = as<Invoke>(program, origin_of(program, call->arguments[0]));
    const auto* ordinal = as<syntax::Integer>(program, origin_of(program, call->arguments[1]));
    if (name == nullptr || ordinal == nullptr || kind_of_call(name->method) != JavaCall::constant)
      continue;
    const std::string text = java_constant(program, *name);
    all.push_back({program[call->target].owner, text.substr(1, text.size() - 2), ordinal->value});
  }
  return all;
}

std::string java_constant(const Program& program, const Invoke& call) {
  const Method& method = program[call.target];
  const Begin* steps = method.name == call.method ? made(program, method.body) : nullptr;
  if (steps == nullptr || steps->body.empty()) return "\"...\"";
  const auto* name = as<WriteField>(program, steps->body[0]);
  const auto* of = name == nullptr ? nullptr : as<Invoke>(program, name->value);
  if (of == nullptr) return quoted(bytes_of(program, *steps));
  const std::string text = java_constant(program, *of);
  return text.substr(1, text.size() - 2) + ".class";
}

}  // namespace heapsum::report
