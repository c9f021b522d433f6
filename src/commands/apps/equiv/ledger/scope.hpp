// SPDX-License-Identifier: Apache-2.0
// The classes whose changes a comparison has to account for.
#pragma once

#include <set>
#include <string>

#include "java/version.hpp"

namespace heapsum::equiv {

struct ComparedClasses {
  /// The selected classes and their supertypes: all members count.
  std::set<std::string> whole{};
  /// These and the classes that they lead to, unless the user excluded them. A caller may get their objects, so their instance
  /// methods count.
  std::set<std::string> objects{};
};

ComparedClasses compared_classes(const ClassFiles& files);

}  // namespace heapsum::equiv
