// SPDX-License-Identifier: Apache-2.0
// The size of random samples and of sweeps over many inputs. `./dev test` takes a fixed part of each, and `./dev test --full`
// takes all. A lower bound on what a sample covers is scaled with it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <vector>

namespace heapsum::testing {

inline constexpr std::size_t kSamplePart = 5;

inline bool is_full_run() { return std::getenv("HEAPSUM_FULL") != nullptr; }

template <typename Count>
Count sampled(Count full) {
  const auto part = static_cast<Count>(is_full_run() ? 1 : kSamplePart);
  return (full + part - 1) / part;
}

/// Chooses the rounds of a sweep. The choice has no period, so that nested loops lose no value of an inner one.
class Sampler {
 public:
  bool takes() {
    constexpr std::uint64_t kGoldenRatio = 0x9e3779b97f4a7c15U;
    const std::uint64_t position = kGoldenRatio * round_++;
    return is_full_run() || position <= UINT64_MAX / kSamplePart;
  }

 private:
  std::uint64_t round_ = 0;
};

/// The first element is always among them.
template <typename T>
std::vector<T> sample_of(const std::vector<T>& all) {
  std::vector<T> some;
  Sampler sampler;
  for (const T& one : all)
    if (sampler.takes()) some.push_back(one);
  return some;
}

}  // namespace heapsum::testing
