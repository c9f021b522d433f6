// SPDX-License-Identifier: Apache-2.0
// A concrete run as the example of a path.
#include <heapsum/explore/concrete.hpp>
#include <heapsum/report/deferred.hpp>

#include "describe/picture.hpp"

namespace heapsum::report {

std::optional<PathExample> example_of(DescribedPlaces& places, const semantics::InputHeap& input,
                                      const semantics::Config& ended) {
  constexpr std::uint64_t kMoreSteps = 10'000;
  std::optional<PathExample> example;
  const auto drawn = [&](const guard::Terms& terms, const semantics::Config& c) {
    return picture(places.program(), Naming(places.source(), terms, c), c);
  };
  explore::compare_concretely(
      places.program(), input, ended.steps + kMoreSteps,
      [&](const guard::Terms& terms, semantics::Config first, const semantics::Config& last) {
        if (last.outcome().kind != ended.outcome().kind) return;
        first.kont = {};
        first.ends({.kind = OutcomeKind::cut, .bound = semantics::Bound::inputs});
        example = {drawn(terms, first), drawn(terms, last)};
      });
  return example;
}

}  // namespace heapsum::report
