// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/larger_inputs.hpp>

#include <string>
#include <vector>

#include <fmt/format.h>

#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/report/front_end.hpp>
#include <heapsum/task/reasons.hpp>

#include "deferred_twin.hpp"
#include "longer_arrays.hpp"

namespace heapsum::task {
namespace {

using guard::Answer;
using report::BindingBound;
using semantics::Config;

/// Returns the trace before each alias that the solver has stated because all inputs within the bounds have it.
std::vector<guard::Trace> before_forced_aliases(const Config& c) {
  std::vector<guard::Trace> all;
  const guard::TraceLink* link = c.trace.newest.get();
  for (const semantics::Event* e : c.history.tests()) {
    if (!e->forced || e->added.is_true() || e->added == e->implied) continue;
    const auto is_alias = [&] {
      const auto* literal = std::get_if<guard::Literal>(&link->entry);
      return literal != nullptr && literal->formula == e->added;
    };
    while (link != nullptr && !is_alias()) link = link->before.get();
    if (link != nullptr) all.push_back({link->before});
  }
  return all;
}

std::optional<BindingBound> unless_refuted(Answer answer, std::string option) {
  if (answer == Answer::unsat) return std::nullopt;
  return BindingBound{std::move(option), answer == Answer::sat};
}

bool is_certain(const std::optional<BindingBound>& bound) { return bound && bound->is_certain; }

void keep_surer(std::optional<BindingBound>& best, std::optional<BindingBound> other) {
  if (!best || is_certain(other)) best = std::move(other);
}

}  // namespace

LargerInputs::LargerInputs(const Task& task, const semantics::Machine& machine)
    : task_(task), machine_(machine), source_(task.target.front_end()) {}

LargerInputs::~LargerInputs() = default;

void LargerInputs::mark(const Config& ended, report::PathFinding& path) {
  if (task_.unfolded && path.left_out_by) return;  // only the unfolding knows its levels
  if (path.heaps_left_out) set_left_out(path, bound_of(ended));
}

/// The query on arrays is the cheaper one, so it comes first.
LargerInputs::Found LargerInputs::bound_of(const Config& ended) {
  const bool is_summary = machine_.policy_name() == semantics::PolicyName::summary;
  if (is_summary && !ended.is_deferred()) return bound_of_twin(ended);
  Found found;
  if (!ended.arrays_left_out.is_false()) {
    if (!arrays_) arrays_ = std::make_unique<LongerArrays>(machine_);
    found = unless_refuted(arrays_->take(ended), longest(task_.bounds));
  }
  if (!is_certain(found) && !ended.heaps_left_out.is_false())
    keep_surer(found, heap_bound_of(ended));
  if (found && ended.is_unsure()) found->is_certain = false;
  return found;
}

/// Listed sets have no location for an object beyond the bounds, so the same flow is asked about with deferred sets.
LargerInputs::Found LargerInputs::bound_of_twin(const Config& ended) {
  if (!twin_) {
    twin_ = std::make_unique<DeferredTwin>(task_);
    of_twin_ = std::make_unique<LargerInputs>(task_, twin_->machine());
  }
  const std::optional<Config> twin = twin_->of(ended);
  if (!twin)
    return BindingBound{
        ended.heaps_left_out.is_false() ? longest(task_.bounds) : input_bounds(task_), false};
  Found found = of_twin_->bound_of(*twin);
  // The twin does not know an invariant that is searched for.
  if (found && task_.searched_for) found->is_certain = false;
  return found;
}

LargerInputs::Found LargerInputs::heap_bound_of(const Config& ended) const {
  if (ended.outcome().bound == semantics::Bound::inputs)
    return BindingBound{input_bounds(task_), false};
  // A lazy path states of each reference at the bound that it is null or an alias.
  if (!ended.is_deferred()) return std::nullopt;
  Found found = heap_bound_of(ended.trace);
  if (found) return found;
  // A larger input may lack a forced alias, and the rest of the trace does not speak of such an input.
  for (const guard::Trace& before : before_forced_aliases(ended))
    if (found = heap_bound_of(before); found) return BindingBound{std::move(found->option), false};
  return std::nullopt;
}

LargerInputs::Found LargerInputs::heap_bound_of(const guard::Trace& trace) const {
  guard::TraceOracle& oracle = *machine_.oracle().traces();
  oracle.set_reporting(true);
  Found found = unless_refuted(oracle.admits_larger(trace, std::nullopt),
                               "--k " + std::to_string(task_.bounds.k));
  for (const auto scope : std::vector(oracle.view().signature.scopes)) {
    if (is_certain(found)) break;
    if (const Answer answer = oracle.admits_larger(trace, scope); answer != Answer::unsat)
      keep_surer(found, BindingBound{
                            fmt::format("--scope {}={}",
                                        source_->class_name(syntax::ClassId(scope.of)), scope.most),
                            answer == Answer::sat});
  }
  oracle.set_reporting(false);
  return found;
}

void set_left_out(report::PathFinding& path, std::optional<BindingBound> bound) {
  path.heaps_left_out = bound.has_value();
  if (path.log && !bound) path.log->forced_alias.clear();
  path.left_out_by = std::move(bound);
}

}  // namespace heapsum::task
