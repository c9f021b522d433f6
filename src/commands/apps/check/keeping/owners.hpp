// SPDX-License-Identifier: Apache-2.0
// A node knows its owner if the invariant reads a field of it that holds an object of the checked class, or a token
// that the invariant compares by identity.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::check {

/// Returns the argument if the expression calls a generated method that only assumes facts of it. Else returns the expression.
syntax::ExprId without_facts(const syntax::Program& program, syntax::ExprId e);

struct Owners {
  std::set<std::string> fields{};
  std::set<std::string> certain{};  // of these; the others may be keys
  /// If the class has an owner field, its objects are nodes too. These are the fields that the invariant reads in them.
  std::set<std::string> of_class_too{};
  bool are_shared = false;  // some node has two that name an owner in the same way
};

/// The invariant descends along `links` into further objects of the class. Those are part of the receiver, and have no owner.
Owners owners_of(const syntax::Program& program, syntax::MethodId invariant, syntax::ClassId of,
                 const std::set<std::string>& links);

/// Returns the static nodes that the invariant compares with other nodes, and so takes for the end of a structure.
std::set<syntax::FieldSlot> sentinels_of(const syntax::Program& program,
                                         syntax::MethodId invariant);

enum class Owner : std::uint8_t { is_this, this_or_null };

/// Returns the expressions of the method that run only after a test has shown the parameter to have that owner.
std::set<syntax::ExprId> behind_test_of_owner(const syntax::Program& program, syntax::MethodId in,
                                              syntax::LocalSlot parameter, const Owners& owners,
                                              Owner owner);

}  // namespace heapsum::check
