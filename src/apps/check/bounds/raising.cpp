// SPDX-License-Identifier: Apache-2.0
#include "raising.hpp"

#include <algorithm>
#include <tuple>

namespace heapsum::check {

namespace {

struct Heights {
  std::uint32_t k = 0, unwind = 0, array_length = 0;
};
constexpr Heights kLowest{.k = 1, .unwind = 2, .array_length = 2};
constexpr Heights kHighest{.k = 64, .unwind = 4096, .array_length = 100};

std::uint32_t by_half(std::uint32_t n) { return n + std::max(n / 2, 1U); }

/// True where it was below the most.
bool raise_to(std::uint32_t next, std::uint32_t most, std::uint32_t& now) {
  if (now >= most) return false;
  now = std::min(next, most);
  return true;
}

}  // namespace

bool make_low(task::Limits& limits) {
  const auto bounds = [&] {
    return std::tuple(limits.k, limits.unwind, limits.max_array_length, limits.max_string_length);
  };
  const auto before = bounds();
  limits.k = std::min(limits.k.value_or(kLowest.k), kLowest.k);
  limits.max_array_length = std::min(limits.max_array_length, kLowest.array_length);
  if (limits.unwind) limits.unwind = std::min(*limits.unwind, kLowest.unwind);
  if (limits.max_string_length)
    limits.max_string_length = std::min(*limits.max_string_length, kLowest.array_length);
  return bounds() != before;
}

bool raise(const task::BoundKinds& raised, const task::BoundKinds& left_out_by,
           const report::Options& last, task::Limits& limits) {
  if (raised.heaps) limits.k = last.k;
  if (raised.rounds) limits.unwind = last.unwind;
  // Where --unwind is not said it is one more than k, and grows with it.
  const bool rounds_by_k = !limits.unwind && left_out_by.rounds;
  bool any = false;
  if (raised.heaps && limits.k && (left_out_by.heaps || rounds_by_k))
    any |= raise_to(*limits.k + 1, kHighest.k, *limits.k);
  // Around a cycle of the heap there is no end of rounds: where k grows, they need not hurry.
  if (raised.rounds && limits.unwind && left_out_by.rounds)
    any |= raise_to(left_out_by.heaps ? by_half(*limits.unwind) : 2 * *limits.unwind,
                    kHighest.unwind, *limits.unwind);
  if (raised.arrays && left_out_by.arrays)
    any |=
        raise_to(by_half(limits.max_array_length), kHighest.array_length, limits.max_array_length);
  return any;
}

}  // namespace heapsum::check
