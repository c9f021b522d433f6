// SPDX-License-Identifier: Apache-2.0
// The recursions of the assumed invariants, as `--invariant unfold` needs to know them.
//
// An invariant has a plan if it changes nothing, and if each of its recursive methods and loops descends along the fields of
// one argument, its *root*. A call on a field of its caller's root is one *level* deeper, and a call on the same root is not.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/guard/trace/entries.hpp>
#include <heapsum/syntax/ast.hpp>
#include <heapsum/syntax/roles.hpp>

namespace heapsum::unfold {

/// The target of a jump: a block, or the head (0) or the end (1) of a `while`.
struct Label {
  syntax::ExprId owner{};
  std::uint32_t index = 0;
  auto operator<=>(const Label&) const = default;
};

struct Variable {
  syntax::LocalSlot slot{};
  syntax::Type type{};
};

/// A loop is a tail recursion of the variables that it reads. It returns the number of its exit, and then its outputs.
struct Loop {
  Label head{};
  std::set<std::uint32_t> blocks{};  // empty for a `while`
  std::vector<Label> exits{};
  std::vector<Variable> outputs{};
  std::set<syntax::LocalSlot> assigned{};
  std::vector<syntax::ExprId> bodies{};  // of its blocks, or the two parts of a `while`
};

struct Recursion {
  syntax::MethodId method{};
  std::optional<Loop> loop{};  // within that method
  std::vector<Variable> parameters{};
  std::vector<syntax::Type> results{};
  std::size_t root = 0;  // among the parameters
};

using RecursionId = std::uint32_t;

struct Plan {
  std::vector<Recursion> recursions{};
  /// The fields along which the recursions descend, each as its declaring class and slot.
  std::set<std::pair<syntax::ClassId, syntax::FieldSlot>> links{};
  /// The classes of the boxes that the invariants allocate.
  std::set<syntax::ClassId> boxed{};
  /// All fields that the invariants read.
  std::vector<guard::FieldName> fields{};
  /// The methods that the entry assumes, with those that override them.
  std::set<syntax::MethodId> invariants{};
  syntax::Roles roles{};
};

/// Why an invariant has no plan. The reason is a sentence without its subject.
struct Misfit {
  std::string reason;
  syntax::ExprId where{};
  std::optional<syntax::MethodId>
      pass{};  // the subject, a method of the invariant; unset: the method under test
};

/// Requires: the program has assumptions.
Result<Plan, Misfit> plan_of(const syntax::Program& program, syntax::Roles roles = {});

/// Returns the expression with which each call of the recursion begins.
syntax::ExprId start_of(const syntax::Program& program, const Recursion& recursion);

}  // namespace heapsum::unfold
