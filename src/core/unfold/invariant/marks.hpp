// SPDX-License-Identifier: Apache-2.0
// The ghost fields by which generated code notes that it has assumed a fact. They last for one outermost call of such code, which
// keeps it from going round in a circle. A later call assumes the fact again, or loses one that relates two reads.
#pragma once

#include <algorithm>

#include "logic/logic.hpp"

namespace heapsum::unfold {

class Marks {
 public:
  explicit Marks(const Logic& logic) : logic_(logic) {}

  void write(const Field& f, const Expr& holders, const Expr& value) {
    for (const Leaf& holder : logic_.leaves(holders)) written_.push_back({&f, holder.value, value});
  }

  [[nodiscard]] Expr content(const Field& f, const Expr& holder, const Expr& otherwise) const {
    const auto last = std::find_if(written_.rbegin(), written_.rend(), [&](const Mark& mark) {
      return mark.field == &f && is(mark.holder, holder);
    });
    return last != written_.rend() ? last->value : otherwise;
  }

  void clear() { written_.clear(); }

 private:
  struct Mark {
    const Field* field;
    Expr holder, value;
  };

  const Logic& logic_;
  std::vector<Mark> written_;
};

}  // namespace heapsum::unfold
