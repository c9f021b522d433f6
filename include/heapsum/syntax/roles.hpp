// SPDX-License-Identifier: Apache-2.0
// The parts of a lowered program that an invariant may use although they allocate or write. A Javalite program has none.
#pragma once

#include <map>
#include <set>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

struct Roles {
  /// Expressions that initialize a class on its first use, and cannot fail.
  std::set<ExprId> initializations{};
  /// Static fields that initializers fill, and which are therefore not part of the input.
  std::set<FieldSlot> initialized{};
  /// Those of them that hold the standard streams, which are never null.
  std::set<FieldSlot> streams{};
  /// Methods that only print, or build a string to be printed, and cannot fail.
  std::set<MethodId> printers{};
  /// Classes whose objects those methods fill.
  std::set<ClassId> builders{};
  /// Static methods that box a number, each with the field that holds it.
  std::map<MethodId, FieldSlot> boxers{};
  /// Methods whose result is always negative (-1) or always positive (1), which a solver would find hard to see.
  std::map<MethodId, int> signs{};
};

}  // namespace heapsum::syntax
