// SPDX-License-Identifier: Apache-2.0
// The clauses of a method. They have a solution only if it cannot fail, ends, and keeps the invariant.
#pragma once

#include "summaries/heap/holes.hpp"
#include "summaries/run/clauses.hpp"

namespace heapsum::unfold::trees {

/// How a recursion or a loop takes its arguments. A run that needs more raises a role, and all runs start again.
struct Signature {
  enum class Role : std::uint8_t {
    holder,  // the receiver of the entry
    value,   // a number, or a reference that is only compared and stored
    node,    // its fields are used, but not its links
    tree
  };

  Code code;
  std::vector<Role> roles{};
  std::vector<std::size_t> own{};  // the fields of the holder that it uses
  bool changes_tree = false, reads_parent = false, may_throw = false;
  bool is_loop = false;                 // also a method that follows parents by tail calls
  std::optional<std::size_t> cursor{};  // of a loop that takes the whole tree
};

/// What the runs have found out about the code. It does not depend on the lemmas of the measures.
struct Outline {
  std::map<RecursionId, Signature> signatures{};
  Predicates predicates{};
};

struct System {
  std::vector<Clause> clauses{};
  std::optional<Holes> holes{};
  bool has_recursion = false;
  bool descends = true;  // no call within a cycle gets a tree that another call has given back
};

/// Exact arithmetic is much easier for the solver. An overflow is then an obligation.
enum class Overflow : std::uint8_t { excluded, wraps };
inline constexpr const char* kOverflow = "a number may overflow";

/// Statements about one call, each of which may fail without harm to the others or to the invariant.
struct Claims {
  struct One {
    Expr on_return;
    Expr on_throw;  // about the entry alone; each throw must also leave the sums as they were
  };
  Measure at_entry;              // constants of the whole proof, like the arguments
  Exprs sums_at_exit;            // formals, like the next
  std::optional<Expr> result{};  // unset: no claim mentions it
  std::vector<One> all{};
};

System clauses_of_method(const Measures& m, Outline& outline, Overflow overflow,
                         const Claims* claims);

/// Requires: the place is no scalar. That of a node gives no children.
Top top_of(const Place& place, const Measures& m);
/// Requires: the place is a cursor.
Context context_of(const Place& place, const Measures& m);

}  // namespace heapsum::unfold::trees
