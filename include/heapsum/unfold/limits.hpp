// SPDX-License-Identifier: Apache-2.0
// The limits of an unfolding, and what it has cost.
#pragma once

#include <cstdint>
#include <functional>

#include <heapsum/solver/chain.hpp>

namespace heapsum::unfold {

struct Limits {
  std::uint32_t levels = 0;  // of each recursion on the input; semantics::kUnbounded: any number
  solver::Limits of_solver{};
  std::function<bool()> is_out_of_work{};  // unset: never
};

struct Costs {
  std::uint64_t queries = 0;
  std::uint64_t work = 0;        // about microseconds
  std::uint64_t unfoldings = 0;  // of calls
  std::uint64_t confirmed = 0;   // paths that have a valid input
  std::uint64_t completed = 0;   // of those, the ones for which further calls were unfolded
  std::uint64_t refuted = 0;     // paths that have none
  std::uint64_t lemmas = 0;      // that say which subtrees exist
  double seconds = 0;
};

}  // namespace heapsum::unfold
