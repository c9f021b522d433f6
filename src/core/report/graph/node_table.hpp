// SPDX-License-Identifier: Apache-2.0
// Creates the nodes of a PathGraph, each once, and folds constants.
#pragma once

#include <heapsum/base/index_table.hpp>
#include <heapsum/report/graph.hpp>

namespace heapsum::report {

class NodeTable {
 public:
  using Index = PathGraph::Index;
  static constexpr Index kTrue = 0, kFalse = 1, kNull = 2;

  explicit NodeTable(std::vector<PathGraph::Node>& nodes);

  Index add(PathGraph::Node&& node);
  Index negation(Index a);
  Index all(std::vector<Index> parts) { return junction(kTrue, std::move(parts)); }
  Index any(std::vector<Index> parts) { return junction(kFalse, std::move(parts)); }
  Index same(Index a, Index b);
  /// Takes a guard and a value for each case. One guard must hold, so the last is dropped.
  Index cases(std::vector<Index> pairs);

 private:
  /// Adds a truth value that has only its kind and operands. Most exist already, and then nothing is allocated.
  Index test(PathGraph::Kind kind, std::initializer_list<Index> operands);
  Index junction(Index neutral, std::vector<Index> parts);

  std::vector<PathGraph::Node>& nodes_;
  IndexTable numbers_;
};

}  // namespace heapsum::report
