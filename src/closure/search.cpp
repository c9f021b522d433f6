// SPDX-License-Identifier: Apache-2.0
// The fixpoint. It starts again whenever it learns that callers can hold one more class, or that a field is a counter.
#include <heapsum/closure/closure.hpp>

#include <new>

#include <fmt/format.h>

#include <heapsum/lower/origin.hpp>
#include <heapsum/programs/sequence_driver.hpp>

#include "failures.hpp"
#include "operands.hpp"
#include "paths.hpp"
#include "results.hpp"

namespace heapsum::closure {

namespace {

/// A member with an obstacle runs on, for the sake of its other paths, until such calls have taken so much work.
constexpr task::Work kMostWorkInVain = 100'000;

/// What the searches for one request share.
struct Shared {
  const Request& request;
  Failures failures;
  std::set<std::string> held;  // classes
  task::Work work = 0;         // of the earlier searches
};

/// The heaps share each object until it is written.
bool has_written(const Heap& before, const Heap& after) {
  for (std::size_t n = 0; n < before.made_count(); ++n)
    if (&before[Location::made(n)] != &after[Location::made(n)]) return true;
  return &before[kStatics] != &after[kStatics];
}

class Search {
 public:
  Search(Shared& shared, const Surface& surface, std::shared_ptr<const programs::Target> menu)
      : shared_(shared), surface_(surface), world_(surface, std::move(menu), request_.budget) {}

  /// The evidence is void if the held classes have grown.
  Evidence evidence() && {
    for (const Obstacle& obstacle : surface_.obstacles()) note(obstacle);
    for (const Member& m : surface_.members())
      if (const auto lack = lack_of_operands(surface_, request_.owner, m)) note(m, *lack);
    do {
      explore();
    } while (std::exchange(has_new_counter_, false));
    found_.has_writable_fields = surface_.has_writable_fields(request_.owner);
    found_.states = frontier_.size();
    found_.lines = paths_.lines();
    found_.work = shared_.work += world_.work();
    return std::move(found_);
  }

 private:
  void explore() {
    frontier_ = {};
    frontier_.add(states_.after({world_.start()}, {}), {});
    found_.nodes = 0;
    while (const auto state = frontier_.next()) {
      found_.nodes = std::min(std::max(found_.nodes + 1, frontier_[*state].rank()) - 1, kNodes);
      expand(*state);
      if (has_new_counter_ || shared_.held.size() > classes_) return;
      if (const std::string_view why = reason_to_stop(); !why.empty())
        return note(
            {Rule::only_size_cuts, "some states", fmt::format("are unexplored, because {}", why)});
    }
    found_.nodes = kNodes;
  }

  /// Once there is a reason, it stays.
  std::string_view reason_to_stop() {
    if (shared_.failures.are_suspects_confirmed())
      stop_ = "calls had reached every failure";
    else if (shared_.work + shared_.failures.work() + world_.work() > request_.most_work)
      stop_ = "the search reached its limit on work";
    else if (request_.budget.is_over())
      stop_ = "the search reached the limit on time or memory";
    return stop_;
  }

  void enter(std::size_t state) {
    start_ = states_.start_in(*frontier_[state].form, frontier_[state].facts);
  }

  void expand(std::size_t state) {
    using enum From;
    enter(state);
    if (start_.run.obstacle) return found_.obstacles.push_back(*start_.run.obstacle);
    for (const Member& m : surface_.members()) {
      if (!is_due(m)) continue;
      for (std::vector<From>& operands : operands_of(world_, surface_, m, start_))
        if (reason_to_stop().empty()) call({state, &m, std::move(operands)});
    }
    const auto keep = [&](Kept kept) { add(start_.run, {.state = state, .kept = kept}); };
    if (!start_.held[0].is_null()) keep({second, null, handle});
    if (!start_.held[1].is_null()) keep({second, first, handle});
    if (!start_.held[kHandle].is_null()) keep({first, second, null});
  }

  bool is_due(const Member& m) {
    if (m.is_observer && !request_.methods.contains(m.method)) return false;
    if (are_apart_ && !m.callable.has_receiver() && start_.held != Held{}) return false;
    return in_vain_[&m] < kMostWorkInVain;
  }

  void call(const Move& move) {
    const Member& m = *move.member;
    const auto item = world_.item(static_cast<std::size_t>(&m - surface_.members().data()));
    if (!item) return note(m, {Rule::every_writer_runs, {}, "cannot be called by a driver"});
    found_.called.insert(m.method);
    const task::Work before = world_.work();
    std::vector<Run> ends;
    do {
      if (!reason_to_stop().empty()) return;
      if (!ends.empty()) enter(move.state);
      Start from = start_;
      std::vector<Value> values = values_of(world_, *item, move.operands, from);
      ends = paths_.of_call(std::move(from.run), *item, std::move(values));
    } while (std::ranges::any_of(ends, [&](Run& run) { return has_new_constants(run); }));
    if (std::ranges::any_of(ends, [](const Run& run) { return run.obstacle.has_value(); }))
      in_vain_[&m] += world_.work() - before;
    for (const Run& run : ends)
      if (run.obstacle)
        note(m, *run.obstacle);
      else if (reason_to_stop().empty())
        go_on(run, move);
  }

  bool has_new_constants(Run& run) {
    if (run.obstacle) return false;
    const Constants::Change change = constants_.absorb(start_.run.config.heap, run.config.heap);
    if (change == Constants::Change::other)
      run.give_up(Rule::held_objects_are_state, "changes static state of the JDK");
    return change == Constants::Change::first_use;
  }

  void go_on(const Run& run, Move move) {
    move.throws = run.config.outcome().kind != semantics::OutcomeKind::returned;
    if (move.throws) shared_.failures.add(paths_.cause_of(run), move, frontier_);
    if (has_written(start_.run.config.heap, run.config.heap)) add(run, move);
    const Location result = move.throws ? run.raises.back().thrown.object.location()
                                        : location_of(run.config.outcome().value);
    if (std::ranges::count(start_.held, result) == 0 &&
        leads_inside(world_, constants_, run, start_.held, result))
      hold(run, std::move(move), result);
  }

  void hold(const Run& run, Move move, Location object) {
    using enum From;
    const ClassFacts& of = world_.facts(run.config.heap[object].of);
    if (move.throws || of.is_jdks || of.is_lambda) {
      const std::string holder =
          of.is_lambda ? "a lambda" : "an object of class " + programs::short_name(of.name);
      return note(*move.member,
                  {Rule::held_objects_are_state,
                   {},
                   "hands out a part of the state in " + (of.is_array ? "an array" : holder)});
    }
    if (!shared_.held.contains(of.name)) {
      if (!inert_.contains(of.name))
        (of.is_inside && surface_.is_inert(of.name) ? inert_ : shared_.held).insert(of.name);
      return;
    }
    const auto keep = [&](Kept kept) {
      move.kept = kept;
      add(run, move, object);
    };
    if (!surface_.api().hierarchy().is_below(of.name, request_.owner))
      return keep({first, second, result});
    keep({result, second, handle});
    if (!start_.held[0].is_null()) keep({first, result, handle});
  }

  void add(const Run& run, const Move& move, Location result = {}) {
    const std::array objects{start_.held[0], start_.held[1], start_.held[2], result, Location()};
    Held held;
    std::ranges::transform(move.kept, held.begin(),
                           [&](From from) { return objects.at(static_cast<std::size_t>(from)); });
    State state = states_.after(run, held);
    if (state.size > kNodes) {
      found_.bounded.insert(programs::short_name(world_.facts(state.largest).name));
    } else if (!state.flaw.empty()) {
      note({Rule::only_size_cuts, "a state", std::string(state.flaw)});
    } else if (const Frontier::Found* added = frontier_.add(std::move(state), move)) {
      if (const auto field = states_.find_counter(*added->form)) note_counter(*field);
    }
  }

  void note_counter(FieldOf field) {
    has_new_counter_ = true;
    const auto [of, slot] = field;
    found_.counters.insert(
        world_.facts(of).is_array
            ? "elements of arrays"
            : lower::origin_of(world_.program(), world_.names(), of, FieldSlot(slot)).name);
  }

  void note(const Member& m, Obstacle obstacle) {
    obstacle.what = m.shown();
    if (m.is_observer) obstacle.only_for = m.method;
    note(std::move(obstacle));
  }

  void note(Obstacle obstacle) {
    if (std::ranges::none_of(found_.obstacles, [&](const Obstacle& known) {
          return known.what == obstacle.what && known.only_for == obstacle.only_for;
        }))
      found_.obstacles.push_back(std::move(obstacle));
  }

  Shared& shared_;
  const Request& request_ = shared_.request;
  const Surface& surface_;
  const std::size_t classes_ = shared_.held.size();
  const bool are_apart_ = surface_.keeps_objects_apart();
  World world_;
  Constants constants_{world_};
  States states_{world_, constants_};
  Paths paths_{world_};
  Frontier frontier_{};
  Start start_{{world_.start()}};  // of the state that is being expanded
  std::map<const Member*, task::Work> in_vain_{};
  std::set<std::string> inert_{};
  bool has_new_counter_ = false;
  std::string_view stop_{};
  Evidence found_{request_.owner};
};

Evidence search_once(programs::Api& api, const programs::Drivers& drivers, Shared& shared) try {
  const Surface surface(api, shared.held);
  std::vector<programs::Callable> items;
  for (const Member& m : surface.members()) items.push_back(m.callable);
  if (const auto menu = programs::menu_driver(api, shared.request.owner, items))
    return Search(shared, surface, drivers.target(*menu)).evidence();
  return {.owner = shared.request.owner,
          .obstacles = {{Rule::every_writer_runs, {}, "the members do not fit into a driver"}}};
} catch (const std::bad_alloc&) {
  return {.owner = shared.request.owner,
          .obstacles = {{Rule::only_size_cuts, {}, "memory ran out"}}};
}

}  // namespace

Evidence close(programs::Api& api, const programs::Drivers& drivers, const Request& request) {
  Shared shared{request, {api, request}, {request.owner}};
  Evidence found;
  for (std::size_t classes = 0; classes < shared.held.size();) {
    classes = shared.held.size();
    found = search_once(api, drivers, shared);
  }
  shared.failures.tell(found);
  return found;
}

}  // namespace heapsum::closure
