// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/roles.hpp>

#include <algorithm>
#include <array>
#include <string_view>

#include <heapsum/syntax/keeping.hpp>

namespace heapsum::syntax {
namespace {

/// Returns the variables that only ever hold an object which the same activation has allocated.
std::set<LocalSlot> variables_of_new(const Program& program, const Method& m,
                                     const std::vector<ExprId>& code) {
  std::set<LocalSlot> all;
  if (m.role == Method::Role::constructor) all.emplace(0U);
  for (const ExprId e : code)
    if (const auto* let = std::get_if<Let>(&program[e].node);
        let != nullptr && std::holds_alternative<New>(program[let->value].node))
      all.insert(let->slot);
  for (const ExprId e : code)
    if (const auto* assign = std::get_if<Assign>(&program[e].node)) all.erase(assign->slot);
  return all;
}

void add_writers(const Program& program, const Method& m, bool is_checked, Roles& roles) {
  using enum Roles::Writers;
  const std::vector<ExprId> code = subexpressions(program, m.body);
  const std::set<LocalSlot> of_new = variables_of_new(program, m, code);
  for (const ExprId e : code) {
    const auto* write = std::get_if<WriteField>(&program[e].node);
    if (write == nullptr || (!write->of_class && of_new.contains(write->object))) continue;
    const FieldOf f = field_of(program, *write);
    if (const auto known = roles.writers.find(f); known != roles.writers.end())
      known->second =
          std::max(known->second,
                   !is_checked && is_subclass(program, m.owner, f.first) ? callers : checked_code);
  }
}

std::optional<MethodId> emptiness_of(const Program& program) {
  constexpr auto kQueries =
      std::to_array<std::string_view>({"is-empty", "isEmpty", "empty?", "size"});
  for (const std::string_view name : kQueries)
    for (const auto& [selector, id] : program[program.entry_owner].dispatch)
      if (const Method& m = program[id];
          m.name == name && m.parameters.empty() &&
          m.result.resolved.kind ==
              (name == kQueries.back() ? Type::Kind::integer : Type::Kind::boolean))
        return id;
  return std::nullopt;
}

}  // namespace

ExprId without_passing(const Program& program, const Roles& roles, ExprId e) {
  while (const auto* call = std::get_if<Invoke>(&program[e].node)) {
    if (!roles.passing.contains(call->target)) break;
    e = call->arguments[0];
  }
  return e;
}

CallGraph written_code(const Program& program, const Roles& roles) {
  return CallGraph(program, {[&](ExprId e) { return roles.starts.contains(e); },
                             [&](const Invoke&, MethodId m) {
                               return roles.passing.contains(m) || roles.facts.contains(m);
                             }});
}

Roles roles_of_javalite(const Program& program) {
  Roles roles;
  if (program.keeping.invariants.empty()) return roles;
  if (program.string) roles.values.insert(*program.string);
  for (std::size_t c = 0; c < program.classes.size(); ++c)
    for (std::size_t i = 0; i < program.classes[c].fields.size(); ++i)
      if (const Field& f = program.classes[c].fields[i];
          !f.is_gap() && !f.is_ghost && !is_array(program, ClassId(c)))
        roles.writers.try_emplace(field_of(program, ClassId(c), FieldSlot(i)));
  std::set<ClassId> checked(std::from_range, program[program.entry_owner].is_a);
  for (const MethodId m : invariant_methods(program)) checked.insert(program[m].owner);
  for (const Method& m : program.methods)
    if (m.kind != Method::Kind::abstract && m.role != Method::Role::wrapper) {
      add_writers(program, m, checked.contains(m.owner), roles);
      if (!checked.contains(m.owner)) roles.unchecked.insert(m.owner);
    }
  for (const MethodId m : program[program.entry_owner].methods)
    if (program[m].role == Method::Role::constructor &&
        (!roles.constructor ||
         program[m].parameters.size() < program[*roles.constructor].parameters.size()))
      roles.constructor = m;
  roles.emptiness = emptiness_of(program);
  return roles;
}

}  // namespace heapsum::syntax
