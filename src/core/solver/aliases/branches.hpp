// SPDX-License-Identifier: Apache-2.0
// The branches of a case split. They exclude each other, and together they cover the inputs of the closure.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "aliases/overflow.hpp"

namespace heapsum::solver::aliases {

/// A write, a case, a term or a truth value, as the kind of the split says.
using Branch = std::uint32_t;

class Branches {
 public:
  /// The branch that `like` has taken comes first, if it is not null. The splits that a lemma settles in place are counted.
  Branches(Workspace& ws, Closure& c, const Overflow& overflow, std::uint64_t& alias_splits,
           const Closure* like)
      : ws_(ws), c_(c), overflow_(overflow), alias_splits_(alias_splits), like_(like) {}

  /// Appends the branches, the most promising one last. Returns why there are no others.
  Why list(const Split& split, std::vector<Branch>& branches) const;
  /// Returns the most promising branch if it is known without the list, which can be as long as the path.
  [[nodiscard]] std::optional<Branch> first(const Split& split) const;
  bool take(const Split& split, Branch branch, Why level);

 private:
  Why list_writes(const Split& split, std::vector<Branch>& branches) const;
  Why list_cases(TermId select, std::vector<Branch>& branches) const;
  Why list_aliases(const Split& split, std::vector<Branch>& branches) const;
  bool cannot_meet(const Split& split, WriteId w, Why& why) const;
  [[nodiscard]] bool can_be_deep(TermId y, const Split& split) const;
  [[nodiscard]] bool is_liked(const Split& split, Branch branch) const;
  bool meet(const Split& split, WriteId hit, Why level);

  Workspace& ws_;
  Closure& c_;
  const Overflow& overflow_;
  std::uint64_t& alias_splits_;
  const Closure* like_;
};

}  // namespace heapsum::solver::aliases
