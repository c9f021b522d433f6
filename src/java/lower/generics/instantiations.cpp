// SPDX-License-Identifier: Apache-2.0
#include "instantiations.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::lower {

std::size_t Instantiations::number_of(const Generic& type) {
  for (std::size_t i = 0; i < types_.size(); ++i)
    if (is_same(types_[i].type, type)) return i;
  Noted added{type};
  for (std::size_t i = 1; i < types_.size(); ++i)
    if (generics_.contradict(*types_[i].type, *type)) {
      types_[i].contrary.push_back(types_.size());
      added.contrary.push_back(i);
    }
  types_.push_back(std::move(added));
  return types_.size() - 1;
}

Member Instantiations::noting(const std::string& of, const Generic& type) {
  const auto [at, is_new] = noting_.try_emplace({of, number_of(type)});
  if (is_new) {
    const std::string wish = fmt::format("promised-to-be-typed-{}", noting_.size());
    at->second = methods_.name(wish, {wish});
  }
  return helper(at->second);
}

bool Instantiations::has_contrary(const Generic& type) const {
  return std::ranges::any_of(
      types_, [&](const Noted& n) { return !n.contrary.empty() && is_same(n.type, type); });
}

std::string Instantiations::mark(std::size_t type) {
  return fields_.added(std::string(kObjectMethods), fmt::format("of-type-{}!", type), "Z", false);
}

std::string Instantiations::body(std::size_t type) {
  const auto is_alone = [](const Noted& n) { return n.contrary.empty(); };
  if (type == 0 ? std::ranges::all_of(types_, is_alone) : is_alone(types_[type])) return "p0";
  std::string fits = "true";
  for (const std::size_t other : types_[type].contrary)
    fits = fmt::format("((not (it $ {})) and {})", mark(other), fits);
  return fmt::format(
      "(if (p0 = null) p0 else (var {0} it := (cast {0} p0) in "
      "(begin (assume (or {1} (it $ {2}) (it $ {3}))) (it $ {4} := true) p0)))",
      classes_.class_of_objects(), fits, fitting_.made_by_program(), mark(0), mark(type));
}

void Instantiations::add_methods() {
  for (const auto& [key, name] : noting_) {
    const auto& [of, type] = key;
    methods_.add_function(kConstants, name, {type_named(of)}, classes_.type_name(object(of)),
                          body(type));
  }
}

}  // namespace heapsum::lower
