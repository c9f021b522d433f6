// SPDX-License-Identifier: Apache-2.0
// One ended path in words: outcome, condition, decisions.
#include <heapsum/report/describe.hpp>

#include <utility>

#include <fmt/format.h>

#include <heapsum/base/check.hpp>
#include <heapsum/explore/witness.hpp>

#include <heapsum/report/describe/naming.hpp>
#include <heapsum/report/describe/picture.hpp>
#include "conditions.hpp"
#include "describe/outline.hpp"
#include "graph/graph_builder.hpp"
#include "simplest.hpp"

namespace heapsum::report {

namespace {

using semantics::Bound;
using semantics::Config;
using semantics::Event;
using semantics::OutcomeKind;

DecisionKind decision_kind(Event::Kind kind) {
  switch (kind) {
    case Event::Kind::equality: return DecisionKind::equality;
    case Event::Kind::branch: return DecisionKind::branch;
    case Event::Kind::null_check: return DecisionKind::null_check;
    case Event::Kind::dispatch: return DecisionKind::dispatch;
    case Event::Kind::class_test: return DecisionKind::class_test;
    case Event::Kind::handler: return DecisionKind::handler;
    case Event::Kind::uncaught: return DecisionKind::uncaught;
    case Event::Kind::zero_check: return DecisionKind::zero_check;
    case Event::Kind::bounds: return DecisionKind::bounds;
    case Event::Kind::join: return DecisionKind::join;
    case Event::Kind::choice:
    case Event::Kind::element: break;
  }
  HS_CHECK(false);
}

std::string bound_word(const syntax::Program& program, const Naming& naming,
                       const semantics::Outcome& o) {
  switch (o.bound) {
    case Bound::inputs: return "bounds on the input heap";
    case Bound::iterations: return "unwind of the loop";
    case Bound::calls: {
      const auto& call = std::get<syntax::Invoke>(program[o.where].node);
      return "unwind of " + method_name(program, naming, call.target);
    }
    case Bound::lengths: return "length of arrays";
    case Bound::depth: return "depth of calls";
    case Bound::branches: return "decisions of a branch";
    case Bound::conditions: return "number of conditions";
    case Bound::stack: return "depth of the stack";
    case Bound::levels: return "k";
    case Bound::assumed_iterations:
    case Bound::asserted_work: return "limit of the invariant";
    case Bound::none: break;
  }
  return {};
}

/// Java has no null check of `this`, of a class or of a new object, and javac generates arrays that it fills itself.
bool is_step_of_source(DescribedPlaces& places, const Event& e) {
  if (!places.source().has_generated_parts() || e.kind == Event::Kind::join) return true;
  if (places.is_internal(e.where)) return false;
  const bool is_null_check = e.kind == Event::Kind::null_check;
  const bool always_passes = is_null_check ? !e.result : e.kind == Event::Kind::bounds && e.result;
  if (!e.forced || !always_passes) return true;
  const std::string& subject = places.subject(e.where, decision_kind(e.kind));
  return !subject.empty() && subject != "this" && !subject.starts_with("new ") &&
         !subject.ends_with(".class");
}

bool is_part_of(const Decision& test, const Decision& branch) {
  return (test.kind == DecisionKind::equality || test.kind == DecisionKind::class_test) &&
         branch.kind == DecisionKind::branch && test.subject == branch.subject;
}

}  // namespace

std::vector<Decision> decisions(DescribedPlaces& places, const Naming& naming,
                                const std::vector<Event>& events) {
  const syntax::Program& program = places.program();
  std::vector<Decision> all;
  for (const Event& e : events) {
    if (is_of_input(e) || !is_step_of_source(places, e)) continue;
    Decision d{decision_kind(e.kind), e.result, places[e.where]};
    d.subject = places.subject(e.where, d.kind);
    d.plain_subject = places.plain_subject(e.where, d.kind);
    if (e.kind == Event::Kind::handler || e.kind == Event::Kind::uncaught)
      d.of = class_name(program, naming, e);
    if (e.kind == Event::Kind::join) d.flows = e.target;
    if (e.kind == Event::Kind::dispatch)
      d.method = method_name(program, naming, syntax::MethodId(e.target));
    if (places.source().has_generated_parts() && !all.empty() && is_part_of(all.back(), d))
      all.pop_back();
    all.push_back(std::move(d));
  }
  return all;
}

std::string sentence(const Decision& d) {
  const auto either = [&](std::string_view yes, std::string_view no) {
    return fmt::format("{} {}", d.subject, d.result ? yes : no);
  };
  switch (d.kind) {
    case DecisionKind::equality:
    case DecisionKind::branch: return either("is true", "is false");
    case DecisionKind::null_check: return either("is null", "is not null");
    case DecisionKind::class_test: return either("holds", "does not hold");
    case DecisionKind::zero_check: return either("is zero", "is not zero");
    case DecisionKind::bounds: return either("is within bounds", "is out of bounds");
    case DecisionKind::dispatch: return fmt::format("{} runs {}", d.subject, d.method);
    case DecisionKind::handler:
      return fmt::format("the exception is {}caught as {}", d.result ? "" : "not ", d.of);
    case DecisionKind::uncaught: return fmt::format("{} is not caught", d.of);
    case DecisionKind::join: return fmt::format("{} flows are merged", d.flows);
  }
  return {};
}

PathFinding outline_of(DescribedPlaces& places, const Naming& naming, const Config& ended) {
  const syntax::Program& program = places.program();
  const guard::Terms& terms = naming.terms();
  const semantics::Outcome& outcome = ended.outcome();
  PathFinding path;
  path.outcome = outcome.kind;
  if (outcome.kind == OutcomeKind::exception) path.exception = naming.type(outcome.of);
  path.bound =
      outcome.kind == OutcomeKind::cut ? bound_word(program, naming, outcome) : std::string();
  const bool placed = outcome.kind != OutcomeKind::returned && outcome.bound != Bound::inputs;
  if (placed) path.where = places[outcome.where];
  const auto input = [&]() -> std::optional<semantics::InputHeap> {
    if (!ended.path.model()) return std::nullopt;
    return explore::witness(program, terms, ended, ended.path.model());
  };
  if (const auto call = library_call(places.source(), ended, input))
    path.thrown_at = std::exchange(path.where, places[*call]);
  path.certain = !ended.is_unsure();
  path.heaps_left_out = !ended.heaps_left_out.is_false() || !ended.arrays_left_out.is_false();
  return path;
}

namespace {

PathFinding path_in_words(DescribedPlaces& places, const Naming& naming, const Config& ended) {
  const syntax::Program& program = places.program();
  PathFinding path = outline_of(places, naming, ended);
  const std::vector<Event> events = ended.history.events();
  LeastConditions said = simplest_conditions(naming, ended, events);
  path.condition = std::move(said.texts);
  path.met = std::move(said.met);
  path.library_fields = naming.library_fields();
  path.decisions = decisions(places, naming, events);
  path.heap = picture(program, naming, ended);
  if (has_result(naming, ended)) path.value = in_one_line(path.heap.roots.back().cases);
  return path;
}

}  // namespace

PathFinding describe(DescribedPlaces& places, const guard::Terms& terms, std::uint64_t number,
                     const Config& ended) {
  PathFinding path = path_in_words(places, Naming(places.source(), terms, ended), ended);
  path.number = number;
  return path;
}

PathFinding describe_whole(DescribedPlaces& places, const guard::Terms& terms, const Config& ended,
                           const Config& shown) {
  Naming naming(places.source(), terms, shown);
  GraphBuilder graph(places.program(), naming, ended);
  naming.refer_to(graph);
  PathFinding path = path_in_words(places, naming, shown);
  path.graph = std::make_shared<const PathGraph>(graph.take());
  return path;
}

std::pair<PathFinding, HeapPicture> describe_whole(DescribedPlaces& places,
                                                   const guard::Terms& terms, const Config& ended,
                                                   const Config& shown, const Config& start) {
  Naming at_end(places.source(), terms, shown);
  Naming at_start(places.source(), terms, start);
  GraphBuilder graph(places.program(), at_end, ended);
  at_end.refer_to(graph);
  at_start.refer_to(graph);
  std::pair both{path_in_words(places, at_end, shown), picture(places.program(), at_start, start)};
  both.first.graph = std::make_shared<const PathGraph>(graph.take());
  return both;
}

}  // namespace heapsum::report
