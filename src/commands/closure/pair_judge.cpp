// SPDX-License-Identifier: Apache-2.0
#include "pair_judge.hpp"

#include <bit>

#include <heapsum/guard/walk.hpp>
#include <heapsum/lower/origin.hpp>

#include <fmt/ranges.h>

#include "alike.hpp"
#include "numbers.hpp"

namespace heapsum::closure {
namespace {

/// Forgotten facts may make one sequence infeasible, so the 1st, 2nd, 4th, … state with a difference each get a replay.
constexpr std::size_t kLastRepeated = 64, kMostReplaysWithNull = 3;
constexpr task::Work kWorkOfRepeating = 100'000;

bool assume_if_possible(World& world, Run& run, Formula f) {
  if (!world.may_hold(run.config.path, f)) return false;
  assume(world, run, f);
  return !run.obstacle;
}

/// Gives two elements the order that integers with their relation have. Returns false if the path admits none.
bool order_elements(World& world, Run& run, std::size_t earlier, std::size_t later) {
  // Integer.valueOf returns one object for each value up to this.
  constexpr std::int32_t kLastShared = 127;
  guard::Terms& terms = world.terms();
  const NumberTerm a = run.elements[earlier].hash, b = run.elements[later].hash;
  const Relation known = run.relations.between(earlier, later) & kAgreeing;
  const auto choose = [&](Relation relation, Formula f) {
    return (known & relation) != 0 && assume_if_possible(world, run, f);
  };
  if (choose(kLess, terms.less(a, b)) || choose(kGreater, terms.less(b, a))) return true;
  if ((known & kSame) == 0)
    assume_if_possible(world, run, terms.less(NumberTerm::literal(kLastShared), a));
  return choose(kLevel, terms.equal(a, b));
}

/// Returns small values for the operands of a run. An element is its own hash code.
std::optional<std::vector<std::int64_t>> values_of(World& world, Run run) {
  guard::Terms& terms = world.terms();
  for (std::size_t later = 0; later < run.elements.size(); ++later)
    for (std::size_t earlier = 0; earlier < later; ++earlier)
      if (!order_elements(world, run, earlier, later)) return {};
  std::vector<Value> all = run.pair.drawn;
  for (Value& v : all)
    if (std::holds_alternative<Reference>(v)) v = run.elements[run.element_at(location_of(v))].hash;
  for (const std::int64_t limit : {1000, 100, 10})
    for (const Value& v : all)
      if (const auto* n = std::get_if<NumberTerm>(&v); n != nullptr && !n->is_float()) {
        assume_if_possible(world, run, terms.less(*n, literal_like(*n, limit)));
        assume_if_possible(world, run, terms.less(literal_like(*n, limit > 10 ? -limit : -1), *n));
      }
  if (run.obstacle) return {};
  guard::Evaluator model(terms);
  std::vector<std::int64_t> values;
  values.reserve(all.size());
  for (const Value& v : all) {
    const auto* n = std::get_if<NumberTerm>(&v);
    if (!run.config.path.model())
      values.push_back(0);
    else if (n != nullptr)
      values.push_back(model.value(*n, run.config.path.model()));
    else
      values.push_back(model.holds(std::get<Formula>(v), run.config.path.model()) ? 1 : 0);
  }
  return values;
}

/// Returns the fields of the state on whose values the difference depends.
std::set<std::string> fields_in(World& world, const Run& start, const Run& end, Formula when) {
  std::set<std::pair<bool, std::uint32_t>> seen;
  std::vector<guard::NodeRef> stack;
  std::vector<Formula> roots{when};
  if (when.is_constant())
    for (const Formula conjunct : end.config.path.conjuncts())
      if (std::ranges::count(start.config.path.conjuncts(), conjunct) == 0)
        roots.push_back(conjunct);
  for (const Formula root : roots)
    if (!root.is_constant())
      guard::post_order(
          world.terms(), {false, root.node()}, stack,
          [&](guard::NodeRef at) {
            return seen.contains({at.is_number, at.index});
          },
          [&](guard::NodeRef at) { seen.emplace(at.is_number, at.index); });
  std::set<std::string> names;
  const Heap& heap = start.config.heap;
  for (std::size_t n = 0; n < heap.made_count(); ++n) {
    const semantics::Object& object = heap[Location::made(n)];
    for (std::size_t f = 0; f < object.fields.size() && !world.facts(object.of).is_array; ++f)
      if (const auto* term = std::get_if<NumberTerm>(&object.fields[f]);
          term != nullptr && !term->is_literal() && seen.contains({true, term->node()}))
        names.insert(world.name_of(object.of, FieldSlot(f)));
  }
  return names;
}

}  // namespace

bool PairJudge::judge(const Transition& end) {
  Run& run = end.run;
  Move& move = end.move;
  const Member& m = *move.member;
  const Difference found = differ_at_end(bench_.world, bench_.constants, run, end.start.held);
  move.throws |= run.pair.new_end.kind != semantics::OutcomeKind::returned;
  if (!found || m.is_excluded) return true;
  if (move.conduct == Conduct::careless || bench_.operands.has_forbidden_null(m, move.operands)) {
    const bool is_first_null = end.from().by.conduct == Conduct::ordinary &&
                               bench_.operands.has_forbidden_null(m, move.operands);
    record_.left_out.has_nulls |= is_first_null;
    if (is_first_null && memory_.replays_with_null++ < kMostReplaysWithNull &&
        is_confirmed(end, OtherVersion::Caller::passes_null))
      memory_.replays_with_null = kMostReplaysWithNull;
    return false;
  }
  const std::set<std::string> fields = fields_in(bench_.world, end.start.run, run, found->when);
  record_.findings.note(
      m, {Rule::failures_are_confirmed,
          {},
          fmt::format("{}, and no calls were found that show it{}", found->what,
                      fields.size() < 2
                          ? ""
                          : fmt::format("; a state keeps only the order of the fields {}",
                                        fmt::join(fields, ", ")))});
  if (found->is_of_identity) return false;
  auto& [states, last] = differing_[&m];
  if (std::exchange(last, move.state + 1) != move.state + 1 && std::has_single_bit(++states) &&
      states <= kLastRepeated && move.conduct == Conduct::ordinary &&
      is_confirmed(end, OtherVersion::Caller::careful))
    record_.effort.note_difference();
  return false;
}

bool PairJudge::is_confirmed(const Transition& last, OtherVersion::Caller caller) {
  const std::vector<const Move*> moves = last.frontier.moves_to(last.move);
  const std::optional<Run> exact =
      repeated(bench_.states.start_in(*last.frontier[0].form, last.frontier[0].facts), moves,
               bench_.world.work() + kWorkOfRepeating);
  const auto values = exact ? values_of(bench_.world, *exact) : std::nullopt;
  if (!values) return false;
  const std::vector<drivers::TracedCall> calls = calls_of(moves, surface_, *values);
  // The exact run has inserted each test that the calls omit.
  const callers::Caller careful{.rules = {callers::Rule::iterators}};
  return !callers::breach(surface_.api(), drivers::calls_of(calls), careful) &&
         bench_.request.other->differs(calls, caller);
}

std::optional<Run> PairJudge::repeated(const Start& start, std::span<const Move* const> moves,
                                       task::Work most) {
  const Move& move = *moves.front();
  std::vector<Run> ends =
      move.member != nullptr ? bench_.calls.ends_of(move, start) : std::vector{start.run};
  for (Run& run : ends) {
    if (bench_.world.work() > most) break;
    if (run.obstacle) continue;
    Location result;
    if (move.member != nullptr) {
      const Difference found = differ_at_end(bench_.world, bench_.constants, run, start.held);
      if (moves.size() == 1 && found && !found->is_of_identity &&
          assume_if_possible(bench_.world, run, found->when) && values_of(bench_.world, run))
        return std::move(run);
      const bool throws = run.config.outcome().kind != semantics::OutcomeKind::returned ||
                          run.pair.new_end.kind != semantics::OutcomeKind::returned;
      if (moves.size() == 1 || throws != move.throws) continue;
      result = location_of(run.config.outcome().value);
    }
    Held held;
    for (const From from : move.kept)
      held.push_back(from.kind == From::Kind::held     ? start.held.at(from.index)
                     : from.kind == From::Kind::result ? result
                                                       : Location::null());
    if (std::ranges::count(held, Location::null()) !=
        std::ranges::count(move.kept, From::Kind::null, &From::kind))
      continue;
    run.lent.clear();
    if (auto whole = repeated({std::move(run), std::move(held)}, moves.subspan(1), most))
      return whole;
  }
  return {};
}

std::set<std::string> PairJudge::entered() const {
  std::set<std::string> all;
  const syntax::Program& program = bench_.world.program();
  for (const syntax::MethodId id : bench_.paths.coverage().entered())
    all.insert(fmt::format("{}.{}",
                           lower::origin_of(program, bench_.world.names(), program[id].owner).name,
                           program[id].name));
  return all;
}

std::set<std::string> PairJudge::uncompared() const {
  std::set<std::string> all = surface_.other_defaults();
  std::set<std::string> compared;
  for (const Member* m : bench_.operands.called_twins())
    if (m != nullptr) compared.insert(m->receiver + m->signature());
  for (const Member& m : surface_.members()) {
    const auto is_in_old = [&](const Member& old) {
      return record_.lessons.is_driven(old) && old.receiver == without_twins(m.receiver) &&
             old.signature() == m.signature();
    };
    if (!record_.lessons.is_driven(m) && !m.is_default &&
        !compared.contains(m.receiver + m.signature()) &&
        std::ranges::none_of(surface_.members(), is_in_old))
      all.insert(m.shown());
  }
  return all;
}

}  // namespace heapsum::closure
