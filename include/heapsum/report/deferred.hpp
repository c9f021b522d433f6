// SPDX-License-Identifier: Apache-2.0
// From ended states with deferred sets to findings: their tests, their writes, their results, and the expansions of their heaps.
#pragma once

#include <memory>
#include <optional>
#include <utility>

#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/machine.hpp>

namespace heapsum::report {

/// Translates and words the prefix that a path shares with the one before it only once. A finding depends on its own state alone,
/// so the states may come in any order.
class DeferredPaths {
 public:
  /// Both must outlive it. The machine makes the states.
  DeferredPaths(DescribedPlaces& places, const semantics::Machine& machine);
  DeferredPaths(const DeferredPaths&) = delete;
  DeferredPaths& operator=(const DeferredPaths&) = delete;
  ~DeferredPaths();

  /// The finding has no number and no example.
  PathFinding finding(const semantics::Config& ended, Formulas formulas);
  /// The same, and the heap of the path's first state. Both use the same names.
  std::pair<PathFinding, HeapPicture> with_start(const semantics::Config& ended, Formulas formulas);

 private:
  struct Prefix;

  std::unique_ptr<Prefix> take_at(const semantics::Config& ended);

  DescribedPlaces& places_;
  const semantics::Machine& machine_;
  std::unique_ptr<Prefix> prefix_;
};

/// True if the path is complete, and text shows its guarded heap only with `-v`.
bool has_long_heap(const PathFinding& path);

/// Runs the input concretely. Returns nothing unless the run ends as the path does.
std::optional<PathExample> example_of(DescribedPlaces& places, const semantics::InputHeap& input,
                                      const semantics::Config& ended);

}  // namespace heapsum::report
