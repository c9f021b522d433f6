// SPDX-License-Identifier: Apache-2.0
// The queries that any oracle of traces can answer by its other ones.
#include <heapsum/guard/trace/oracle.hpp>

namespace heapsum::guard {

const TraceView::Read* TraceOracle::last_read(Trace& trace, TermId t, FieldId field) {
  view().follow(trace);
  return view().last_read(field, t, [&](TermId base) { return representative(trace, base) == t; });
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): an override takes the notes of the trace
std::vector<TraceOracle::Side> TraceOracle::classify(Trace trace, const Path& path,
                                                     const Classification& by) {
  std::vector<Side> sides;
  for (std::size_t part = 0; part < by.parts.size(); ++part) {
    Trace own = trace;
    view().append(own, by.definition(part));
    auto [holds, fails] = decide(std::move(own), path, by.atom);
    if (holds.answer != Answer::unsat)
      sides.push_back({part, fails.answer == Answer::unsat, std::move(holds)});
  }
  return sides;
}

}  // namespace heapsum::guard
