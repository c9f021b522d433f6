// SPDX-License-Identifier: Apache-2.0
#include "failures.hpp"

#include <bit>

#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::closure {

namespace {

/// Forgotten facts may make one sequence infeasible, so the 1st, 2nd, 4th, … state with a failure each get a replay.
constexpr std::size_t kLastReplayed = 16;

bool may_be_misuse(const Failures::Moves& moves, const Surface& surface) {
  const auto has_node = [&](const Move* move) {
    if (move->member == nullptr) return false;
    const auto arguments =
        std::span(move->operands).subspan(move->member->callable.has_receiver() ? 1 : 0);
    return std::ranges::any_of(arguments, [&](From from) {
      return from.kind == From::Kind::held || surface.is_node(move->member->receiver);
    });
  };
  const std::string& last = moves.back()->member->callable.name.name;
  return last.starts_with("next") || last == "previous" || std::ranges::any_of(moves, has_node);
}

}  // namespace

std::optional<Blame> Failures::add(report::Cause cause, const Moves& moves,
                                   const Surface& surface) {
  const Move& call = *moves.back();
  for (report::Cause::Frame& frame : cause.stack)
    frame.is_users = classfile::is_of_the_runtime(frame.owner)
                         ? classfile::is_of_the_runtime(request_.owner)
                         : !request_.is_library(frame.owner);
  const std::size_t first = call.member->callable.has_receiver() ? 1 : 0;
  for (std::size_t n = first; n < call.operands.size(); ++n)
    if (call.operands[n].has_null()) cause.null_arguments.push_back(n - first);
  const Reached found{call.member->method, site_of(cause)};
  if (!is_wanted(found.method) && !request_.suspects.contains(found.site) &&
      !request_.known.contains(found.site))
    return {};
  const Blame blame = blame_of(cause);
  // A null in a field has that label too, if the class seems to expect the call of a setter.
  if (blame.label == report::Label::null_argument && !cause.null_arguments.empty()) return blame;
  if (blame.label == report::Label::rejected_argument) {
    refusals_.insert(found.site);
    return blame;
  }
  note(found, moves, surface);
  return {};
}

void Failures::add_endless(const Moves& moves, const Surface& surface) {
  if (const classfile::Method* m = moves.back()->member->method; is_wanted(m))
    note({m}, moves, surface);
}

void Failures::add_broken(const Moves& moves, const Surface& surface) {
  const Member& invariant = *moves.back()->member;
  const auto writer = std::find_if(moves.rbegin() + 1, moves.rend(),
                                   [](const Move* move) { return move->member != nullptr; });
  const std::uint32_t line =
      invariant.method->code ? invariant.method->code->line_of(0).value_or(0) : 0;
  note({(*writer)->member->method,
        {{std::string(invariant.owner->name), line}, std::string(kBrokenInvariant)}},
       moves, surface);
}

void Failures::note(Reached found, const Moves& moves, const Surface& surface) {
  const Move& call = *moves.back();
  found.is_odd = call.member->is_internal ||
                 (moves.size() > 1 && moves[moves.size() - 2]->oddity != Oddity::none);
  auto at = std::ranges::find_if(all_, [&](const Tried& t) {
    return t.reached.method == found.method && t.reached.site == found.site &&
           (found.is_odd || !t.reached.is_odd);
  });
  if (at == all_.end()) at = all_.insert(at, {found, 0, call.state + 1});
  if (at->reached.confirmed || at->reached.is_odd != found.is_odd ||
      request_.known.contains(found.site) ||
      std::exchange(at->last_state, call.state) == call.state)
    return;
  if (!std::has_single_bit(++at->states) || at->states > kLastReplayed) return;
  at->reached.may_be_misuse = may_be_misuse(moves, surface);
  replay(at->reached, calls_of(moves, surface));
}

Blame Failures::blame_of(const report::Cause& cause) {
  Calls calls;
  for (const report::Cause::Frame& frame : cause.stack)
    calls.emplace(Line{frame.owner, frame.line}, frame.instruction);
  const auto [at, is_new] = blames_.try_emplace(
      {site_of(cause), std::move(calls), cause.is_by_throw, cause.null_arguments});
  if (is_new) at->second = request_.blame(cause);
  return at->second;
}

void Failures::replay(Reached& failure, const std::vector<drivers::TracedCall>& calls) {
  using enum drivers::ElementClass;
  const bool has_elements = std::ranges::any_of(calls, [](const drivers::TracedCall& call) {
    return std::ranges::count(call.callee.operands, kElement, class_in) > 0;
  });
  for (const drivers::ElementClass elements : {integer, string}) {
    if (work_ > request_.most_work / 2) return;
    const auto driver = drivers::trace_driver(api_, request_.owner, calls, elements);
    if (!driver) return;
    Replayed replayed = request_.replay(*driver, failure.site, calls.back().callee);
    work_ += replayed.work;
    failure.confirmed = std::move(replayed.defect);
    if (failure.confirmed || !has_elements) break;
  }
  if (!failure.confirmed || failure.is_odd) return;
  open_.erase(failure.site);
  has_bug_ = true;
}

void Failures::tell(Evidence& evidence) const {
  // A long run that no replay shows to be endless is only an obstacle.
  for (const Tried& one : all_)
    if (one.reached.confirmed || !one.reached.site.thrown.empty())
      evidence.failures.push_back(one.reached);
  evidence.refusals = refusals_;
  evidence.work += work_;
}

}  // namespace heapsum::closure
