// SPDX-License-Identifier: Apache-2.0
#include "operands.hpp"

#include <fmt/ranges.h>

#include "results.hpp"

namespace heapsum::closure {

namespace {

constexpr std::ptrdiff_t kMostReferences = 6;
constexpr std::size_t kMostCombinations = 20'000;

bool has_too_many_references(const Member& member) {
  return std::ranges::count_if(member.callable.operands,
                               [](const auto& type) { return type.size() > 1; }) > kMostReferences;
}

}  // namespace

std::vector<From> Operands::choices(const Member& member, std::size_t operand, const Start& start) {
  const std::string& type = member.callable.operands[operand];
  const bool is_receiver = member.callable.has_receiver() && operand == 0;
  std::vector<From> all;
  for (std::size_t n = 0; n < start.held.size(); ++n) {
    if (start.held[n].is_null()) continue;
    const std::string& name = world_.facts(start.run.config.heap[start.held[n]].of).name;
    if (is_receiver ? name == member.receiver && n != 1 : surface_.takes(type, name))
      all.push_back({From::Kind::held, n});
  }
  if (is_receiver || !member.invariant.empty()) return all;
  if (member.makers.contains(operand) &&
      (type.starts_with('[') || opened_.contains(class_in(type))))
    add_made(member.makers.at(operand), all);
  else if (!type.starts_with('[') && !surface_.is_built_inside(class_in(type)))
    all.push_back({From::Kind::any});
  if (type.size() > 1) all.push_back({From::Kind::null});
  return all;
}

void Operands::add_made(const std::vector<std::size_t>& makers, std::vector<From>& to) const {
  for (const std::size_t n : makers) {
    const std::vector<std::string>& parts = surface_.makers()[n].operands;
    const std::size_t references = !parts.empty() && parts[0].size() > 1 ? parts.size() : 0;
    for (unsigned nulls = 0; nulls < 1U << references; ++nulls)
      to.push_back({From::Kind::made, n, nulls});
  }
}

std::vector<std::vector<From>> Operands::of(const Member& member, const Start& start) {
  if (has_too_many_references(member)) return {};
  std::vector<std::vector<From>> all(1);
  for (std::size_t n = 0; n < member.callable.operands.size(); ++n) {
    const std::vector<From> next = choices(member, n, start);
    if (all.size() * next.size() > kMostCombinations) {
      crowded_.insert(&member);
      return {};
    }
    for (const std::vector<From>& earlier : std::exchange(all, {}))
      for (const From from : next) all.emplace_back(earlier).push_back(from);
  }
  return all;
}

std::optional<Obstacle> Operands::lack(const std::string& owner, const Member& member,
                                       const std::set<std::string>& attached) const {
  std::size_t instances = 0, handles = 0;
  for (std::size_t n = 0; n < member.callable.operands.size(); ++n) {
    const std::string& type = member.callable.operands[n];
    if (type.starts_with('[') && !member.makers.contains(n))
      return Obstacle{Rule::every_writer_runs,
                      {},
                      "takes an array of arrays, or of the structure's own objects"};
    const bool is_receiver = member.callable.has_receiver() && n == 0;
    const std::string name = is_receiver ? member.receiver : class_in(type);
    const auto fits = [&](const std::string& held) { return surface_.takes(type, held); };
    if (!is_receiver &&
        !(surface_.is_built_inside(name) && std::ranges::any_of(surface_.held(), fits)))
      continue;
    if (surface_.api().hierarchy().is_below(name, owner))
      ++instances;
    else if (!attached.contains(name))
      ++handles;
  }
  if (instances <= 2 && handles <= 1 && !has_too_many_references(member) &&
      !crowded_.contains(&member))
    return {};
  return Obstacle{Rule::held_objects_are_state, {}, "needs more objects than a state holds"};
}

bool Operands::is_allowed_null(const Member& member, const std::vector<From>& operands,
                               std::size_t n) const {
  return surface_.is_trusting() && operands[n].kind == From::Kind::null &&
         member.method != nullptr &&
         callers::is_nullable(*member.method, n - (member.callable.has_receiver() ? 1 : 0));
}

bool Operands::has_forbidden_null(const Member& member, const std::vector<From>& operands) const {
  for (std::size_t n = 0; n < operands.size(); ++n)
    if (operands[n].has_null() && !is_allowed_null(member, operands, n)) return true;
  return false;
}

Conduct Operands::conduct(const Member& member, const std::vector<From>& operands) const {
  Conduct most = member.is_internal ? Conduct::odd : Conduct::ordinary;
  for (std::size_t n = 0; n < operands.size(); ++n) {
    if (!operands[n].has_null() || is_allowed_null(member, operands, n)) continue;
    const std::string& type = member.callable.operands[n];
    const bool is_whole = operands[n].nulls == 0;
    // Null may be the only way to start a structure, so the search goes on after one in place of its objects.
    const auto fits = [&](const std::string& held) { return surface_.takes(type, held); };
    const bool is_own = is_whole && (surface_.is_built_inside(class_in(type)) ||
                                     std::ranges::any_of(surface_.held(), fits));
    most = std::max(most, surface_.is_trusting() && !is_own ? Conduct::careless : Conduct::odd);
  }
  return most;
}

bool Operands::open(const std::string& of_class) {
  const auto makes_it = [&](const drivers::Callable& maker) {
    return class_in(maker.result) == of_class;
  };
  return !of_class.empty() && std::ranges::any_of(surface_.makers(), makes_it) &&
         opened_.insert(of_class).second;
}

Value Operands::new_value(Run& run, ExprId item, std::size_t operand, From from) {
  if (from.kind == From::Kind::null) return Reference();
  const syntax::Program& program = world_.program();
  const syntax::Method& callee = program[std::get<syntax::Invoke>(program[item].node).target];
  Value any = run.any_value(callee.parameters[operand].type.resolved, world_.terms());
  if (surface_.is_pair()) run.pair.drawn.push_back(any);
  return any;
}

/// A collection that refuses its elements is no argument.
void Operands::make(Prepared before, From from, std::vector<Prepared>& into) {
  const drivers::Callable& maker = surface_.makers()[from.index];
  const auto item = world_.item(surface_.members().size() + from.index);
  if (!item)
    before.run.give_up(Rule::every_writer_runs, "takes an argument that no driver can make");
  if (!item || before.run.obstacle) return into.push_back(std::move(before));
  std::vector<Value> parts;
  while (parts.size() < maker.operands.size())
    parts.push_back(new_value(before.run, *item, parts.size(), from.part(parts.size())));
  for (Run& run : paths_.of_call(std::move(before.run), *item, parts)) {
    if (!run.obstacle && run.config.outcome().kind != semantics::OutcomeKind::returned) continue;
    const Value made = run.obstacle ? Value(Reference()) : run.config.outcome().value;
    if (maker.is_container()) run.lent.push_back(location_of(made));
    if (maker.result == "Ljava/lang/Object;") run.stranger = location_of(made);
    Prepared next{std::move(run), before.values};
    next.values.push_back(made);
    if (surface_.is_pair() && !next.run.obstacle &&
        (maker.is_container() || !classfile::is_of_the_runtime(maker.name.owner)))
      make_twin(std::move(next), from, parts, into);
    else
      into.push_back(std::move(next));
  }
}

/// Each version gets an array or a collection of its own, and its own constant of an enum.
void Operands::make_twin(Prepared made, From from, const std::vector<Value>& parts,
                         std::vector<Prepared>& into) {
  const std::vector<drivers::Callable>& makers = surface_.makers();
  const auto key = [](const drivers::Callable& c) {
    return fmt::format("{} {} {} {}", c.name.owner, c.name.name, c.result,
                       fmt::join(c.operands, ""));
  };
  const std::string own = key(makers[from.index]);
  const auto twin = std::ranges::find_if(makers, [&](const drivers::Callable& c) {
    return is_twin(key(c)) && without_twins(key(c)) == own;
  });
  const bool is_shared = makers[from.index].is_container() ||
                         surface_.api().find(twin_name(makers[from.index].name.owner)) == nullptr;
  const std::size_t index =
      twin == makers.end() ? from.index : static_cast<std::size_t>(twin - makers.begin());
  const auto item = world_.item(surface_.members().size() + index);
  if (!item || (twin == makers.end() && !is_shared)) {
    made.run.give_up(Rule::every_writer_runs, "takes an argument that the new version lacks");
    return into.push_back(std::move(made));
  }
  for (Run& run : paths_.of_call(std::move(made.run), *item, parts)) {
    if (!run.obstacle && run.config.outcome().kind != semantics::OutcomeKind::returned)
      run.give_up(Rule::every_writer_runs, "takes an argument that the new version lacks");
    if (!run.obstacle) {
      const Location copy = location_of(run.config.outcome().value);
      run.pair.twins[location_of(made.values.back())] = copy;
      if (makers[index].is_container()) run.lent.push_back(copy);
    }
    into.push_back({std::move(run), made.values});
  }
}

std::optional<ExprId> Operands::item_of(const Member& m) const {
  return world_.item(static_cast<std::size_t>(&m - surface_.members().data()));
}

const Member* Operands::twin_of(const Member& member, const std::vector<From>& operands,
                                const Start& start) {
  std::string receiver;
  if (member.callable.has_receiver()) {
    const Location twin = start.run.pair.twin_of(start.held[operands[0].index]);
    receiver = world_.facts(start.run.config.heap[twin].of).name;
  }
  const auto [at, is_new] = twins_.try_emplace({&member, receiver});
  if (is_new) at->second = surface_.twin_of(member, receiver);
  called_twins_.insert(at->second);
  return at->second;
}

/// A failed assertion ends a path on the spot, so its frames are still there.
void Operands::call_twin(Run run, ExprId item, std::vector<Value> values, std::vector<Run>& into) {
  const auto exception_of = [](const Run& ended) {
    return ended.config.outcome().kind == semantics::OutcomeKind::returned
               ? Location::null()
               : ended.raises.back().thrown.object.location();
  };
  const semantics::Outcome old_end = run.config.outcome();
  run.pair.old_exception = exception_of(run);
  run.pair.is_in_new_version = true;
  run.config.kont = {};
  for (Value& v : values)
    if (std::holds_alternative<Reference>(v)) v = Reference(run.pair.twin_of(location_of(v)));
  for (Run& both : paths_.of_call(std::move(run), item, std::move(values))) {
    if (!both.obstacle) {
      both.pair.new_end = both.config.outcome();
      if (both.pair.new_end.kind != semantics::OutcomeKind::returned)
        both.pair.new_end.value = Reference(exception_of(both));
      both.config.kont = {};
      both.config.ends(old_end);
    }
    into.push_back(std::move(both));
  }
}

std::vector<Operands::Prepared> Operands::prepared(ExprId item, const std::vector<From>& operands,
                                                   const Start& start) {
  std::vector<Prepared> all;
  all.push_back({start.run});
  all[0].run.pair = {.twins = start.run.pair.twins, .drawn = start.run.pair.drawn};
  all[0].run.has_free_result = false;
  all[0].run.is_unbounded = std::ranges::all_of(operands, [](From from) {
    return from.kind == From::Kind::any || from.kind == From::Kind::null;
  });
  for (std::size_t n = 0; n < operands.size(); ++n) {
    const From from = operands[n];
    if (from.kind == From::Kind::made)
      for (Prepared& one : std::exchange(all, {})) make(std::move(one), from, all);
    else
      for (auto& [run, values] : all)
        values.push_back(from.kind == From::Kind::held ? Reference(start.held[from.index])
                                                       : new_value(run, item, n, from));
  }
  return all;
}

std::vector<Run> Operands::call(const Member& member, const std::vector<From>& operands,
                                const Start& start) {
  const Member* twin = surface_.is_pair() ? twin_of(member, operands, start) : &member;
  if (member.is_default && (twin == nullptr || twin->is_default)) return {};
  const auto own = item_of(member), other = twin == nullptr ? std::nullopt : item_of(*twin);
  if (!own || !other) {
    std::vector none{start.run};
    none[0].give_up(Rule::every_writer_runs, twin == nullptr ? "is only in the old version"
                                                             : "cannot be called by a driver");
    return none;
  }
  const ExprId item = *own;
  std::vector<Prepared> all = prepared(item, operands, start);
  std::vector<Run> ends;
  for (auto& [run, values] : all) {
    for (std::size_t at = 0; at < values.size(); ++at)
      if (const auto* n = std::get_if<NumberTerm>(&values[at]); n != nullptr && !n->is_float())
        run.integers.emplace(at, *n);
    if (run.obstacle) {
      ends.push_back(std::move(run));
      continue;
    }
    for (Run& end : paths_.of_call(std::move(run), item, values))
      if (surface_.is_pair() && !end.obstacle) {
        end.pair.has_old_written = has_written(start.run.config.heap, end.config.heap);
        call_twin(std::move(end), *other, values, ends);
      } else {
        ends.push_back(std::move(end));
      }
  }
  return ends;
}

}  // namespace heapsum::closure
