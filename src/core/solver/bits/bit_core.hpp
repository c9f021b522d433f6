// SPDX-License-Identifier: Apache-2.0
// Answers queries about strings by bit-blasting. Their terms select among characters by small indices, which a SAT solver
// propagates well, and the queries of a path share one circuit and its learnt clauses.
#pragma once

#include <memory>
#include <span>
#include <vector>

#include <heapsum/base/sparse_table.hpp>

#include "bits/blaster.hpp"
#include "sat/sat_core.hpp"

namespace heapsum::solver {

class BitCore {
 public:
  static constexpr unsigned kMostEffort = 5000;

  BitCore(const guard::Terms& terms, const Limits& limits) : terms_(terms), limits_(limits) {}

  /// Returns unknown for a query that needs more than its effort or kMostEffort. For any other kind of query, it does so without
  /// an assignment.
  Found solve(const Question& q, const guard::ModelPtr& near, std::span<const Bound> bounds = {});

 private:
  bool collect_nodes(const Question& q);
  std::vector<int> assumptions(const Question& q, std::span<const Bound> bounds);
  std::vector<int> decisions(const Question& q, const guard::ModelPtr& near);
  std::int64_t value(Unknown u);

  const guard::Terms& terms_;
  Limits limits_;
  std::unique_ptr<bits::Blaster> blaster_;
  std::vector<guard::NodeRef> nodes_, stack_;  // of the query, children first
  SparseTable<std::uint8_t> is_collected_;
};

}  // namespace heapsum::solver
