// SPDX-License-Identifier: Apache-2.0
// All methods that callers of a class can use, with their roles and data flows. It does not matter which of them are checked.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/projects/target_list.hpp>

#include "flows.hpp"
#include "roles.hpp"

namespace heapsum::check {

/// With `of_user`, the bodies of a library may be deferred.
enum class MemberCode : std::uint8_t { of_user, all };

struct ClassMember {
  std::string method;  // as an Entry has it
  std::vector<contents::Role> roles{};
  /// Returns null if the method cannot be lowered in time, or is of Javalite and not checked.
  std::function<std::shared_ptr<const programs::Target>(MemberCode)> target{};
  /// It may lower the method, so its result is kept in the next.
  std::function<std::optional<DataFlows>()> read_flows{};
  std::optional<DataFlows> flows{};  // unset: they are not known
  std::size_t parameters = 0;
  bool may_take_elements = false;  // a parameter has no type that a setting has
  bool depends_on_assertions = false;
  bool is_excluded = false;  // by --exclude
};

/// Returns null if the method cannot be lowered in time.
std::shared_ptr<const programs::Target> lowered_member(const programs::Project& project,
                                                       const programs::Entry& entry,
                                                       const Budget& budget, MemberCode code);

/// A class is no container unless some method takes or gives an element.
bool has_container_roles(const std::vector<ClassMember>& members);

/// `checked` has the numbers in the list of the checked methods of one class.
std::vector<ClassMember> members_of(const programs::TargetList& list, const std::string& owner,
                                    const std::vector<std::size_t>& checked, const Budget& budget);

}  // namespace heapsum::check
