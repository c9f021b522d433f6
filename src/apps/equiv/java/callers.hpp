// SPDX-License-Identifier: Apache-2.0
// The methods that may run changed code, by class hierarchy analysis over both versions.
// The JDK may call them back, unless it gets only the values of callbacks.hpp.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include "merging.hpp"

namespace heapsum::equiv {

struct Affected {
  std::set<MemberName> methods{};
  std::set<MemberName> called{};  // those of them that some instruction may call
  std::set<MemberName>
      of_lambdas{};  // the targets of lambdas and method references that may run one of them
  bool is_called_back = false;  // code outside the versions may call one of them
};

/// The methods that count as callers of an override that the JDK can call. If all effects are compared, a difference shows in the
/// row of the override itself. Otherwise any method may be the one that turns a hidden effect into a result.
enum class CalledBack : std::uint8_t { near_its_class, anywhere };

/// A change does not get past a method that is `proved` to be the same for every caller.
Affected affected_by(const std::set<MemberName>& changed, const ClassFiles& files,
                     const std::set<MemberName>& proved = {},
                     CalledBack called_back = CalledBack::near_its_class);

/// Returns the supertypes whose method it overrides.
std::set<std::string> overridden_in(JavaVersion& version, const MemberName& method);

}  // namespace heapsum::equiv
