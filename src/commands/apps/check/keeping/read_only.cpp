// SPDX-License-Identifier: Apache-2.0
#include "read_only.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/loops.hpp>
#include <heapsum/syntax/roles.hpp>

#include "obligations.hpp"

namespace heapsum::check {

namespace {

template <typename Node>
bool has_node(const syntax::Program& program, const std::vector<syntax::ExprId>& code) {
  return std::ranges::any_of(
      code, [&](syntax::ExprId e) { return std::holds_alternative<Node>(program[e].node); });
}

/// In Java without JML, a ghost field only says which facts were assumed already. Any other may be the user's.
std::set<syntax::FieldOf> real_writes(const programs::Target& target,
                                      const std::vector<syntax::ExprId>& code) {
  const syntax::Program& program = target.program;
  std::set all = syntax::field_use(program, code).writes;
  if (!program.is_from_class_files() || !target.clauses.empty()) return all;
  std::erase_if(all, [&](const syntax::FieldOf& f) {
    return f != syntax::kElements && syntax::field(program, f).is_ghost;
  });
  return all;
}

bool makes_checked_object(const syntax::Program& program, const std::vector<syntax::ExprId>& code) {
  const std::vector<syntax::MethodId> invariants = syntax::invariant_methods(program);
  return std::ranges::any_of(code, [&](syntax::ExprId e) {
    const auto* made = std::get_if<syntax::New>(&program[e].node);
    return made != nullptr && std::ranges::any_of(invariants, [&](syntax::MethodId id) {
             const syntax::Method& m = program[id];
             return m.parameters.empty()
                        ? is_subclass(program, made->of, m.owner)
                        : !m.parameters[0].type.resolved.is_reference() ||
                              is_subclass(program, made->of, m.parameters[0].type.resolved.of);
           });
  });
}

}  // namespace

bool leaves_invariants_alone(const programs::Target& target) {
  const syntax::Program& program = target.program;
  if (!syntax::keeps_invariants(program) || !program.by_contract.empty() ||
      program.keeping.assertions.size() != program.assumptions.size())
    return false;
  const syntax::Roles roles = target.front_end()->roles();
  const syntax::CallGraph graph = syntax::written_code(program, roles);
  const std::vector<syntax::ExprId> method = graph.code(syntax::kept_call(program));
  std::vector<syntax::ExprId> checkers;
  for (const syntax::ExprId assertion : program.keeping.assertions)
    checkers.append_range(graph.code(assertion));
  if (has_node<syntax::Unsupported>(program, method) || makes_checked_object(program, method))
    return false;
  const std::set reads = syntax::field_use(program, checkers).reads;
  const auto is_read = [&](const syntax::FieldOf& f) { return reads.contains(f); };
  const auto is_drawn = [&](const syntax::FieldOf& f) {
    return f != syntax::kElements && program[f.first].is_stream;
  };
  // A checker must give the same answer twice. A pure one writes only objects of its own.
  const bool is_pure = std::ranges::all_of(syntax::invariant_methods(program),
                                           [&](auto m) { return program[m].contract.pure; });
  const bool has_unread_code = has_node<syntax::Unsupported>(program, checkers);
  if (std::ranges::any_of(reads, is_drawn) ||
      (!is_pure &&
       (has_unread_code || std::ranges::any_of(real_writes(target, checkers), is_read))))
    return false;
  const std::set writes = real_writes(target, method);
  return has_unread_code ? writes.empty() : std::ranges::none_of(writes, is_read);
}

bool repeats(const programs::Target& target) {
  const syntax::Program& program = target.program;
  const syntax::Roles roles = target.front_end()->roles();
  const syntax::CallGraph graph = syntax::written_code(program, roles);
  return std::ranges::any_of(graph.reached(syntax::kept_call(program)), [&](syntax::MethodId m) {
    return graph.is_recursive(m) || !syntax::loops_in(program, graph, program[m].body).empty();
  });
}

verdict::Proved proof_by_effects(const syntax::Program& program) {
  verdict::Proved proof{
      .by = verdict::Proved::By::effects, .has_given_up = false, .has_more_open = true};
  for (const Site& site : sites(program))
    if (!syntax::is_kept(program, site.where)) proof.open.insert(obligation_at(site));
  return proof;
}

}  // namespace heapsum::check
