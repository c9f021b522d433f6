// SPDX-License-Identifier: Apache-2.0
// Asks the solver whether the tests so far decide an alias on which a read behind a write depends. After `from.n := from.n - 1`
// and `to.n := to.n + 1`, the test `from.n@2 < from.n` leaves only inputs with `from != to`.
//
// The answers are exact within the bounds, so they depend on the trace alone. A path asks only a few queries.
#pragma once

#include <vector>

#include <heapsum/guard/trace/oracle.hpp>

#include <heapsum/report/describe/journal.hpp>

namespace heapsum::report {

class OpenAliases {
 public:
  struct Pair {
    guard::TermId read = 0, written = 0;  // the holders of the field
    bool operator==(const Pair&) const = default;
  };
  enum class Test : std::uint8_t { of_late_read, other };

  OpenAliases(guard::TraceOracle& oracle, Journal& journal)
      : oracle_(oracle), open_(journal), asked_(journal), queries_(journal) {}

  /// Adds the writes that the read may be behind, unless they are many.
  void add(const guard::Place& read);
  /// Returns the pairs that are worth a query after such a test, the newest first.
  [[nodiscard]] std::vector<Pair> wanted(Test test) const;
  void close(Pair pair);
  /// Returns whether the two are the same object on all inputs of the trace, or on none. It moves the view to that trace.
  std::optional<bool> decide(Pair pair, std::shared_ptr<guard::TraceLink> newest);

 private:
  guard::TraceOracle& oracle_;
  Journaled<std::vector<Pair>> open_;
  Journaled<guard::Trace> asked_;  // it keeps the oracle's notes for the next query
  Journaled<std::uint32_t> queries_;
};

}  // namespace heapsum::report
