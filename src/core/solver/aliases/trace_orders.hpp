// SPDX-License-Identifier: Apache-2.0
// The order closure of the tests of a trace. It follows the view, and holds in every case of aliases, so all closures share it.
// It tells references apart without a merge:   s.f@w ≠ t.f@w ⇒ s ≠ t
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include <heapsum/guard/trace/view.hpp>

#include "orders/order_closure.hpp"

namespace heapsum::solver::aliases {

class TraceOrders {
 public:
  TraceOrders(const guard::Terms& terms, guard::TraceView& view) : view_(view), orders_(terms) {}

  /// True if the tests make some field of s differ from the same field of t.
  bool are_apart(guard::TermId s, guard::TermId t) {
    follow();
    return s < reads_.size() && t < reads_.size() && reads_[s] != 0 && have_different_reads(s, t);
  }
  /// Returns the closure of all tests. The caller takes back what it adds, before the next call.
  OrderClosure& of_tests() {
    follow();
    return orders_;
  }
  /// Returns the symbols of the tests that the closure does not decide.
  [[nodiscard]] guard::SymbolMask undecided() const {
    return levels_.empty() ? 0 : levels_.back().undecided;
  }

 private:
  struct Level {
    std::uint64_t serial;
    OrderClosure::Mark before;
    guard::SymbolMask undecided;  // of this test and the earlier ones
  };

  void follow() {
    if (levels_.size() != view_.tests.size() || !is_in_view()) catch_up();
  }
  [[nodiscard]] bool is_in_view() const {
    return levels_.empty() || levels_.back().serial == view_.tests[levels_.size() - 1].serial;
  }
  void catch_up();
  void pop();
  void note_read(OrderClosure::Node n);
  [[nodiscard]] bool have_different_reads(guard::TermId s, guard::TermId t) const;

  struct Cell {
    guard::TermId base = guard::kNullTerm;  // null unless the node is a read
    guard::FieldId field = 0;
    guard::WriteId after = guard::kAtEntry;
  };

  guard::TraceView& view_;
  OrderClosure orders_;
  std::vector<Level> levels_;                           // by test
  std::vector<OrderClosure::Set> reads_;                // by term: the nodes that are its fields
  std::array<Cell, OrderClosure::kMostNodes> cells_{};  // by node
};

}  // namespace heapsum::solver::aliases
