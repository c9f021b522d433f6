// SPDX-License-Identifier: Apache-2.0
// The roles of the methods of a class. They come from an interface of java.util, or else from the table of usual names.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/contents/operation.hpp>

namespace heapsum::check {

/// As much of a type as a role depends on.
enum class ValueSort : std::uint8_t { flag, integer, number, object, array };

struct MethodShape {
  std::string name;
  std::vector<ValueSort> parameters{};
  std::optional<ValueSort> result{};
  bool is_static = false, is_constructor = false;
  bool operator==(const MethodShape&) const = default;
};

struct ClassShape {
  std::string name;                    // without its package and outer classes
  std::set<std::string> interfaces{};  // of java.util, such as "Set"
  std::vector<MethodShape> methods{};
};

/// Returns the roles of each method. There are several if an int may be an index or an element.
std::vector<std::vector<contents::Role>> roles_of(const ClassShape& shape);

/// Returns the roles that the names of the parameters admit. An int is an index rather than an element only if its name or its place
/// before the element says so.
std::vector<contents::Role> roles_by_names(const std::vector<contents::Role>& roles,
                                           const std::vector<std::string>& parameters);

/// Returns the interfaces of java.util that give roles.
std::vector<std::string> interfaces_with_roles();

}  // namespace heapsum::check
