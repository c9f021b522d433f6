// SPDX-License-Identifier: Apache-2.0
// The base of the parts that generate code: the tables of the growing program, and how it begins.
#pragma once

#include "fields.hpp"
#include "java/remarks.hpp"
#include "methods.hpp"

namespace heapsum::lower {

struct Part {
  Hierarchy& hierarchy_;
  assumptions::Facts& facts_;
  Remarks& remarks_;
  Classes& classes_;
  Fields& fields_;
  Methods& methods_;
  bool has_input_;
  bool is_first_;  // no call came before the entry's
  bool&
      is_about_runtime_;  // the entry is the JDK's: its types have no stubs, and an input may be of any class that is reached
  bool
      is_stored_;  // bodies serve many entries, whose inputs are only numbers and strings (store.hpp)

  [[nodiscard]] bool is_symbolic() const { return has_input_ || is_stored_; }

  /// Returns a static method of the class of constants, by its name.
  [[nodiscard]] Member helper(std::string name) const {
    return {classes_.made(kConstants).name, std::move(name), {}};
  }
};

}  // namespace heapsum::lower
