// SPDX-License-Identifier: Apache-2.0
// The differences between two declarations of a class that no run decides, because they affect code outside the versions.
#pragma once

#include <string>
#include <vector>

#include "java/version.hpp"

namespace heapsum::equiv {

struct OpenDeclaration {
  std::string name;  // of the class or its member, for people
  std::string reason;
  bool is_exported = true;  // code outside the package can use it
};

/// Other packages can use the member of the old version, if it is public or protected: through its class, a subclass or a
/// supertype, or as a `main`.
bool is_exposed(const ClassFiles& files, const MemberName& member);

/// A flag that differs is open unless it is known to be harmless, or merging the classes accounts for it.
std::vector<OpenDeclaration> open_declarations(const ClassFiles& files, const std::string& of);

/// Returns the exported methods that compiled callers cannot link to, since only their result type has changed.
std::vector<OpenDeclaration> retyped_results(const ClassFiles& files, const std::string& of);
/// Returns the exported methods whose callers have to catch a further exception.
std::vector<OpenDeclaration> new_checked_exceptions(const ClassFiles& files, const std::string& of);

}  // namespace heapsum::equiv
