// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/deferred.hpp>

#include <heapsum/report/describe/picture.hpp>
#include "describe/outline.hpp"
#include "describe/path_lines.hpp"
#include "describe/short_heap.hpp"
#include "graph/trace_graph.hpp"

#include <heapsum/solver/chain.hpp>

namespace heapsum::report {
namespace {

bool is_brief(Formulas formulas) {
  return formulas != Formulas::shortened && formulas != Formulas::whole;
}

/// Returns the state, or its expansion where that is wanted.
semantics::deferred::Expansion expansion_for(const semantics::Machine& machine,
                                             const semantics::Config& ended, Formulas formulas) {
  semantics::deferred::Expansion shown{ended, {}, {}};
  if (formulas == Formulas::bare) return shown;
  if (is_brief(formulas) && !may_have_short_heap(machine, shown.state)) return shown;
  return semantics::deferred::expanded(machine, std::move(shown.state));
}

/// Completes the simple path, and keeps the lines that it shares with the one before.
semantics::deferred::Expansion prepared(SimplePath& simple, PathLines& lines,
                                        semantics::deferred::Expansion shown) {
  simple.add_heap(shown);
  lines.go_back_for(simple);
  return shown;
}

PathFinding wordless_path(DescribedPlaces& places, const semantics::Machine& machine,
                          const semantics::Config& ended) {
  const auto shown = semantics::deferred::expanded_beside_log(machine, ended);
  const Naming naming(places.source(), machine.terms(), shown.state);
  PathFinding path = outline_of(places, naming, ended);
  path.graph = std::make_shared<const PathGraph>(
      TraceGraph(machine, naming, ended, shown, Formulas::wordless).take());
  return path;
}

class DeferredPath {
 public:
  DeferredPath(DescribedPlaces& places, const semantics::Machine& machine,
               const semantics::Config& ended, SimplePath& simple, PathLines& lines,
               semantics::deferred::Expansion shown)
      : places_(places),
        machine_(machine),
        ended_(ended),
        simple_(simple),
        lines_(lines),
        shown_(prepared(simple, lines, std::move(shown))),
        naming_(places.source(), machine.terms(), shown_.state, simple, lines.words()) {}

  PathFinding finding(Formulas formulas) {
    const syntax::Program& program = places_.program();
    PathFinding path = outline();
    machine_.oracle().traces()->view().follow(shown_.state.trace);
    if (!is_brief(formulas)) path.decisions = decisions(places_, naming_, ended_.history.events());
    PathLog& log = path.log.emplace();
    lines_.add_rest(simple_, naming_);
    log.writes = lines_.writes();
    path.condition = lines_.conditions().least_texts(naming_).texts;
    if (has_result(naming_, ended_))
      path.value = log.result = naming_.value(simple_.at_end(ended_.outcome().value));
    if (path.heaps_left_out)
      log.forced_alias = naming_.shown_path(simple_.beyond(machine_.bounds().k));
    log.late_reads = naming_.take_late_reads();
    if (formulas != Formulas::whole && formulas != Formulas::bare)
      log.overwritten = lines_.overwritten(simple_, naming_);
    // The heap would repeat such a write for each element.
    if (is_brief(formulas) && simple_.writes_at_symbolic_index()) shown_.sets.clear();
    log.has_heap = !shown_.sets.empty();
    if (!log.has_heap) return with_definitions(std::move(path));
    for (guard::Formula& part : shown_.shared) part = naming_.at_end(part);
    naming_.share(shown_.shared);
    log.definitions_of_path = naming_.definitions().size();
    for (std::size_t i = 0; i < shown_.terms.size(); ++i)
      static_cast<void>(naming_.object(semantics::Location::input(i)));
    log.definitions_of_objects = naming_.definitions().size();
    path.heap = picture(program, naming_, shown_.state);
    if (has_result(naming_, ended_)) path.value = in_one_line(path.heap.roots.back().cases);
    if (formulas == Formulas::whole)
      path.graph = std::make_shared<const PathGraph>(
          TraceGraph(machine_, naming_, ended_, shown_, formulas).take());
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
  SimplePath& simple_;
  PathLines& lines_;
  semantics::deferred::Expansion shown_;
  Naming naming_;
};

}  // namespace

/// The work on the last path. A description takes it away until it succeeds, so that an exception leaves none that is half done.
struct DeferredPaths::Prefix {
  Prefix(const FrontEnd& source, const semantics::Machine& machine)
      : simple(source, machine), lines(machine.terms()) {}
  SimplePath simple;
  PathLines lines;
};

DeferredPaths::DeferredPaths(DescribedPlaces& places, const semantics::Machine& machine)
    : places_(places), machine_(machine) {}

DeferredPaths::~DeferredPaths() = default;

std::unique_ptr<DeferredPaths::Prefix> DeferredPaths::take_at(const semantics::Config& ended) {
  auto prefix = prefix_ ? std::move(prefix_) : std::make_unique<Prefix>(places_.source(), machine_);
  prefix->simple.follow(ended);
  return prefix;
}

PathFinding DeferredPaths::finding(const semantics::Config& ended, Formulas formulas) {
  if (formulas == Formulas::wordless) return wordless_path(places_, machine_, ended);
  std::unique_ptr<Prefix> prefix = take_at(ended);
  PathFinding found = DeferredPath(places_, machine_, ended, prefix->simple, prefix->lines,
                                   expansion_for(machine_, ended, formulas))
                          .finding(formulas);
  prefix_ = std::move(prefix);
  return found;
}

std::pair<PathFinding, HeapPicture> DeferredPaths::with_start(const semantics::Config& ended,
                                                              Formulas formulas) {
  std::unique_ptr<Prefix> prefix = take_at(ended);
  DeferredPath path(
      places_, machine_, ended, prefix->simple, prefix->lines,
      semantics::deferred::expanded(machine_, ended, semantics::deferred::Moment::entry));
  PathFinding found = path.finding(formulas);
  HeapPicture start = path.heap_at_entry();
  found = path.with_definitions(std::move(found));
  prefix_ = std::move(prefix);
  return {std::move(found), std::move(start)};
}

}  // namespace heapsum::report
