// SPDX-License-Identifier: Apache-2.0
// One context of Z3 with all that follows a path in it.
#pragma once

#include <heapsum/unfold/unfolder.hpp>

#include "lemmas/existence.hpp"
#include "path/mirror.hpp"

namespace heapsum::unfold {

struct Session {
  /// The costs must outlive it. The ranges are derived unless they are given.
  Session(const Subjects& subjects, guard::TraceView& view, Limits bounds, Costs& costs,
          std::shared_ptr<const Ranges::Table> known)
      : limits(std::move(bounds)),
        logic(subjects.program, subjects.plan),
        ranges(logic, limits, costs, std::move(known)),
        facts(logic, limits, costs),
        calls(logic, facts, ranges, limits.levels),
        mirror(logic, facts, calls, subjects.terms, view),
        existence(logic) {}

  Limits limits;
  Logic logic;
  Ranges ranges;
  Facts facts;
  Calls calls;
  Mirror mirror;
  Existence existence;
  /// Pairs of references that the facts tell apart, as their equations. It only saves queries.
  ExprSet apart{};
  ExprSet told_apart{};  // the roots for which that was tried
  Exprs distinct{};      // those of them that differ pairwise
};

/// These are about the trace that the mirror has followed.

std::optional<semantics::InputHeap> completed_input(Session& session);
Answer takes_input(Session& session, const semantics::InputHeap& input, const std::pair<semantics::Value, semantics::Value>& results);
std::vector<FoldedCall> folded_calls(Session& session, const Names& names);

}  // namespace heapsum::unfold
