// SPDX-License-Identifier: Apache-2.0
// Horn clauses over unknown predicates. Each is a piece of one path through the method or through one of its recursions.
#pragma once

#include <deque>

#include "summaries/dimensions.hpp"

namespace heapsum::unfold::trees {

/// One argument of a predicate, in the source's terms.
struct Place {
  enum class Kind : std::uint8_t {
    scalar,  // one value
    node,    // a measure, of which only the keys of the root count
    top,     // such a measure, and then that of each child
    cursor   // a top, and then its context
  };
  Kind kind;
  std::string name;
  Exprs values;
  Slot slot{};  // of a scalar
  bool is_result = false;
};
using Places = std::vector<Place>;

Exprs values_of(const Places& places);

/// What holds before each call of a recursion or each iteration of a loop, or after each call.
struct Predicate {
  enum class Kind : std::uint8_t { before, after };
  RecursionId of;
  Kind kind;
  Places places;  // with the formals
};
using Predicates = std::deque<Predicate>;

struct Use {
  std::size_t predicate;
  Exprs arguments;
};

/// Under the facts and the uses, no obligation fails, and the head holds wherever the program's own assumptions do.
struct Clause {
  struct Obligation {
    Expr fails;
    std::string what;  // "the invariant may not hold afterwards"
    std::optional<syntax::ExprId> where;
  };

  Exprs facts;
  std::vector<Use> uses;
  std::vector<Obligation> obligations;
  Expr assumed;
  std::optional<Use> head;
  /// The conditions under which claims fail here, each with its number. A solution need not exclude them.
  std::vector<std::pair<std::size_t, Expr>> breaches{};
};

}  // namespace heapsum::unfold::trees
