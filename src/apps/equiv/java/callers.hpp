// SPDX-License-Identifier: Apache-2.0
// The methods that may run changed code, by class hierarchy analysis over both versions. No method body is analysed.
#pragma once

#include <set>
#include <string>

#include "merging.hpp"

namespace heapsum::equiv {

struct Affected {
  std::set<MemberName> methods{};
  std::set<MemberName> called{};  // those of them that some instruction may call
  std::set<std::string>
      with_lambdas{};  // classes with a lambda or method reference that runs one of them
};

Affected affected_by(const Changes& changes, const ClassFiles& files);

/// Returns the supertypes whose method it overrides.
std::set<std::string> overridden_in(JavaVersion& version, const MemberName& method);

}  // namespace heapsum::equiv
