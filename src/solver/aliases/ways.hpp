// SPDX-License-Identifier: Apache-2.0
// The ways to pay a debt. They exclude each other, and together they cover the inputs of the closure.
#pragma once

#include <cstdint>
#include <vector>

#include "aliases/overflow.hpp"

namespace heapsum::solver::aliases {

/// A write, a case or a term, as the form of the debt says.
using Way = std::uint32_t;

class Ways {
 public:
  Ways(Workspace& ws, Closure& c, const Overflow& overflow) : ws_(ws), c_(c), overflow_(overflow) {}

  /// Appends the ways, the most promising one last; that of `like` if it is not null. Returns why there are no others.
  Why list(const Debt& debt, const Closure* like, std::vector<Way>& ways) const;
  bool take(const Debt& debt, Way way, Why level);

 private:
  Why list_writes(const Debt& debt, std::vector<Way>& ways) const;
  Why list_aliases(const Debt& debt, std::vector<Way>& ways) const;
  [[nodiscard]] bool is_way_of(const Closure& like, const Debt& debt, Way way) const;
  bool meet(const Debt& debt, WriteId hit, Why level);

  Workspace& ws_;
  Closure& c_;
  const Overflow& overflow_;
};

}  // namespace heapsum::solver::aliases
