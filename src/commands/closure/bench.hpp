// SPDX-License-Identifier: Apache-2.0
// What it takes to run the calls of one surface, and to turn their ends into states.
#pragma once

#include "calls.hpp"

namespace heapsum::closure {

struct Bench {
  Bench(const Request& asked, const Surface& offered, std::shared_ptr<const programs::Target> menu,
        Counters::Names& counters)
      : request(asked),
        surface(offered),
        world(offered, std::move(menu), asked.budget),
        states(world, constants, counters) {}

  const Request& request;
  const Surface& surface;
  World world;
  Constants constants{world};
  States states;
  Paths paths{world};
  Operands operands{world, paths};
  Calls calls{world, operands};
};

}  // namespace heapsum::closure
