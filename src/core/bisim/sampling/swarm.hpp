// SPDX-License-Identifier: Apache-2.0
// The random choices of one walk (swarm testing). Even odds would leave a loop after two iterations, so each turn is either
// common or rare for the whole walk.
#pragma once

#include <random>
#include <span>

#include <heapsum/bisim/sampling.hpp>

namespace heapsum::bisim {

/// The size of a state before a step. It tells the step's events and objects from older ones.
struct Mark {
  std::size_t events = 0, objects = 0;
};
inline Mark mark_of(const semantics::Config& c) { return {c.history.size(), c.heap.input_count()}; }

class Swarm {
 public:
  /// A rare turn is taken about once in `length` times.
  Swarm(const Plan& plan, std::uint32_t length);

  std::size_t pick(std::span<const semantics::Config> successors, Mark before);
  // The standard fixes the results of its engines, but not those of its distributions.
  std::size_t below(std::size_t count) { return bits_() % count; }
  double uniform() { return static_cast<double>(bits_() >> 11U) * 0x1p-53; }
  [[nodiscard]] const Weights& weights() const { return weights_; }

 private:
  double weight(const Turn& turn);

  std::mt19937_64 bits_;
  double rare_;
  Weights weights_;
};

}  // namespace heapsum::bisim
