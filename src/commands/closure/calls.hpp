// SPDX-License-Identifier: Apache-2.0
// The paths of a move: its call, and before that the test of an iterator.
#pragma once

#include "operands.hpp"

namespace heapsum::closure {

class Calls {
 public:
  Calls(World& world, Operands& operands) : world_(world), operands_(operands) {}

  std::vector<Run> ends_of(const Move& move, const Start& start);
  /// The test of an iterator has written in some state.
  [[nodiscard]] bool is_writing(const Member* test) const { return writing_tests_.contains(test); }

 private:
  World& world_;
  Operands& operands_;
  std::set<const Member*> writing_tests_{};
};

}  // namespace heapsum::closure
