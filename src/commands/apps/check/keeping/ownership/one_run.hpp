// SPDX-License-Identifier: Apache-2.0
// Decides the rule of ownership on one concrete run. Under the lazy policy, all inputs of a path have the same references where
// the run reads them, so the run of one input stands for its path.
#pragma once

#include <string>

#include <heapsum/semantics/input_heap.hpp>

#include "parts.hpp"

namespace heapsum::check {

struct OwnershipOfRun {
  struct Finding {
    syntax::ExprId at;
    std::string sentence;  // it names the object
  };

  std::optional<semantics::Outcome> end{};  // unset: the run was too long
  bool is_input_separate = true;            // otherwise the rest says nothing
  std::optional<Finding> finding{};
  /// A write to a part in which the invariant has read nothing at entry, such as a stale element of an array.
  std::optional<Finding> stale_write{};
  /// The writes to some objects, which matter only for fields that an invariant reads in such an object, on any input.
  struct Shared {
    std::map<syntax::FieldOf, Finding> written{};
    std::set<syntax::FieldOf> read{};

    void merge(Shared& other) {
      written.merge(other.written);
      read.merge(other.read);
    }
  };
  /// `sentinels` has the writes to the objects in static fields. `behind_sentinels` has those to the objects that links lead to from
  /// there, which may be anybody's nodes.
  Shared sentinels{}, behind_sentinels{};
  /// The new objects of the class that callers get, and of which the program asserts nothing, with their allocations.
  std::map<semantics::Location, syntax::ExprId> unasserted{};
};

OwnershipOfRun ownership_of_run(const report::FrontEnd& source, const Footprint& footprint,
                                const semantics::InputHeap& input, std::uint64_t most_steps);

}  // namespace heapsum::check
