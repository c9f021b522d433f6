// SPDX-License-Identifier: Apache-2.0
// The ways through an invariant, listed element by element: what shows that a path has no valid input, without going through all shapes.
//
// An invariant walks the buckets of a hash table one after the other. If a path has a cycle in the last bucket, a plain search finds
// that out once for each way to fill the buckets before it. Here the invariant runs once, on any input, and forgets what it has decided
// whenever it comes to a new bucket. States that are alike then are one node of a graph; a way from one
// to the next is a segment. Sixteen buckets with ten entries have five million shapes, and a thousand segments.
//
// What is forgotten may be anything when it is read again, so each run of the invariant is a way through the graph. Where no way to
// the end agrees with a path, the path has no valid input. That a way agrees says nothing. docs/decisions/0015-a-search-that-forgets.md.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include <heapsum/explore/engine.hpp>
#include <heapsum/semantics/machine.hpp>

#include "completions/segment.hpp"

namespace heapsum::explore {

class SegmentGraph {
 public:
  /// Where the chains begin: at the elements of an array, or at three or more fields of one object that have one linked class.
  enum class Buckets : std::uint8_t { elements, fields };

  /// The state has met such buckets, and a field that is read again may hold what it held.
  static bool is_for(const semantics::Machine& machine, const semantics::Config& c,
                     Buckets buckets);

  /// The machine is of a lazy policy; its program assumes the invariant and ends. Where forgetting does not pay, the graph is
  /// given up. The fields that it looks at are added to `read`.
  SegmentGraph(semantics::Machine machine, std::vector<semantics::Config> start,
               const Budget& budget, Buckets buckets, ReadFields& read);
  ~SegmentGraph();
  SegmentGraph(const SegmentGraph&) = delete;
  SegmentGraph& operator=(const SegmentGraph&) = delete;

  /// Builds on, in proportion to the work that the other searches have done so far. Only a whole graph refutes anything.
  void keep_up_with(std::uint64_t work);

  enum class Refuted : std::uint8_t { no, by_shape, by_numbers };
  /// Says whether no input that c admits satisfies the invariant, and then notes what the bounds left out. `no` says nothing.
  Refuted refutes(const semantics::Config& c, Result& note);
  /// Ways through the invariant that were followed to their end.
  [[nodiscard]] std::uint64_t candidates() const { return candidates_; }

 private:
  class Builder;
  struct Edge {
    Segment segment;
    std::size_t to;
  };
  static constexpr std::size_t kStart = 0, kEnd = 1;

  template <typename Agrees>
  [[nodiscard]] bool has_way(const Agrees& agrees) const;

  semantics::Machine machine_;
  std::vector<std::vector<Edge>> edges_{2};  // by node; empty: it was given up
  std::unique_ptr<Builder> builder_;         // until the graph is whole or given up
  std::uint64_t candidates_ = 0;
  bool heaps_left_out_ = false, arrays_left_out_ = false;
};

}  // namespace heapsum::explore
