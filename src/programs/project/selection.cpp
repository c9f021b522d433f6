// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/selection.hpp>

#include <algorithm>
#include <sstream>

#include <fnmatch.h>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace heapsum::programs {

namespace {

std::string with_dots(std::string name) {
  std::ranges::replace(name, '/', '.');
  std::ranges::replace(name, '$', '.');
  return name;
}

/// People also write patterns as paths: shop/cart/ and shop/Price.java.
std::vector<std::string> globs_of(const std::vector<std::string>& patterns) {
  std::vector<std::string> all;
  all.reserve(patterns.size());
  for (std::string_view pattern : patterns) {
    for (const std::string_view end : {".java", ".class", "/"})
      if (pattern.ends_with(end)) pattern.remove_suffix(end.size());
    if (pattern.starts_with("**/")) pattern.remove_prefix(3);
    const std::size_t cut = std::min(pattern.find('('), pattern.size());
    std::string parameters(pattern.substr(cut));
    std::erase(parameters, ' ');
    all.push_back(with_dots(fmt::format("*.{}.", pattern.substr(0, cut))) +
                  (parameters.empty() ? "*" : parameters));
  }
  return all;
}

/// Returns "(int,Entry)" for "m(ILjava/util/Map$Entry;)V"; empty if the method has no descriptor.
std::string parameters_of(std::string_view method) {
  const auto type =
      classfile::parse_method_descriptor(method.substr(std::min(method.find('('), method.size())));
  if (!type) return {};
  std::vector<std::string> names;
  for (const classfile::FieldType& parameter : type->parameters) {
    const std::string name = java_name(parameter);
    names.push_back(name.substr(name.find_last_of(".$") + 1));
  }
  return fmt::format("({})", fmt::join(names, ","));
}

bool matches_any(const std::vector<std::string>& globs, std::string_view internal_class,
                 std::string_view method) {
  const std::string name =
      with_dots(fmt::format(".{}.{}.", internal_class, method.substr(0, method.find('('))));
  return std::ranges::any_of(globs, [&](const std::string& glob) {
    const std::size_t cut = glob.find('(');
    return fnmatch(glob.substr(0, cut).c_str(), name.c_str(), 0) == 0 &&
           (cut == std::string::npos || glob.substr(cut) == parameters_of(method));
  });
}

}  // namespace

Selection::Selection(const Wanted& wanted)
    : include_(globs_of(wanted.include)), exclude_(globs_of(wanted.exclude)) {}

bool Selection::has(std::string_view internal_class, std::string_view method) const {
  return (include_.empty() || matches_any(include_, internal_class, method)) &&
         !excludes(internal_class, method);
}

bool Selection::excludes(std::string_view internal_class, std::string_view method) const {
  return !exclude_.empty() && matches_any(exclude_, internal_class, method);
}

bool Selection::has(const classfile::ClassFile& file) const {
  return is_all() || std::ranges::any_of(file.methods, [&](const classfile::Method& m) {
           return has(file.name, m.name);
         });
}

bool Selection::may_have(std::string_view internal_class,
                         const std::set<std::string>& words) const {
  std::string text = with_dots(fmt::format(".{}.", internal_class));
  const auto matches = [&](const std::string& glob) {
    return fnmatch(glob.c_str(), text.c_str(), 0) == 0;
  };
  if (std::ranges::any_of(exclude_, matches)) return false;
  for (const std::string& word : words) text += with_dots(word) + ".";
  text += "<init>.<clinit>.";
  const auto has_all_parts = [&](const std::string& glob) {
    std::istringstream parts(glob.substr(0, glob.find('(')));
    for (std::string part; std::getline(parts, part, '.');)
      if (!matches("*." + part + ".*")) return false;
    return true;
  };
  return include_.empty() || words.empty() || std::ranges::any_of(include_, has_all_parts);
}

}  // namespace heapsum::programs
