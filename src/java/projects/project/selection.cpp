// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/selection.hpp>

#include <algorithm>

#include <fnmatch.h>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/split.hpp>
#include <heapsum/projects/java_options.hpp>

namespace heapsum::programs {

namespace {

std::string with_dots(std::string name) {
  std::ranges::replace(name, '/', '.');
  std::ranges::replace(name, '$', '.');
  return name;
}

/// Returns "(List,int[])" for "(java.util.List<String>, int...)".
std::string plain_parameters(std::string_view written) {
  std::string all;
  int depth = 0;  // of type arguments
  for (; !written.empty(); written.remove_prefix(1)) {
    const char c = written.front();
    if (c == '<' || c == '>') {
      depth += c == '<' ? 1 : -1;
    } else if (written.starts_with("...")) {
      all += "[]";
      written.remove_prefix(2);
    } else if (depth == 0 && (c == '.' || c == '$')) {
      all.erase(all.find_last_of("(,") + 1);
    } else if (depth == 0 && c != ' ') {
      all += c;
    }
  }
  return all;
}

std::vector<std::string> globs_of(const std::vector<std::string>& patterns) {
  std::vector<std::string> all;
  all.reserve(patterns.size());
  for (const std::string_view pattern : patterns) {
    const std::size_t cut = pattern.find('(');
    all.push_back(
        fmt::format("*.{}.{}", plain_name_of(pattern),
                    cut == std::string_view::npos ? "*" : plain_parameters(pattern.substr(cut))));
  }
  return all;
}

/// The result for a pattern with parameter types, where the method has no descriptor.
enum class AnyOverload : std::uint8_t { matches, differs };

bool matches_any(const std::vector<std::string>& globs, std::string_view internal_class,
                 std::string_view method, AnyOverload any_overload) {
  const std::size_t descriptor = method.find('(');
  const std::string name =
      with_dots(fmt::format(".{}.{}.", internal_class, method.substr(0, descriptor)));
  return std::ranges::any_of(globs, [&](const std::string& glob) {
    const std::size_t cut = glob.find('(');
    if (fnmatch(glob.substr(0, cut).c_str(), name.c_str(), 0) != 0) return false;
    if (cut == std::string::npos) return true;
    return descriptor == std::string_view::npos
               ? any_overload == AnyOverload::matches && !method.empty()
               : glob.substr(cut) == parameters_of(method);
  });
}

}  // namespace

/// People also write patterns as paths: shop/cart/ and shop/Price.java.
std::string plain_name_of(std::string_view pattern) {
  for (const std::string_view end : {".java", ".class", "/"})
    if (pattern.ends_with(end)) pattern.remove_suffix(end.size());
  if (pattern.starts_with("**/")) pattern.remove_prefix(3);
  return with_dots(std::string(pattern.substr(0, pattern.find('('))));
}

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

Selection::Selection(const Wanted& wanted)
    : include_(globs_of(java_options(wanted).include)),
      exclude_(globs_of(java_options(wanted).exclude)) {}

Selection Selection::of_pattern(const std::string& pattern) {
  Wanted wanted{};
  java_options(wanted).include = {pattern};
  return Selection(wanted);
}

bool Selection::has(std::string_view internal_class, std::string_view method) const {
  return (include_.empty() ||
          matches_any(include_, internal_class, method, AnyOverload::matches)) &&
         !excludes(internal_class, method);
}

bool Selection::excludes(std::string_view internal_class, std::string_view method) const {
  return !exclude_.empty() && matches_any(exclude_, internal_class, method, AnyOverload::differs);
}

bool Selection::has(const classfile::ClassFile& file) const {
  return is_all() || std::ranges::any_of(file.methods, [&](const classfile::Method& m) {
           return has(file.name, std::string(m.name).append(m.descriptor));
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
    return std::ranges::all_of(
        ended_by(glob.substr(0, glob.find('(')), "."),
        [&](const std::string& part) { return matches("*." + part + ".*"); });
  };
  return include_.empty() || words.empty() || std::ranges::any_of(include_, has_all_parts);
}

}  // namespace heapsum::programs
