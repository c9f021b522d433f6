// SPDX-License-Identifier: Apache-2.0
// Leads lazy initialization along a concrete input.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include <heapsum/semantics/input_heap.hpp>

#include "sampling/swarm.hpp"

namespace heapsum::bisim {

class Guide {
 public:
  Guide(const semantics::Machine& lazy, semantics::InputHeap input);

  /// Returns the successor that the input takes, or nothing if the bounds leave it out. It must see each step of the path.
  std::optional<std::size_t> pick(std::span<const semantics::Config> successors, Mark before);

 private:
  template <typename Unknown>
  [[nodiscard]] semantics::InputValue value_of(const Unknown& unknown) const;
  bool takes_choice(const semantics::Config& c, const semantics::Event& e);
  bool holds(const semantics::Config& c, guard::Formula f);

  semantics::InputHeap input_;
  guard::Evaluator evaluator_;
  std::vector<std::size_t> objects_;  // of the input, by lazy location
};

}  // namespace heapsum::bisim
