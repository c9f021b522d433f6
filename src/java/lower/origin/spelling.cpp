// SPDX-License-Identifier: Apache-2.0
// Lowering writes '$' as '-', and appends a class or a number to a name that is taken.
#include <heapsum/lower/origin.hpp>

#include <algorithm>

#include "program/names.hpp"

namespace heapsum::lower {

namespace {

constexpr std::string_view kFieldsOfInterface = "-fields";

bool is_numeral(std::string_view word) {
  return !word.empty() && word.find_first_not_of("0123456789") == std::string_view::npos;
}

std::string_view without_prefix(std::string_view prefix, std::string_view name) {
  if (name.starts_with(prefix)) name.remove_prefix(prefix.size());
  return name;
}

/// Numbers that tell names apart begin at 2; this$0 and val$1 are javac's.
std::string_view without_number(std::string_view name) {
  const std::size_t dash = name.rfind('-');
  if (dash == std::string_view::npos) return name;
  const std::string_view end = name.substr(dash + 1);
  return is_numeral(end) && end != "0" && end != "1" ? name.substr(0, dash) : name;
}

std::string with_dollars(std::string_view name) {
  std::string written(without_prefix("j-", name));
  std::ranges::replace(written, '-', '$');
  return written;
}

}  // namespace

std::string source_variable(std::string_view name) { return with_dollars(without_number(name)); }

std::string source_member(const syntax::Program& program, std::string_view name) {
  name = without_number(name);
  if (!name.contains('-')) return std::string(name);
  if (const std::size_t of = name.find("-of-"); of != std::string_view::npos)
    return with_dollars(name.substr(0, of));
  std::size_t longest = 0;
  for (const syntax::Class& c : program.classes)
    if (name.ends_with("-" + c.name) && name != "j-" + c.name)
      longest = std::max(longest, c.name.size() + 1);
  return with_dollars(name.substr(0, name.size() - longest));
}

std::string source_type(std::string_view name) {
  constexpr std::string_view kArray = "(array ";
  if (name.starts_with(kArray))
    return source_type(name.substr(kArray.size(), name.size() - kArray.size() - 1)) + "[]";
  if (name == "bool") return "boolean";
  if (name.contains("--Lambda-")) return "lambda";
  if (name.ends_with(kFieldsOfInterface)) name.remove_suffix(kFieldsOfInterface.size());
  std::string written;
  for (const char c : without_prefix("Class-", name)) written += c == '-' ? '.' : c;
  return written;
}

bool is_stack_variable(std::string_view variable) {
  return variable.starts_with("t!") || variable.starts_with("s!");
}

std::string_view stem_of_name(std::string_view name) {
  return name.substr(0, name.find_first_of("-!"));
}

std::size_t kept_characters(std::string_view lowered_class) {
  return without_prefix("Class-", lowered_class).size();
}

std::string_view host_of_lambda(std::string_view internal_name) {
  const std::size_t mark = internal_name.find("$$Lambda$");
  return internal_name.substr(0, mark == std::string_view::npos ? 0 : mark);
}

bool is_accessor(std::string_view lowered) {
  constexpr std::size_t kDigits = 3;
  const std::string_view number = without_prefix("access-", lowered).substr(0, kDigits);
  return lowered.starts_with("access-") && number.size() == kDigits && is_numeral(number);
}

bool is_class_of_call_site(std::string_view lowered_class) { return lowered_class.contains("--"); }

bool may_be_lowered_as(std::string_view java_method, std::string_view lowered) {
  if (java_method == "<init>") return lowered.starts_with("init-");
  if (java_method == "<clinit>") return lowered.starts_with("initialise-");
  const std::string name = member_name(java_method);
  return lowered == name || lowered.starts_with(name + "-");
}

MethodRole role_of(const syntax::Program& program, const syntax::Invoke& call) {
  if (program[call.target].role == syntax::Method::Role::constructor)
    return MethodRole::constructor;
  return role_by_name(call.method);
}

MethodRole role_by_name(std::string_view method) {
  if (method.starts_with("initialise-")) return MethodRole::initialiser;
  if (method.starts_with("constant-for-")) return MethodRole::of_enum;
  if (method.starts_with("kept-in-") || method.starts_with("promised-to-be-"))
    return MethodRole::kept;
  if (method.starts_with("same-value") || method == "same-box" || method.starts_with("is-same"))
    return MethodRole::same_value;
  if (is_numeral(without_prefix("constant-", method))) return MethodRole::constant;
  if (method.ends_with("-of-any")) return MethodRole::on_anything;
  return !method.contains("-of-") ? MethodRole::method : MethodRole::of_super;
}

}  // namespace heapsum::lower
