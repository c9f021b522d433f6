// SPDX-License-Identifier: Apache-2.0
// The class initializers of a pair. If only one version runs one, the other runs it after the call, so that the static fields
// can be compared. That hides nothing only if the initializer keeps to its own class.
#pragma once

#include <string>
#include <vector>

#include "versions.hpp"

namespace heapsum::equiv {

/// The initializer of a Java class: the static flag that says that it has run, and the code that runs it unless it has.
struct Initialiser {
  syntax::FieldSlot flag;
  syntax::ExprId start;
  std::string of;  // an internal name
};

/// Returns those of the classes whose static fields are compared.
std::vector<Initialiser> initialisers_of(const Pair& pair);
/// The initializer prints nothing, and uses no static state of another class that may change.
bool is_self_contained(const Pair& pair, const Initialiser& initialiser);

}  // namespace heapsum::equiv
