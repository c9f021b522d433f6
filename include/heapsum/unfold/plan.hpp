// SPDX-License-Identifier: Apache-2.0
// The recursions of the assumed invariants, as `--invariant unfold` needs to know them.
//
// An invariant has a plan if it changes nothing, and if each of its recursive methods and loops descends along the fields of
// one argument, its *root*. A call on a field of its caller's root is one *level* deeper, and a call on the same root is not.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/guard/trace/entries.hpp>
#include <heapsum/syntax/ast.hpp>
#include <heapsum/syntax/loops.hpp>
#include <heapsum/syntax/roles.hpp>

namespace heapsum::unfold {

using syntax::Label;

struct Variable {
  syntax::LocalSlot slot{};
  syntax::Type type{};
};

/// A loop is a tail recursion of the variables that it reads. It returns the number of its exit, and then its outputs.
struct Loop : syntax::Loop {
  std::vector<Variable> outputs{};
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

  /// The keys that an implied invariant is about. On the input, each node but the sentinel has an object of one class there.
  struct Keys {
    std::set<syntax::FieldOf> fields{};
    syntax::ClassId of{};
    bool may_be_null = false;
  };
  std::optional<Keys> keys{};

  /// The field of the receiver or of the statics from which the recursions start. Unset: they start at the receiver, or at several.
  std::optional<syntax::FieldOf> root{};
  /// Below that start, a valid input has no node twice.
  bool is_tree = false;
  /// The invariant that shows this by a set of visited nodes. Its folded form takes each node for new.
  std::optional<syntax::MethodId> visiting{};
  /// The fields of a node that no recursion reads in the sentinel.
  std::set<syntax::FieldOf> unread_of_end{};
  /// The passes that are left out. The others say nothing of them, and may admit more inputs.
  std::vector<syntax::MethodId> other_passes{};
  /// A level depends on the bits of unknown numbers, on which one query may take seconds.
  bool reads_bits = false;
};

/// Why an invariant has no plan. The reason is a sentence without its subject.
struct Misfit {
  std::string reason;
  syntax::ExprId where{};
  /// The subject, a method of the invariant. Unset: the method under test.
  std::optional<syntax::MethodId> pass{};
  std::optional<syntax::MethodId>
      callee{};  // a foreign method that it calls, and that has the obstacle
  std::vector<syntax::MethodId> calls{};  // that lead to the obstacle, the innermost first
};

/// Returns "valid reads an array", without the place.
std::string sentence_of(const Misfit& misfit,
                        const std::function<std::string(syntax::MethodId)>& name_of);

/// Returns the plan, or all obstacles. Passes are left out only if the program asserts its invariants.
/// Requires: the program has assumptions.
Result<Plan, std::vector<Misfit>> plan_of(const syntax::Program& program, syntax::Roles roles = {});

/// True if the plan has recursions, and neither it nor bounds on keys nor parents tell their subtrees apart.
bool lacks_footprints(const syntax::Program& program, const Plan& plan);

/// Returns the expression with which each call of the recursion begins.
syntax::ExprId start_of(const syntax::Program& program, const Recursion& recursion);

}  // namespace heapsum::unfold
