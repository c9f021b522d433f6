// SPDX-License-Identifier: Apache-2.0
#include "entries.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/projects/overloads.hpp>

#include "callers.hpp"
#include "drivers.hpp"

namespace heapsum::equiv {

namespace {

/// javac gives a public class a bridge to each public method that it inherits from a package-private one.
MemberName behind_bridges(JavaVersion& version, const MemberName& call) {
  MemberName found = version.resolved(call);
  const classfile::Method* m = version.declared(found);
  if (m == nullptr || !is_visibility_bridge(*version.file(found.owner), *m)) return found;
  return behind_bridges(version,
                        {version.hierarchy.find(found.owner).super, call.name, call.descriptor});
}

}  // namespace

bool is_nameable(const classfile::ClassFile& file) {
  return std::ranges::all_of(file.inner_classes, [&](const classfile::InnerClass& nested) {
    const bool is_around =
        file.name == nested.inner || file.name.starts_with(std::string(nested.inner) + "$");
    return !is_around || (nested.outer && nested.name && !nested.flags.is_private());
  });
}

bool is_callable(JavaVersion& version, const MemberName& method) {
  const classfile::Method* m = version.declared(method);
  if (m == nullptr || m->flags.is_private() || m->flags.is_synthetic() || method.name == "<clinit>")
    return false;
  const classfile::ClassFile& file = *version.file(method.owner);
  if (is_nameable(file)) return true;
  // A call through a supertype may come by way of a bridge, which has another descriptor.
  return std::ranges::any_of(file.methods, [&](const classfile::Method& other) {
    return other.name == method.name && (&other == m || other.flags.is_bridge()) &&
           !overridden_in(version, {method.owner, method.name, std::string(other.descriptor)})
                .empty();
  });
}

bool has_body(JavaVersion& version, const MemberName& method) {
  if (version.file(method.owner) == nullptr) return false;
  const auto place = version.hierarchy.method(method.owner, method.name, method.descriptor);
  if (!place || place->method->flags.is_abstract()) return false;
  return place->owner->name == method.owner ||
         (!method.name.starts_with('<') && !place->method->flags.is_private());
}

std::vector<std::string> receivers_of(const ClassFiles& files, const MemberName& method) {
  std::vector<std::string> all{method.owner};
  const std::set<std::string>& below = files.subtypes(method.owner);
  all.insert(all.end(), below.begin(), below.end());
  std::erase_if(all, [&](const std::string& of) {
    const MemberName call{of, method.name, method.descriptor};
    const auto runs_it = [&](Side side) {
      return behind_bridges(files[side], call) == behind_bridges(files[side], method);
    };
    return !has_body(*files.before, call) || !has_body(*files.after, call) ||
           files.before->file(of)->flags.is_abstract() ||
           !(runs_it(Side::before) || runs_it(Side::after));
  });
  return all;
}

std::vector<MemberName> methods_named(JavaVersion& version, const std::string& given) {
  const std::size_t bracket = std::min(given.find('('), given.size()),
                    dot = given.rfind('.', bracket);
  const std::size_t first = dot == std::string::npos ? 0 : dot + 1;
  const std::string name = given.substr(first, bracket - first), types = given.substr(bracket);
  std::set<MemberName> all;
  for (const std::string& of : version.selected) {
    if (first > 0 && !names_class(given.substr(0, dot), of)) continue;
    for (const classfile::Klass* above : version.hierarchy.above_of(of)) {
      if (above->file == nullptr || (first == 0 && above->name != of)) continue;
      for (const classfile::Method& m : above->file->methods) {
        const bool is_named =
            m.name == name || (m.name == "<init>" && name == classfile::simple_name(of));
        const MemberName call{of, std::string(m.name), std::string(m.descriptor)};
        if (is_named && !m.flags.is_synthetic() &&
            (types.empty() || m.descriptor == types || programs::has_parameters(m, types)) &&
            has_body(version, call))
          all.insert(call);
      }
    }
  }
  return {all.begin(), all.end()};
}

std::string shown_method(const ClassFiles& files, const MemberName& method) {
  const std::string of = classfile::java_name(method.owner);
  std::string shown = fmt::format(
      "{}.{}", of, method.name == "<init>" ? classfile::simple_name(method.owner) : method.name);
  bool is_overloaded = false;
  for (const Side side : {Side::before, Side::after})
    if (const classfile::ClassFile* file = files[side].file(method.owner))
      is_overloaded |= std::ranges::any_of(file->methods, [&](const classfile::Method& m) {
        return m.name == method.name && m.descriptor != method.descriptor &&
               !m.flags.is_synthetic();
      });
  if (!is_overloaded) return shown;
  std::vector<std::string> types;
  const auto type = classfile::parse_method_descriptor(method.descriptor);
  for (const classfile::FieldType& parameter : type->parameters) {
    const std::string whole = classfile::java_name(parameter);
    types.push_back(whole.substr(whole.rfind('.') + 1));
  }
  return fmt::format("{}({})", shown, fmt::join(types, ", "));
}

}  // namespace heapsum::equiv
