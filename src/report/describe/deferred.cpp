// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/deferred.hpp>

#include "describe/conditions.hpp"
#include "describe/outline.hpp"
#include "describe/picture.hpp"
#include "describe/short_heap.hpp"
#include "describe/simplify/simple_path.hpp"
#include "graph/trace_graph.hpp"

#include <heapsum/solver/chain.hpp>

namespace heapsum::report {
namespace {

class DeferredPath {
 public:
  DeferredPath(DescribedPlaces& places, const semantics::Machine& machine,
               const semantics::Config& ended, semantics::deferred::Expansion shown)
      : places_(places),
        machine_(machine),
        ended_(ended),
        shown_(std::move(shown)),
        simple_(places.source(), machine, ended, shown_),
        writes_(simple_.writes()),
        naming_(places.source(), machine.terms(), shown_.state, &simple_) {
    for (guard::Formula& part : shown_.shared) part = naming_.at_end(part);
    naming_.share(shown_.shared);
  }

  PathFinding finding(Formulas formulas) {
    const syntax::Program& program = places_.program();
    PathFinding path = outline();
    machine_.oracle().traces()->view().follow(shown_.state.trace);
    if (formulas != Formulas::brief)
      path.decisions = decisions(places_, naming_, ended_.history.events());
    path.condition = least_conditions(program, naming_, simple_.tests()).texts;
    PathLog& log = path.log.emplace();
    for (std::uint32_t number = 1; number <= writes_.size(); ++number)
      if (auto write = naming_.assignment(writes_[number - 1].place, writes_[number - 1].value))
        log.writes.push_back({number, *std::move(write)});
    if (has_result(naming_, ended_))
      path.value = log.result = naming_.value(simple_.at_end(ended_.outcome().value));
    if (path.heaps_left_out)
      log.forced_alias = naming_.shown_path(simple_.beyond(machine_.bounds().k));
    // The heap would repeat such a write for each element.
    if (formulas == Formulas::brief && simple_.writes_at_symbolic_index()) shown_.sets.clear();
    if (shown_.sets.empty()) return with_definitions(std::move(path));
    log.definitions_of_path = naming_.definitions().size();
    for (std::size_t i = 0; i < shown_.terms.size(); ++i)
      static_cast<void>(naming_.object(semantics::Location::input(i)));
    log.definitions_of_objects = naming_.definitions().size();
    path.heap = picture(program, naming_, shown_.state);
    if (has_result(naming_, ended_)) path.value = in_one_line(path.heap.roots.back().cases);
    if (formulas == Formulas::whole)
      path.graph =
          std::make_shared<const PathGraph>(TraceGraph(machine_, naming_, ended_, shown_).take());
    return with_definitions(std::move(path));
  }

  HeapPicture heap_at_entry() {
    semantics::Config start = shown_.state;
    start.heap = *shown_.at_entry;
    start.kont = {};
    start.ends({.kind = OutcomeKind::cut, .bound = semantics::Bound::inputs});
    return picture(places_.program(), naming_, start);
  }

  PathFinding with_definitions(PathFinding path) {
    path.log->definitions = naming_.definitions();
    path.library_fields = naming_.library_fields();
    path.log->has_late_reads = naming_.has_late_names();
    if (shown_.sets.empty()) path.log->definitions_of_path = path.log->definitions.size();
    return path;
  }

 private:
  /// The user's call that led to a failure in a library is found by a concrete run.
  [[nodiscard]] PathFinding outline() const {
    constexpr unsigned kEffort = 1000;
    const semantics::Outcome& outcome = ended_.outcome();
    if (!is_error(outcome.kind) || places_.source().is_users(outcome.where))
      return outline_of(places_, naming_, ended_);
    semantics::Config c = semantics::deferred::first_shape(machine_, ended_).value_or(ended_);
    c.path = c.path.with_model(
        c.is_deferred() ? nullptr : solver::model_along(machine_.terms(), c.path, kEffort).model);
    return outline_of(places_, naming_, c);
  }

  DescribedPlaces& places_;
  const semantics::Machine& machine_;
  const semantics::Config& ended_;
  semantics::deferred::Expansion shown_;
  SimplePath simple_;
  std::vector<semantics::deferred::Assignment> writes_;
  Naming naming_;
};

}  // namespace

PathFinding describe_deferred(DescribedPlaces& places, const semantics::Machine& machine,
                              const semantics::Config& ended, Formulas formulas) {
  semantics::deferred::Expansion shown{ended, {}, {}};
  if (formulas != Formulas::brief || may_have_short_heap(machine, shown.state))
    shown = semantics::deferred::expanded(machine, std::move(shown.state));
  return DeferredPath(places, machine, ended, std::move(shown)).finding(formulas);
}

std::pair<PathFinding, HeapPicture> describe_with_start(DescribedPlaces& places,
                                                        const semantics::Machine& machine,
                                                        const semantics::Config& ended,
                                                        Formulas formulas) {
  DeferredPath path(
      places, machine, ended,
      semantics::deferred::expanded(machine, ended, semantics::deferred::Moment::entry));
  PathFinding finding = path.finding(formulas);
  HeapPicture start = path.heap_at_entry();
  return {path.with_definitions(std::move(finding)), std::move(start)};
}

}  // namespace heapsum::report
