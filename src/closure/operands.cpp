// SPDX-License-Identifier: Apache-2.0
#include "operands.hpp"

#include <heapsum/semantics/numbers.hpp>

namespace heapsum::closure {

namespace {

constexpr std::ptrdiff_t kMostReferences = 6;

bool has_too_many_references(const Member& member) {
  return std::ranges::count_if(member.callable.operands,
                               [](const auto& type) { return type.size() > 1; }) > kMostReferences;
}

}  // namespace

std::vector<std::vector<From>> operands_of(World& world, const Surface& surface,
                                           const Member& member, const Start& start) {
  if (has_too_many_references(member)) return {};
  std::vector<std::vector<From>> all(1);
  for (const std::string& type : member.callable.operands) {
    const bool is_receiver = member.callable.has_receiver() && all[0].empty();
    std::vector<From> choices;
    for (const From from : kAllKept) {
      const Location l = start.held.at(static_cast<std::size_t>(from));
      if (l.is_null()) continue;
      const std::string& name = world.facts(start.run.config.heap[l].of).name;
      if (is_receiver ? name == member.receiver && from != From::second : surface.takes(type, name))
        choices.push_back(from);
    }
    if (!is_receiver && !type.starts_with('[') && !surface.is_built_inside(class_in(type)))
      choices.push_back(From::any);
    if (!is_receiver && type.size() > 1) choices.push_back(From::null);
    if (choices.empty()) return {};
    for (const std::vector<From>& earlier : std::exchange(all, {}))
      for (const From from : choices) all.emplace_back(earlier).push_back(from);
  }
  return all;
}

std::optional<Obstacle> lack_of_operands(const Surface& surface, const std::string& owner,
                                         const Member& member) {
  std::size_t instances = 0, handles = 0;
  for (const std::string& type : member.callable.operands) {
    if (type.starts_with('[')) return Obstacle{Rule::every_writer_runs, {}, "takes an array"};
    const bool is_receiver = member.callable.has_receiver() && instances + handles == 0;
    const std::string name = is_receiver ? member.receiver : class_in(type);
    const auto fits = [&](const std::string& held) { return surface.takes(type, held); };
    if (is_receiver || (surface.is_built_inside(name) && std::ranges::any_of(surface.held(), fits)))
      ++(surface.api().hierarchy().is_below(name, owner) ? instances : handles);
  }
  if (instances <= 2 && handles <= 1 && !has_too_many_references(member)) return {};
  return Obstacle{Rule::held_objects_are_state, {}, "needs more objects than a state holds"};
}

std::vector<Value> values_of(World& world, ExprId item, const std::vector<From>& operands,
                             Start& start) {
  const syntax::Program& program = world.program();
  const syntax::Method& callee = program[std::get<syntax::Invoke>(program[item].node).target];
  Run& run = start.run;
  std::vector<Value> all;
  for (const From from : operands) {
    const syntax::Type type = callee.parameters[all.size()].type.resolved;
    if (from == From::null) {
      all.emplace_back(Reference());
    } else if (from != From::any) {
      all.emplace_back(Reference(start.held.at(static_cast<std::size_t>(from))));
    } else if (type.is_number()) {
      all.emplace_back(run.any_number(world.terms(), semantics::number_type(type.kind)));
    } else if (type.is_reference()) {
      run.elements.push_back({run.add_opaque(type.of), run.any_number(world.terms())});
      run.relations.add();
      all.emplace_back(Reference(run.elements.back().at));
    } else {
      all.emplace_back(run.any_truth(world.terms()));
    }
  }
  return all;
}

}  // namespace heapsum::closure
