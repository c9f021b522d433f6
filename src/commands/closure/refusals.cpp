// SPDX-License-Identifier: Apache-2.0
#include "refusals.hpp"

#include <heapsum/callers/writers.hpp>
#include <heapsum/drivers/sequence_driver.hpp>

#include "results.hpp"
#include "throws.hpp"

namespace heapsum::closure {
namespace {

constexpr std::size_t kMostUnguarded = 64;  // of one member

bool is_on_instance(const Move& move) {
  return move.member->callable.has_receiver() && move.operands[0].index == 0;
}

std::string text_of_obstacle(const Move& move, const callers::Throw& seen) {
  const std::string thrown = drivers::short_name(seen.thrown);
  if (!seen.is_of_careful_iteration) return fmt::format("throws {} without a bad argument", thrown);
  if (!is_move(move.member->protocol))
    return fmt::format("gets a {} from its own iterator", thrown);
  return fmt::format("throws {} {} {} {} true", thrown, move.omits_test ? "where" : "after",
                     callers::test_before(move.member->callable.name.name),
                     move.omits_test ? "would be" : "returned");
}

/// The failures of the move count.
bool is_judged(const Transition& end) {
  return end.from().by.conduct != Conduct::careless && !end.move.breaks_protocol &&
         !end.run.has_null_result && !end.move.member->is_excluded;
}

bool continues_plain_loop(const Transition& end) {
  return is_on_handle(end.move) &&
         end.from().facts.iterator.continues_loop(end.move.member->protocol);
}

}  // namespace

void Refusals::restart() {
  unless_returning_.clear();
  guards_ = {};
  unguarded_.clear();
}

bool Refusals::judge(const Transition& end) {
  if (is_judged(end)) note_end(end);
  if (!end.move.throws) only_throwing_[end.move.member].clear();
  return true;
}

void Refusals::note_end(const Transition& end) {
  const Run& run = end.run;
  const Move& move = end.move;
  const Member& m = *move.member;
  if (surface_.is_trusting() && is_on_instance(move) && Guards::is_query(m)) {
    callers::Answers answer{true, true};
    if (!move.throws && !has_written(end.start.run.config.heap, run.config.heap)) {
      const Formula result = std::get<Formula>(run.config.outcome().value);
      answer = {bench_.world.may_hold(run.config.path, result),
                bench_.world.may_hold(run.config.path, !result)};
    }
    guards_.note_answer(m, move.state, answer);
  }
  if (move.throws) return note_throw(end);
  if (is_on_instance(move) && move.conduct != Conduct::careless) guards_.note_return(m, move.state);
  if (m.protocol == IteratorCall::removes && continues_plain_loop(end))
    removing_.emplace(&m, end.from().by.source);
}

void Refusals::note_throw(const Transition& end) {
  const Run& run = end.run;
  const Move& move = end.move;
  const Member& m = *move.member;
  report::Cause cause = bench_.paths.cause_of(run);
  const bool is_in_loop = continues_plain_loop(end);
  const bool is_unsupported =
      is_in_loop && m.protocol == IteratorCall::removes &&
      surface_.api().hierarchy().is_below(cause.thrown, "java/lang/UnsupportedOperationException");
  const bool is_like_writers = is_refused_like_writers(end, cause);
  cause.is_of_plain_loop = is_in_loop && !is_unsupported && !is_like_writers;
  const Failures::Moves moves = end.frontier.moves_to(move);
  const auto blame = record_.failures.add(cause, moves, surface_, [&](const Blame& of_bug) {
    if (!surface_.is_trusting()) return false;
    callers::Throw passed = throw_of(bench_.world, end.start, run, move, cause, of_bug);
    passed.is_guarded = is_on_instance(move);
    return may_be_passed_on(passed, cause);
  });
  if (!blame || !surface_.is_trusting()) return;
  if (bench_.operands.has_forbidden_null(m, move.operands)) {
    record_.left_out.has_nulls = true;
    return;
  }
  const std::string thrown = drivers::short_name(cause.thrown);
  callers::Throw seen = throw_of(bench_.world, end.start, run, move, cause, *blame);
  // A class may say so if its queries reorder it.
  if (move.test != nullptr && thrown == "ConcurrentModificationException" &&
      std::ranges::any_of(moves, &Move::writes_in_query))
    seen.is_of_careful_iteration = false;
  seen.is_of_careful_iteration &= !is_like_writers;
  auto ground = callers::refusal_of(seen);
  // Only the end of the search shows whether a query guards the call.
  seen.is_guarded = is_on_instance(move);
  if (const auto guarded = callers::refusal_of(seen);
      seen.is_guarded && guarded == callers::Refusal::no_element) {
    guards_.note_empty(m, move.state);
    if (!ground) guards_.require(m, thrown);
    if (!ground && blame->label == report::Label::unreached_state &&
        unguarded_.count(m.shown()) < kMostUnguarded)
      unguarded_.emplace(m.shown(), std::pair(cause, move));
    ground = guarded;
  }
  if (ground)
    record_.failures.add_refusal(cause, *ground, moves, surface_,
                                 [&] { return stores_element(end.frontier, moves); });
  else
    record_.findings.note(m, {Rule::failures_are_confirmed, {}, text_of_obstacle(move, seen)});
  if (blame->is_ignored || is_like_writers) return;
  if (is_unsupported) not_removing_.emplace(&m, end.from().by.source);
  if (needs_element(m.protocol) && is_on_handle(move) && thrown == "IllegalStateException" &&
      end.from().facts.iterator.element == callers::IteratorUse::Element::yielded)
    unless_returning_.emplace(&m, "throws IllegalStateException although it follows next");
  if (ground && ground != callers::Refusal::declared && seen.by == callers::Throw::By::jdk &&
      seen.has_frame_of_program && thrown == "UnsupportedOperationException")
    unless_returning_.emplace(&m, "gets UnsupportedOperationException in only some states");
  if (cause.stack.size() > 1 && move.conduct == Conduct::ordinary &&
      thrown != "UnsupportedOperationException")
    only_throwing_.emplace(&m, thrown);
}

bool Refusals::is_refused_like_writers(const Transition& end, const report::Cause& cause) {
  const Member& m = *end.move.member;
  callers::Api& api = surface_.api();
  if (!is_on_handle(end.move) || m.method == nullptr || !surface_.is_iterator(m.receiver) ||
      !api.hierarchy().is_below(cause.thrown, "java/lang/IllegalStateException") ||
      !record_.failures.is_documented_throw(cause))
    return false;
  const auto writers = callers::refusing_writers(api, surface_.owner(),
                                                 api.place(*m.owner, *m.method), cause.thrown);
  // The run says which of the states that this one stands for it is about.
  Start start{with_knowledge_of(end.run, end.start.run), end.start.held};
  // The iterator may be that of either instance, and only the first is a receiver.
  for (std::size_t root = 0; root < kRoots; ++root) {
    std::swap(start.held[0], start.held[root]);
    for (const Member& writer : surface_.members())
      if (start.held[0].is_object() && surface_.is_owner(writer.receiver) &&
          std::ranges::count(writers, writer.method, &classfile::MethodPlace::method) > 0 &&
          refuses(writer, start, cause.thrown))
        return true;
  }
  return false;
}

bool Refusals::refuses(const Member& writer, const Start& start, const std::string& thrown) {
  bool has_thrown_it = false;
  for (const std::vector<From>& operands : bench_.operands.of(writer, start)) {
    if (bench_.operands.conduct(writer, operands) == Conduct::careless) continue;
    for (const Run& end : bench_.operands.call(writer, operands, start)) {
      if (end.obstacle || end.config.outcome().kind == semantics::OutcomeKind::returned)
        return false;
      has_thrown_it |= bench_.paths.cause_of(end).thrown == thrown;
    }
  }
  return has_thrown_it;
}

void Refusals::add_unguarded(const Frontier& frontier) {
  for (const Obstacle& open : guards().obstacles)
    for (auto [at, end] = unguarded_.equal_range(open.what); at != end; ++at)
      record_.failures.add(at->second.first, frontier.moves_to(at->second.second), surface_);
}

/// A sentinel looks like an element, so the call that stores one also has to take an argument.
bool Refusals::stores_element(const Frontier& frontier, const Failures::Moves& moves) {
  for (std::size_t n = 1; n < moves.size(); ++n) {
    const Move& by = *moves[n - 1];
    if (by.member == nullptr || !by.member->callable.has_receiver() || by.operands.size() < 2 ||
        !by.writes)
      continue;
    const Frontier::Found& state = frontier[moves[n]->state];
    const Start after = bench_.states.start_in(*state.form, state.facts);
    if (after.held[0].is_object() && holds_element(bench_.world, after.run, after.held[0]))
      return true;
  }
  return false;
}

std::vector<Obstacle> Refusals::obstacles() const {
  std::vector<Obstacle> all = guards().obstacles;
  for (const Member& m : surface_.members()) {
    if (std::ranges::any_of(not_removing_, [&](const auto& use) {
          return use.first == &m && removing_.contains(use);
        }))
      all.push_back({Rule::failures_are_confirmed, m.shown(),
                     "throws UnsupportedOperationException in only some plain loops", nullptr,
                     m.pattern});
    const auto at = only_throwing_.find(&m);
    if (at == only_throwing_.end() || !surface_.is_trusting()) continue;
    if (!at->second.empty())
      all.push_back(
          {Rule::failures_are_confirmed, m.shown(),
           fmt::format("throws {} from a method that it calls, and never returns", at->second),
           m.method, m.pattern});
    else if (unless_returning_.contains(&m))
      all.push_back(
          {Rule::failures_are_confirmed, m.shown(), unless_returning_.at(&m), nullptr, m.pattern});
  }
  return all;
}

}  // namespace heapsum::closure
