// SPDX-License-Identifier: Apache-2.0
#include "failures.hpp"

#include <bit>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::closure {

namespace {

/// Forgotten facts may make one sequence infeasible, so the 1st, 2nd, 4th, … state with a failure each get a replay.
constexpr std::size_t kLastReplayed = 16;

}  // namespace

void Failures::add(report::Cause cause, const Move& call, const Frontier& frontier) {
  for (report::Cause::Frame& frame : cause.stack)
    frame.is_users = classfile::is_of_the_runtime(frame.owner)
                         ? classfile::is_of_the_runtime(request_.owner)
                         : !request_.is_library(frame.owner);
  const std::size_t first = call.member->callable.has_receiver() ? 1 : 0;
  for (std::size_t n = first; n < call.operands.size(); ++n)
    if (call.operands[n] == From::null) cause.null_arguments.push_back(n - first);
  const Reached found{call.member->method, site_of(cause),
                      frontier[call.state].is_odd || call.member->is_internal};
  if (!request_.methods.contains(found.method) && !request_.suspects.contains(found.site) &&
      !request_.known.contains(found.site))
    return;
  const report::Label label = label_of(cause);
  // A null in a field has that label too, if the class seems to expect the call of a setter.
  if (label == report::Label::null_argument && !cause.null_arguments.empty()) return;
  if (label == report::Label::rejected_argument) {
    refusals_.insert(found.site);
    return;
  }
  auto at = std::ranges::find_if(all_, [&](const Tried& t) {
    return t.reached.method == found.method && t.reached.site == found.site &&
           (found.is_odd || !t.reached.is_odd);
  });
  if (at == all_.end()) at = all_.insert(at, {found, 0, call.state + 1});
  if (at->reached.confirmed || at->reached.is_odd != found.is_odd ||
      request_.known.contains(found.site) ||
      std::exchange(at->last_state, call.state) == call.state)
    return;
  if (std::has_single_bit(++at->states) && at->states <= kLastReplayed)
    replay(at->reached, frontier.calls_to(call));
}

report::Label Failures::label_of(const report::Cause& cause) {
  std::set<Line> lines;
  for (const report::Cause::Frame& frame : cause.stack) lines.insert({frame.owner, frame.line});
  const auto [at, is_new] = labels_.try_emplace(
      {site_of(cause), std::move(lines), cause.is_by_throw, cause.null_arguments});
  if (is_new) at->second = request_.label(cause);
  return at->second;
}

void Failures::replay(Reached& failure, const std::vector<programs::TracedCall>& calls) {
  using enum programs::ElementClass;
  const bool has_elements = std::ranges::any_of(calls, [](const programs::TracedCall& call) {
    return std::ranges::count(call.callee.operands, kElement, class_in) > 0;
  });
  for (const programs::ElementClass elements : {integer, string}) {
    if (work_ > request_.most_work / 2) return;
    const auto driver = programs::trace_driver(api_, request_.owner, calls, elements);
    if (!driver) return;
    Replayed replayed = request_.replay(*driver, failure.site);
    work_ += replayed.work;
    failure.confirmed = std::move(replayed.defect);
    if (failure.confirmed || !has_elements) break;
  }
  if (failure.confirmed && !failure.is_odd) open_.erase(failure.site);
}

void Failures::tell(Evidence& evidence) const {
  for (const Tried& one : all_) evidence.failures.push_back(one.reached);
  evidence.refusals = refusals_;
  evidence.work += work_;
}

}  // namespace heapsum::closure
