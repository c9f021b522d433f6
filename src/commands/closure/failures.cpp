// SPDX-License-Identifier: Apache-2.0
#include "failures.hpp"

#include <bit>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/drivers/sequence_driver.hpp>

namespace heapsum::closure {

namespace {

/// Forgotten facts may make one sequence infeasible, so the 1st, 2nd, 4th, … state with a failure each get a replay.
constexpr std::size_t kLastReplayed = 16;
constexpr std::size_t kMostExamples = 4;  // of one refusal, unless shorter ones follow

bool passes_nodes(const Failures::Moves& moves, const Surface& surface) {
  const auto has_node = [&](const Move* move) {
    if (move->member == nullptr) return false;
    const auto arguments =
        std::span(move->operands).subspan(move->member->callable.has_receiver() ? 1 : 0);
    return std::ranges::any_of(arguments, [&](From from) {
      return from.kind == From::Kind::held || surface.is_node(move->member->receiver);
    });
  };
  return std::ranges::any_of(moves, has_node);
}

/// The classes of returned objects bring their own static methods, whose failures are not those of this structure.
bool uses_owner(const Failures::Moves& moves, const Surface& surface) {
  const std::string& owner = surface.owner();
  return std::ranges::any_of(moves, [&](const Move* move) {
    if (move->member == nullptr) return false;
    const std::string& of = move->member->callable.name.owner;
    return classfile::top_level(of) == classfile::top_level(owner) || surface.is_beside(of) ||
           (!move->member->callable.has_receiver() &&
            surface.api().hierarchy().is_below(owner, of));
  });
}

bool has_elements(const std::vector<drivers::TracedCall>& calls) {
  return std::ranges::any_of(calls, [](const drivers::TracedCall& call) {
    return std::ranges::count(call.callee.operands, kElement, class_in) > 0;
  });
}

}  // namespace

void Failures::mark_users(report::Cause& cause) const {
  for (report::Cause::Frame& frame : cause.stack)
    frame.is_users = classfile::is_of_the_runtime(frame.owner)
                         ? classfile::is_of_the_runtime(request_.owner)
                         : !request_.is_library(frame.owner);
}

bool Failures::is_documented_throw(report::Cause cause) {
  mark_users(cause);
  const Blame blame = blame_of(cause);
  return blame.is_documented && blame.by == callers::Throw::By::program;
}

std::optional<Blame> Failures::add(report::Cause& cause, const Moves& moves, const Surface& surface,
                                   const std::function<bool(const Blame&)>& passes_on) {
  const Move& call = *moves.back();
  mark_users(cause);
  cause.null_arguments.clear();
  const std::size_t first = call.member->callable.has_receiver() ? 1 : 0;
  for (std::size_t n = first; n < call.operands.size(); ++n)
    if (call.operands[n].has_null()) cause.null_arguments.push_back(n - first);
  const Reached found{.method = call.member->method,
                      .site = site_of(cause),
                      .is_of_plain_loop = cause.is_of_plain_loop};
  if (!is_wanted(found.method) && !request_.suspects.contains(found.site) &&
      !request_.known.contains(found.site))
    return {};
  const Blame blame = blame_of(cause);
  if (blame.is_ignored && surface.is_trusting()) return blame;
  // A null in a field has that label too, if the class seems to expect the call of a setter.
  if (blame.label == report::Label::null_argument && !cause.null_arguments.empty()) return blame;
  if (blame.label == report::Label::rejected_argument) {
    refusals_.insert(found.site);
    return blame;
  }
  if (passes_on && passes_on(blame)) {
    refusals_.insert(found.site);
    passed_on_.insert(found.site);
    return blame;
  }
  note(found, moves, surface);
  return {};
}

void Failures::add_refusal(const report::Cause& cause, callers::Refusal ground, const Moves& moves,
                           const Surface& surface, const std::function<bool()>& stores_element) {
  if (!request_.example) return;
  const std::string method = moves.back()->member->shown();
  Refused& known = refused_[{site_of(cause), method.substr(0, method.find('(')), ground}];
  if (known.contains(moves.size()) ||
      (known.size() >= kMostExamples && moves.size() > known.begin()->first))
    return;
  known[moves.size()] = {calls_of(moves, surface), stores_element()};
}

std::optional<std::string> Failures::with_values(const Example& example, const Site& site) {
  using enum drivers::ElementClass;
  for (const drivers::ElementClass elements : {integer, string}) {
    const auto driver = work_ > request_.most_work / 2
                            ? std::nullopt
                            : drivers::trace_driver(api_, request_.owner, example.calls, elements);
    if (!driver) break;
    const Replayed found = request_.example(*driver, site);
    work_ += found.work;
    if (found.defect) return fmt::format("{}", fmt::join(found.defect->made_by, "; "));
    if (!has_elements(example.calls)) break;
  }
  return {};
}

/// Without values, the names of the members still tell the reader how to get there.
std::pair<const Failures::Example*, std::string> Failures::shown(const Refused& refused,
                                                                 const Site& site) {
  for (const auto& [moves, example] : refused)
    if (auto calls = with_values(example, site)) return {&example, *std::move(calls)};
  const Example& shortest = refused.begin()->second;
  std::vector<std::string> names;
  for (const drivers::TracedCall& call : shortest.calls)
    if (const classfile::MemberName& name = call.callee.name; !call.callee.is_container())
      names.push_back(fmt::format(
          "{}(...)", name.name == "<init>" ? "new " + drivers::short_name(name.owner) : name.name));
  return {&shortest, fmt::format("{}", fmt::join(names, "; "))};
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
                 (surface.is_trusting() && !uses_owner(moves, surface)) ||
                 (moves.size() > 1 && moves[moves.size() - 2]->conduct != Conduct::ordinary);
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
  at->reached.passes_nodes = passes_nodes(moves, surface);
  at->reached.is_of_plain_loop = found.is_of_plain_loop;
  replay(at->reached, calls_of(moves, surface));
}

Blame Failures::blame_of(const report::Cause& cause) {
  Calls calls;
  for (const report::Cause::Frame& frame : cause.stack)
    calls.emplace(Line{frame.owner, frame.line}, frame.instruction);
  const auto [at, is_new] =
      blames_.try_emplace({site_of(cause), std::move(calls), cause.is_by_throw,
                           cause.is_of_plain_loop, cause.null_arguments});
  if (is_new) at->second = request_.blame(cause);
  return at->second;
}

void Failures::replay(Reached& failure, const std::vector<drivers::TracedCall>& calls) {
  using enum drivers::ElementClass;
  for (const drivers::ElementClass elements : {integer, string}) {
    if (work_ > request_.most_work / 2) return;
    const auto driver = drivers::trace_driver(api_, request_.owner, calls, elements);
    if (!driver) return;
    Replayed replayed = request_.replay(*driver, failure, calls.back().callee);
    work_ += replayed.work;
    failure.confirmed = std::move(replayed.defect);
    if (failure.confirmed || !has_elements(calls)) break;
  }
  if (!failure.confirmed || failure.is_odd) return;
  open_.erase(failure.site);
  has_bug_ |= !request_.is_known || !request_.is_known(*failure.confirmed);
}

void Failures::tell(Evidence& evidence) {
  // A long run that no replay shows to be endless is only an obstacle.
  for (const Tried& one : all_)
    if (one.reached.confirmed || !one.reached.site.thrown.empty())
      evidence.failures.push_back(one.reached);
  evidence.refusals = refusals_;
  evidence.passed_on = passed_on_;
  for (const Tried& one : all_) evidence.passed_on.erase(one.reached.site);
  const bool may_pass = std::ranges::count(evidence.obstacles, nullptr, &Obstacle::only_for) == 0;
  for (const auto& [key, refused] : refused_) {
    const Site& site = std::get<Site>(key);
    const auto& method = std::get<std::string>(key);
    const auto is_it = [&](const std::string& name) { return name.starts_with(method + "("); };
    if (!may_pass && std::ranges::none_of(evidence.covered.members, is_it)) continue;
    const auto [example, calls] = shown(refused, site);
    evidence.refused.insert({drivers::short_name(site.thrown), method,
                             std::string(word(std::get<callers::Refusal>(key))), calls,
                             example->follows_store});
  }
  evidence.work += work_;
}

}  // namespace heapsum::closure
