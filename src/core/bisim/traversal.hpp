// SPDX-License-Identifier: Apache-2.0
// Visits the values of two states side by side: control, variables and continuation. A relation says when two values correspond.
#pragma once

#include <optional>

#include <heapsum/bisim/relation.hpp>

#include "evidence.hpp"
#include "wording.hpp"

namespace heapsum::bisim {

class Traversal {
 protected:
  /// `before`: of the predecessors, if their unchanged values are still related; else null.
  Traversal(const Wording& words, const semantics::Config& left, const semantics::Config& right,
            const Evidence* before)
      : words_(words), left_(left), right_(right), before_(before) {}
  ~Traversal() = default;

  /// Also compares the number of allocated objects.
  void compare_stack();
  virtual void compare(const semantics::Value& a, const semantics::Value& b, const Spot& spot) = 0;

  const Wording& words_;
  const semantics::Config& left_;
  const semantics::Config& right_;
  const Evidence* before_;
  std::optional<Parting> parting_;

 private:
  void compare_control();
  void compare_continuation();
  void compare_variables();
  void compare_environment(const semantics::Environment& a, const semantics::Environment& b,
                           std::size_t activation);
  // These return false if the two differ in more than values.
  bool compare_frame(const semantics::Frame& a, const semantics::Frame& b, std::size_t depth,
                     std::size_t& activation);
  bool compare_thrown(const semantics::Thrown& a, const semantics::Thrown& b, const Spot& spot);
  bool compare_completion(const semantics::Completion& a, const semantics::Completion& b,
                          const Spot& spot);
  void part_control();
};

}  // namespace heapsum::bisim
