// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/overloads.hpp>

#include <algorithm>
#include <set>
#include <sstream>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/classfile/signatures.hpp>

namespace heapsum::programs {

namespace {

struct WrittenType {
  std::string name;
  unsigned dimensions = 0;

  bool operator==(const WrittenType&) const = default;
};

/// Reads "final List<K>[] keys, int... rest" as List[] and int[].
std::vector<WrittenType> written_types(std::string_view list) {
  if (list.find_first_not_of(' ') == std::string_view::npos) return {};
  std::vector<WrittenType> all(1);
  int depth = 0;
  for (std::size_t at = 0; at < list.size(); ++at) {
    const char c = list[at];
    const bool is_varargs = list.substr(at).starts_with("...");
    if (c == '<' || c == '>') depth += c == '<' ? 1 : -1;
    if (depth > 0 || c == '>') continue;
    if (c == ',') all.emplace_back();
    if (c == '[' || is_varargs) ++all.back().dimensions;
    if (is_varargs) at += 2;
    all.back().name += c == ',' || c == '[' || is_varargs ? ' ' : c;
  }
  for (WrittenType& type : all) {
    std::istringstream words(type.name);
    words >> type.name;
    while (words && (type.name == "final" || type.name.starts_with('@'))) words >> type.name;
    std::ranges::replace(type.name, '$', '.');
  }
  return all;
}

std::string qualified_type(const classfile::FieldType& type) {
  std::string name = classfile::java_name(type);
  std::ranges::replace(name, '$', '.');
  return name;
}

bool names_erased_type(const WrittenType& written, classfile::FieldType type) {
  if (written.dimensions != type.dimensions) return false;
  type.dimensions = 0;
  return ("." + qualified_type(type)).ends_with("." + written.name);
}

/// "(p.Tree.Node, int)"
std::string qualified_parameters(const classfile::Method& method) {
  std::vector<std::string> types;
  for (const classfile::FieldType& type : method.type->parameters)
    types.push_back(qualified_type(type));
  return fmt::format("({})", fmt::join(types, ", "));
}

}  // namespace

bool has_parameters(const classfile::Method& method, std::string_view written) {
  if (!written.starts_with('(') || !written.ends_with(')')) return false;
  const std::vector<WrittenType> types = written_types(written.substr(1, written.size() - 2));
  if (types.size() != method.type->parameters.size()) return false;
  classfile::Signatures signature(method.signature.value_or(""));
  signature.variables();
  signature.skip('(');
  for (std::size_t i = 0; i < types.size(); ++i) {
    const auto declared = signature.next();
    const bool names_variable = declared && declared->is_variable &&
                                types[i] == WrittenType{declared->name, declared->dimensions};
    if (!names_variable && !names_erased_type(types[i], method.type->parameters[i])) return false;
  }
  return true;
}

Result<std::string, std::string> with_descriptor(const std::string& entry,
                                                 classfile::ClassPath& classes) {
  // A descriptor ends with its result type.
  const std::size_t bracket = entry.find('('), dot = entry.rfind('.', bracket);
  if (!entry.ends_with(')') || bracket == std::string::npos || dot == std::string::npos)
    return entry;
  std::string of = entry.substr(0, dot);
  std::ranges::replace(of, '.', '/');
  const std::string name = entry.substr(dot + 1, bracket - dot - 1),
                    written = entry.substr(bracket);

  classfile::Hierarchy hierarchy(classes,
                                 [](std::string_view) { return std::optional<std::string>(); });
  std::set<std::string> overloads;
  std::vector<std::string_view> fitting;  // of the first class that has any, so an override wins
  for (const classfile::Klass* c : hierarchy.above_of(of)) {
    if (c->file == nullptr || !fitting.empty() || (name == "<init>" && c->name != of)) continue;
    for (const classfile::Method& m : c->file->methods) {
      if (m.name != name || m.flags.is_synthetic() || !m.code) continue;
      overloads.insert(name + qualified_parameters(m));
      if (has_parameters(m, written)) fitting.push_back(m.descriptor);
    }
  }
  if (overloads.empty()) return entry;
  if (fitting.size() == 1) return entry.substr(0, bracket).append(fitting[0]);
  return Failure{fmt::format("heapsum: error: {}{} fits {} in class {}\n  hint: it has {}\n", name,
                             written, fitting.empty() ? "no method with a body" : "several methods",
                             entry.substr(0, dot), fmt::join(overloads, ", "))};
}

}  // namespace heapsum::programs
