// SPDX-License-Identifier: Apache-2.0
#include "mentioned.hpp"

#include <algorithm>
#include <iterator>

#include <heapsum/syntax/standard.hpp>

namespace heapsum::lower {

namespace {

using NameSet = std::set<std::string>;

}  // namespace

std::set<std::string> Mentioned::names() {
  NameSet all = type_arguments_;
  for (const std::string& name : classes_.order())
    if (!classfile::is_of_the_runtime(name))
      all.merge(hierarchy_.path().classes_named_in(*classes_.klass(name).file));
  for (const Klass* k : more_) all.merge(hierarchy_.path().classes_named_in(*k->file));
  all.erase(std::string(kObject));
  return all;
}

/// What is named by the name of a type of the runtime that others implement is no class yet.
std::vector<std::string> Mentioned::never_as(const Klass& k, const NameSet& named) {
  if (named.contains(k.name) || implementations_.is_usual(k.name)) return {};
  std::vector<std::string> all;
  bool is_named = false;
  // What the runtime has below a collection for itself is a view of another, as that of LinkedList.reversed().
  const bool is_view =
      !k.file->flags.is_public() && hierarchy_.is_below(k.name, "java/util/Collection");
  for (const Klass* above : hierarchy_.above_of(k.name))
    if (implementations_.is_open(*above) ||
        (is_view && above->file && above->file->flags.is_public()))
      all.push_back(classes_.reach(above->name).as.name);
    else
      is_named |= named.contains(above->name);
  if (!is_named) all.emplace_back(syntax::kObject);
  return all;
}

void Mentioned::settle() {
  if (is_about_runtime_) return;
  const NameSet named = names();
  for (const std::string& name : std::vector<std::string>(classes_.order()))
    if (classfile::is_of_the_runtime(name)) {
      const auto never = never_as(classes_.klass(name), named);
      std::ranges::copy(never, std::back_inserter(classes_.reach(name).as.never_as));
    }
}

}  // namespace heapsum::lower
