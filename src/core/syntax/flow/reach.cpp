// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/reach.hpp>

#include <algorithm>

#include <heapsum/syntax/children.hpp>

namespace heapsum::syntax {

std::vector<ExprId> subexpressions(const Program& program, ExprId whole) {
  std::vector all{whole};
  for (std::size_t i = 0; i < all.size(); ++i)
    std::ranges::copy(children(program[all[i]].node), std::back_inserter(all));
  return all;
}

std::set<MethodId> targets_of(const Program& program, const Invoke& call) {
  std::set all{call.target};
  const Type receiver = program[call.object].type;
  if (call.of_class || !program[call.target].overridden || receiver.kind != Type::Kind::object)
    return all;
  for (std::size_t i = 0; i < program.classes.size(); ++i)
    if (const ClassId of(i);
        (program[of].kind == Class::Kind::concrete || of == program.entry_owner) &&
        is_subclass(program, of, receiver.of))
      all.insert(implementation(program, of, call.target));
  return all;
}

std::set<MethodId> reached_methods(const Program& program, ExprId from) {
  std::set<MethodId> all;
  for (std::vector open{from}; !open.empty();) {
    const std::vector<ExprId> code = subexpressions(program, open.back());
    open.pop_back();
    for (const ExprId e : code)
      if (const auto* call = std::get_if<Invoke>(&program[e].node))
        for (const MethodId m : targets_of(program, *call))
          if (all.insert(m).second) open.push_back(program[m].body);
  }
  return all;
}

std::vector<ExprId> reached_code(const Program& program, ExprId from) {
  std::vector<ExprId> all = subexpressions(program, from);
  for (const MethodId m : reached_methods(program, from))
    std::ranges::copy(subexpressions(program, program[m].body), std::back_inserter(all));
  return all;
}

FieldUse field_use(const Program& program, const std::vector<ExprId>& code) {
  constexpr const char* kElement = "[]";
  FieldUse use;
  for (const ExprId e : code) {
    const Node& node = program[e].node;
    if (const auto* read = std::get_if<ReadField>(&node)) use.reads.insert(read->field);
    if (const auto* write = std::get_if<WriteField>(&node)) use.writes.insert(write->field);
    if (std::holds_alternative<ReadElement>(node)) use.reads.insert(kElement);
    if (std::holds_alternative<WriteElement>(node)) use.writes.insert(kElement);
  }
  return use;
}

bool is_linked_class(const Program& program, ClassId of) {
  return !is_array(program, of) && std::ranges::any_of(program[of].fields, [&](const Field& f) {
    const Type type = f.type.resolved;
    return !f.is_gap() && type.kind == Type::Kind::object && type.of != program.object &&
           is_subclass(program, of, type.of);
  });
}

}  // namespace heapsum::syntax
