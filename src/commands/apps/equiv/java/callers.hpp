// SPDX-License-Identifier: Apache-2.0
// The methods that may run changed code, by the call graphs of both versions.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "merging.hpp"

namespace heapsum::equiv {

struct Affected {
  std::set<MemberName> methods{};
  std::map<MemberName, std::size_t> distances{};  // of each, in calls
  std::set<MemberName> called{};                  // those of them that some instruction may call
  std::set<MemberName>
      of_lambdas{};  // the targets of lambdas and method references that may run one of them
  bool is_called_back = false;  // code outside the versions may call one of them
};

struct Spreading {
  /// A change does not get past these methods, which are the same for every caller.
  std::set<MemberName> proved{};
  /// A row compares all effects of this callback, so only the methods that its objects flow to need rows too. Otherwise each
  /// method that may run it could turn a hidden effect into a result. If this is empty, it holds for all.
  std::function<bool(const MemberName&)> shows_by_itself{};
};

Affected affected_by(const std::set<MemberName>& changed, const ClassFiles& files,
                     const Spreading& how = {});

/// Returns the supertypes whose method it overrides.
std::set<std::string> overridden_in(JavaVersion& version, const MemberName& method);

}  // namespace heapsum::equiv
