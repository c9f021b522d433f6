// SPDX-License-Identifier: Apache-2.0
// An input of a path, with many, some or few aliases. The usual witness has the most aliases and the least numbers, which tests
// little and may take seconds.
#pragma once

#include <functional>

#include <heapsum/semantics/input_heap.hpp>

#include "sampling/swarm.hpp"

namespace heapsum::bisim {

struct RandomInput {
  /// unsat: the path has no input. unknown: a query stayed open, or the budget ended.
  guard::Answer answer = guard::Answer::unknown;
  semantics::InputHeap heap{};
};

struct InputSource {
  const syntax::Program& program;
  const Side& side;                 // its oracle gets the queries, and counts their work
  std::function<bool()> may_go_on;  // it is called before each query
};

RandomInput random_input(const InputSource& source, semantics::Config ended, Swarm& swarm);

}  // namespace heapsum::bisim
