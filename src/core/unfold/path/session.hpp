// SPDX-License-Identifier: Apache-2.0
// One context of Z3 with all that follows a path in it.
#pragma once

#include <heapsum/unfold/unfolder.hpp>

#include "lemmas/existence.hpp"
#include "path/mirror.hpp"

namespace heapsum::unfold {

struct Session {
  /// A session for a witness needs no lemma on frames, since it unfolds each call to its end.
  enum class Use : std::uint8_t { paths, witness };

  /// The costs must outlive it. The ranges are derived unless they are given.
  Session(const Subjects& subjects, guard::TraceView& view, Limits bounds, Costs& account,
          std::shared_ptr<const Ranges::Table> known, Use use)
      : limits(std::move(bounds)),
        costs(account),
        logic(subjects.program, subjects.plan),
        ranges(logic, limits, costs, std::move(known)),
        facts(logic, limits, costs),
        calls(logic, facts, ranges, limits.levels),
        aliases(logic, facts, calls),
        rechecks(logic, facts, calls, aliases,
                 [this, use] { return use == Use::paths ? &derived_frames() : nullptr; }),
        mirror(logic, facts, calls, rechecks, subjects.terms, view),
        existence(logic) {}

  Frames& derived_frames() { return frames ? *frames : frames.emplace(logic, limits, costs); }

  Limits limits;
  Costs& costs;
  Logic logic;
  Ranges ranges;
  std::optional<Frames> frames;
  Facts facts;
  Calls calls;
  Aliases aliases;
  Rechecks rechecks;
  Mirror mirror;
  Existence existence;
};

/// These are about the trace that the mirror has followed.

std::optional<semantics::InputHeap> completed_input(Session& session,
                                                    std::optional<std::size_t> most);
Answer takes_input(Session& session, const semantics::InputHeap& input,
                   const std::pair<semantics::Value, semantics::Value>& results);
Folded folded_calls(Session& session, const Names& names);

}  // namespace heapsum::unfold
