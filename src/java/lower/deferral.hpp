// SPDX-License-Identifier: Apache-2.0
// Decides, job by job, which bodies a Demand leaves for later.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include <heapsum/lower/demand.hpp>

#include "program/methods.hpp"

namespace heapsum::lower {

class Deferral {
 public:
  Deferral(const Demand& demand, const syntax::Program& program)
      : demand_(demand), program_(program) {}

  /// In a large library, each tiny method brings in further classes and their tiny methods, without an end.
  void count_tiny_methods() { counts_tiny_ = true; }
  /// If it returns true, the next expression of the program must be the job's body.
  bool is_deferred(const Job& job);
  Deferred take() { return std::move(deferred_); }

 private:
  const Demand& demand_;
  const syntax::Program& program_;
  Deferred deferred_{};
  std::size_t near_entry_ = 0, near_needed_ = 0;  // instructions that were lowered
  std::vector<bool> is_near_needed_{};            // by method
  bool counts_tiny_ = false;      // of the program; those of the JDK are always lowered
  bool was_near_needed_ = false;  // the last job, whose callees come next
};

}  // namespace heapsum::lower
