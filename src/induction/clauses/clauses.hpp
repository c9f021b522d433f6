// SPDX-License-Identifier: Apache-2.0
// Quantifiers and frames in a proof. Evaluation only records them, and a failure that follows one is a doubt. After the
// evaluation, a doubt is dropped if its path contradicts instances of the quantifiers at the indices that it has used, or
// a frame that all writes keep.
#pragma once

#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "state.hpp"

namespace heapsum::induction {

/// The facts that are derived for one doubt.
struct Instances {
  Reads reads;
  std::vector<std::shared_ptr<const Quantified>> quantified;  // nested ones are added
  std::set<NumberTerm> indices{};                             // that writes and witnesses have
  std::set<std::pair<std::size_t, NumberTerm>> done{};        // a quantifier and an index
  std::vector<Formula> facts{};
  bool is_lost = false;  // the instance that is being evaluated
};

/// A write to an object that may have been there at the entry.
struct HeapWrite {
  guard::Path path;
  CellName name;
  NumberTerm object, index;
};

/// A location that a frame frees. Without a name it is each cell of the object; without an index, each element.
struct FreeLocation {
  NumberTerm object;
  std::optional<CellName> name{};
  std::optional<NumberTerm> index{};
  bool operator==(const FreeLocation&) const = default;
};

/// One evaluation of (unchanged …).
struct FrameClaim {
  std::vector<FreeLocation> free;
  Formula holds;
};

}  // namespace heapsum::induction
