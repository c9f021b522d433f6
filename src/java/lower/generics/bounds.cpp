// SPDX-License-Identifier: Apache-2.0
#include "bounds.hpp"

#include <algorithm>

namespace heapsum::lower {

namespace {

constexpr unsigned kLongestChain = 8;  // of variables that bound each other, or of outer classes

/// Returns none if the signature does not declare the variable. A colon stands before each bound, and nowhere else.
std::vector<GenericType> declared_in(std::string_view signature, const std::string& variable) {
  const std::size_t at =
      std::min(signature.find("<" + variable + ":"), signature.find(";" + variable + ":"));
  if (at == std::string_view::npos) return {};
  std::vector<GenericType> all;
  for (classfile::Signatures text(signature.substr(at + 1 + variable.size())); text.skip(':');)
    if (auto bound = text.next()) all.push_back(*std::move(bound));
  return all;
}

const classfile::ClassFile* outer_of(Hierarchy& hierarchy, const classfile::ClassFile& c) {
  const auto nested = std::ranges::find(c.inner_classes, c.name, &classfile::InnerClass::inner);
  if (nested == c.inner_classes.end() || !nested->outer) return nullptr;
  return hierarchy.find(std::string(*nested->outer)).file;
}

std::vector<GenericType> declared_around(Hierarchy& hierarchy, const MethodPlace& in,
                                         const std::string& variable) {
  std::vector<GenericType> all = declared_in(in.method->signature.value_or(""), variable);
  const classfile::ClassFile* c = in.owner->file;
  for (unsigned n = 0; all.empty() && c != nullptr && n < kLongestChain; ++n) {
    all = declared_in(c->signature.value_or(""), variable);
    c = outer_of(hierarchy, *c);
  }
  return all;
}

}  // namespace

std::vector<GenericType> bounds_of(Hierarchy& hierarchy, const Generic& type,
                                   const MethodPlace& in) {
  if (!type || !type->is_variable || type->dimensions > 0 || type->of_elements) return {};
  std::string variable = type->name;
  for (unsigned n = 0; n < kLongestChain; ++n) {
    std::vector<GenericType> all = declared_around(hierarchy, in, variable);
    // A variable is the only bound wherever it is one [jls, 4.4].
    if (all.empty() || !all[0].is_variable) return all;
    variable = all[0].name;
  }
  return {};
}

}  // namespace heapsum::lower
