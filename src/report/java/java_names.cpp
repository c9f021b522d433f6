// SPDX-License-Identifier: Apache-2.0
#include "java_names.hpp"

#include <algorithm>

namespace heapsum::report {

namespace {

constexpr std::string_view kFieldsOfInterface = "-fields";

bool is_number(std::string_view word) {
  return !word.empty() && word.find_first_not_of("0123456789") == std::string_view::npos;
}

std::string_view without(std::string_view prefix, std::string_view name) {
  if (name.starts_with(prefix)) name.remove_prefix(prefix.size());
  return name;
}

/// Numbers that tell names apart begin at 2; this$0 and val$1 are javac's.
std::string_view without_number(std::string_view name) {
  const std::size_t dash = name.rfind('-');
  if (dash == std::string_view::npos) return name;
  const std::string_view end = name.substr(dash + 1);
  return is_number(end) && end != "0" && end != "1" ? name.substr(0, dash) : name;
}

std::string with_dollars(std::string_view name) {
  std::string written(without("j-", name));
  std::ranges::replace(written, '-', '$');
  return written;
}

}  // namespace

std::string java_variable(std::string_view name) { return with_dollars(without_number(name)); }

std::string java_member(const syntax::Program& program, std::string_view name) {
  name = without_number(name);
  if (name.find('-') == std::string_view::npos) return std::string(name);
  if (const std::size_t of = name.find("-of-"); of != std::string_view::npos)
    return with_dollars(name.substr(0, of));
  std::size_t longest = 0;
  for (const syntax::Class& c : program.classes)
    if (name.ends_with("-" + c.name) && name != "j-" + c.name)
      longest = std::max(longest, c.name.size() + 1);
  return with_dollars(name.substr(0, name.size() - longest));
}

std::string_view java_primitive(syntax::Type::Kind kind) {
  using Kind = syntax::Type::Kind;
  switch (kind) {
    case Kind::boolean: return "boolean";
    case Kind::integer: return "int";
    case Kind::long_integer: return "long";
    case Kind::byte: return "byte";
    case Kind::short_integer: return "short";
    case Kind::character: return "char";
    case Kind::float_number: return "float";
    case Kind::double_number: return "double";
    case Kind::null:
    case Kind::object:
    case Kind::never: break;
  }
  return "Object";
}

std::string java_type(std::string_view name) {
  constexpr std::string_view kArray = "(array ";
  if (name.starts_with(kArray))
    return java_type(name.substr(kArray.size(), name.size() - kArray.size() - 1)) + "[]";
  if (name == "bool") return "boolean";
  if (name.find("--Lambda-") != std::string_view::npos) return "lambda";
  if (name.ends_with(kFieldsOfInterface)) name.remove_suffix(kFieldsOfInterface.size());
  std::string written;
  for (const char c : without("Class-", name)) written += c == '-' ? '.' : c;
  return written;
}

bool is_temporary(std::string_view variable) {
  return variable.starts_with("t!") || variable.starts_with("s!");
}

JavaCall kind_of_call(std::string_view method) {
  if (method.starts_with("initialise-")) return JavaCall::initialiser;
  if (method.starts_with("constant-for-")) return JavaCall::of_enum;
  if (method.starts_with("kept-in-") || method.starts_with("promised-to-be-"))
    return JavaCall::kept;
  if (method.starts_with("same-value")) return JavaCall::same_value;
  if (is_number(without("constant-", method))) return JavaCall::constant;
  if (method.ends_with("-of-any")) return JavaCall::on_anything;
  return method.find("-of-") == std::string_view::npos ? JavaCall::method : JavaCall::of_super;
}

}  // namespace heapsum::report
