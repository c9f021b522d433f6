// SPDX-License-Identifier: Apache-2.0
#include "invariant/level.hpp"

#include <algorithm>
#include <utility>

namespace heapsum::unfold {

namespace {

Logic::Parameters parameters_like_roots(const std::vector<Recursion>& all) {
  Logic::Parameters nodes;
  for (RecursionId id = 0; id < all.size(); ++id)
    for (std::size_t i = 0; i < all[id].parameters.size(); ++i)
      if (i != all[id].root && all[id].parameters[i].type == all[id].parameters[all[id].root].type)
        nodes.emplace(id, i);
  return nodes;
}

// UNFOLD unfold/bound                                        ours
//   from   a parameter x of a recursion, beside its root
//   to     on the input, x is null or a node of the structure, and so has the keys of the implied invariant
//   also   each call passes null for x, or the root of its caller, or another such parameter
Logic::Parameters find_node_parameters(Logic& logic) {
  const std::vector<Recursion>& all = logic.plan.recursions;
  Logic::Parameters nodes = logic.plan.keys ? parameters_like_roots(all) : Logic::Parameters{};
  if (nodes.empty()) return nodes;
  std::vector<Level> callers;
  callers.reserve(all.size() + 1);
  for (RecursionId id = 0; id < all.size(); ++id)
    callers.push_back(level_of(logic, id, arbitrary_arguments(logic, id)));
  Level& top = callers.emplace_back(Exprs{logic.self});
  for (const syntax::Parameter& p : logic.program[logic.program.entry].parameters)
    top.arguments.push_back(logic.fresh(p.type.resolved));
  assume_invariants(logic, recording(logic, top), top.arguments);
  const auto is_node = [&](RecursionId caller, const Expr& value) {
    for (std::size_t i = 0; caller < all.size() && i < all[caller].parameters.size(); ++i)
      if (is(value, callers[caller].arguments[i]))
        return i == all[caller].root || nodes.contains({caller, i});
    return is(value, logic.null);
  };
  for (std::size_t before = 0; std::exchange(before, nodes.size()) != nodes.size();)
    for (RecursionId caller = 0; caller < callers.size(); ++caller)
      for (const Level::Call& call : callers[caller].calls)
        for (std::size_t i = 0; i < call.arguments.size(); ++i)
          if (!std::ranges::all_of(logic.leaves(call.arguments[i]),
                                   [&](const Leaf& leaf) { return is_node(caller, leaf.value); }))
            nodes.erase({call.recursion, i});
  return nodes;
}

/// Returns the arguments that are null or nodes of the structure in each call on the input.
ExprSet nodes_among(Logic& logic, RecursionId recursion, const Exprs& arguments) {
  if (!logic.node_parameters) logic.node_parameters = find_node_parameters(logic);
  ExprSet nodes{arguments[logic.plan.recursions[recursion].root]};
  for (const auto& [id, i] : *logic.node_parameters)
    if (id == recursion) nodes.insert(arguments[i]);
  return nodes;
}

}  // namespace

Expr Level::ends_normally(const Logic& logic) const {
  Exprs guards;
  for (const Failure& failure : failures) guards.push_back(failure.guard);
  return logic.negated(logic.any(guards));
}

Expr Level::types(Logic& logic, RecursionId recursion, Heap heap) const {
  Exprs all;
  const auto add = [&](const Expr& value, syntax::Type type) {
    all.push_back(logic.has_type(value, type));
    if (heap == Heap::input) all.push_back(logic.has_usual_class(value, type));
  };
  const Recursion& own = logic.plan.recursions[recursion];
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const Variable& p = own.parameters[i];
    add(arguments[i], p.type);
    const bool is_receiver = p.slot.index() == 0 && p.type.kind == syntax::Type::Kind::object;
    if (is_receiver) all.push_back(logic.negated(logic.same(arguments[i], logic.null)));
  }
  for (const Call& call : calls)
    for (std::size_t i = 0; i < call.results.size(); ++i)
      add(call.results[i], logic.plan.recursions[call.recursion].results[i]);
  const ExprSet nodes = heap == Heap::input ? nodes_among(logic, recursion, arguments) : ExprSet();
  for (const Expr& read : reads) {
    const Field& f = *logic.field_of(read);
    Expr above = read.arg(0);
    while (logic.field_of(above) != nullptr && logic.field_of(above)->is_link) above = above.arg(0);
    // Only the nodes of the structure are known to have keys.
    const bool is_of_node = nodes.contains(above);
    add(read, is_of_node ? f.type : f.declared);
    if (is_of_node) all.push_back(logic.has_key(f, read.arg(0)));
  }
  all.push_back(logic.negated(logic.is_end(arguments[own.root])));
  return logic.all(all);
}

bool holds_end(const Logic& logic, const Variable& parameter) {
  const syntax::Roles& roles = logic.plan.roles;
  return roles.end && !roles.class_of_end && parameter.slot.index() == 0 &&
         parameter.type.kind == syntax::Type::Kind::object &&
         syntax::is_subclass(logic.program, logic.program.entry_owner, parameter.type.of);
}

Exprs arbitrary_arguments(Logic& logic, RecursionId recursion) {
  Exprs all;
  for (const Variable& p : logic.plan.recursions[recursion].parameters)
    all.push_back(holds_end(logic, p) ? logic.self : logic.fresh(p.type));
  return all;
}

Exprs arbitrary_results(Logic& logic, RecursionId recursion) {
  Exprs all;
  for (const syntax::Type type : logic.plan.recursions[recursion].results)
    all.push_back(logic.fresh(type));
  return all;
}

Hooks recording(Logic& logic, Level& into, Reader read) {
  if (!read)
    read = [&](const Field& f, const Expr& holder) {
      const Expr content = logic.content(f, holder), cell = f.content(holder);
      if (!f.is_ghost &&
          std::ranges::none_of(into.reads, [&](const Expr& e) { return is(e, cell); }))
        into.reads.push_back(cell);
      return content;
    };
  const auto call = [&](RecursionId id, const Exprs& arguments, const Expr& guard) {
    for (Level::Call& earlier : into.calls)
      if (earlier.recursion == id &&
          std::ranges::equal(earlier.arguments, arguments, ByIdentity())) {
        earlier.guard = logic.either(earlier.guard, guard);
        return earlier.results;
      }
    return into.calls.emplace_back(id, arguments, guard, arbitrary_results(logic, id)).results;
  };
  const auto fail = [&into](const Site& site, const Expr& guard) {
    into.failures.push_back({site, guard});
  };
  return {std::move(read), call, fail};
}

Level level_of(Logic& logic, RecursionId recursion, Exprs arguments, Reader read) {
  Level level{std::move(arguments)};
  level.results =
      evaluated(logic, recording(logic, level, std::move(read)), recursion, level.arguments);
  return level;
}

Expr is_valid(Logic& logic, RecursionId recursion, const Exprs& results) {
  const Recursion& own = logic.plan.recursions[recursion];
  const Expr& result = results[0];
  if (logic.is_reference(result)) return logic.yes;
  if (!logic.results_of_null.contains(recursion)) {
    Exprs arguments = arbitrary_arguments(logic, recursion);
    arguments[own.root] = logic.end;
    const bool is_receiver = own.root == 0 && !own.loop && !logic.has_end();
    logic.results_of_null.emplace(
        recursion, is_receiver ? logic.yes : level_of(logic, recursion, arguments).results[0]);
  }
  const Expr& of_null = logic.results_of_null.at(recursion);
  if (result.is_bool()) return is(of_null, logic.no) ? logic.negated(result) : result;
  if (own.loop) return of_null.is_numeral() ? logic.same(result, of_null) : logic.yes;
  return logic.at_most(of_null.is_numeral() ? of_null : logic.number(0), result);
}

Expr origin_of(const Logic& logic, Expr e) {
  while (logic.field_of(e) != nullptr) e = e.arg(0);
  return e;
}

}  // namespace heapsum::unfold
