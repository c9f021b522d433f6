// SPDX-License-Identifier: Apache-2.0
// The layer that answers from the path's case table, and passes a query on where the table has overflowed.
#pragma once

#include "table/case_table.hpp"
#include "trail.hpp"

namespace heapsum::solver {

class TableLayer : public Layer {
 public:
  TableLayer(const guard::Terms& terms, const Trail& trail, const ChainOptions& options,
             std::uint64_t& counted_work)
      : terms_(terms), trail_(trail), table_(terms, options), counted_work_(counted_work) {}

  std::optional<guard::Verdict> answer(Question& q) override {
    if (terms_.choice_count() == 0) return std::nullopt;
    std::optional<guard::Verdict> verdict = table_.ask(trail_.nodes(), q.goal);
    count_work();
    return verdict;
  }

  /// Answers guard::Oracle::refutes_under.
  std::vector<bool> refuted(guard::Formula given, std::span<const guard::Formula> goals) {
    if (!table_.follow(trail_.nodes())) return {};
    std::vector<bool> marks = table_.refutes(given, goals);
    count_work();
    return marks;
  }

 private:
  void count_work() {
    const std::uint64_t now = table_.work();
    counted_work_ += now - std::exchange(counted_, now);
  }

  const guard::Terms& terms_;
  const Trail& trail_;
  table::CaseTable table_;
  std::uint64_t& counted_work_;
  std::uint64_t counted_ = 0;
};

}  // namespace heapsum::solver
