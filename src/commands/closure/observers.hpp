// SPDX-License-Identifier: Apache-2.0
// Recognizes methods that surely neither change a structure nor hand out a part of it. Any doubt makes a method a writer.
#pragma once

#include <vector>

#include "surface.hpp"

namespace heapsum::closure {

class Observers {
 public:
  explicit Observers(const Surface& surface);

  [[nodiscard]] bool has(const Member& member) const;

 private:
  void note_field(const classfile::Field& f);

  const Surface& surface_;
  /// Fields hold only elements, values and objects of the classes inside, so no other code can reach the state.
  bool is_self_contained_ = true;
  bool are_parts_inert_ = true;  // so a callback can do nothing with them
};

}  // namespace heapsum::closure
