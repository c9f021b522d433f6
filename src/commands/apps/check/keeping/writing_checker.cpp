// SPDX-License-Identifier: Apache-2.0
#include "writing_checker.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/roles.hpp>

namespace heapsum::check {

namespace {

std::vector<syntax::ExprId> users_code_in(const syntax::Program& program,
                                          const std::set<syntax::MethodId>& methods) {
  std::vector<syntax::ExprId> all;
  for (const syntax::MethodId m : methods)
    if (!program[m].is_library) all.append_range(syntax::subexpressions(program, program[m].body));
  return all;
}

}  // namespace

std::optional<verdict::Premise> premise_of_writing_checker(const programs::Target& target) {
  const syntax::Program& program = target.program;
  if (!syntax::keeps_invariants(program)) return {};
  const auto source = target.front_end();
  const syntax::Roles roles = source->roles();
  const syntax::CallGraph graph = syntax::written_code(program, roles);
  std::set<syntax::MethodId> of_checkers, of_method = graph.reached(syntax::kept_call(program));
  for (const syntax::ExprId assumption : program.assumptions)
    of_checkers.merge(graph.reached(assumption));
  // A method may run the checker itself, as in an assertion.
  if (std::ranges::any_of(syntax::invariant_methods(program),
                          [&](syntax::MethodId m) { return of_method.contains(m); }))
    std::erase_if(of_method, [&](syntax::MethodId m) { return of_checkers.contains(m); });
  const std::vector<syntax::ExprId> checkers = users_code_in(program, of_checkers);
  const auto is_made_by_checker = [&](syntax::ClassId of) {
    return std::ranges::any_of(checkers, [&](syntax::ExprId e) {
      const auto* made = std::get_if<syntax::New>(&program[e].node);
      return made != nullptr && is_subclass(program, made->of, of);
    });
  };
  const std::set reads = syntax::field_use(program, users_code_in(program, of_method)).reads;
  for (const syntax::FieldOf& f : syntax::field_use(program, checkers).writes)
    if (f != syntax::kElements && reads.contains(f) && !program[f.first].is_made() &&
        !program[f.first].is_stream && !syntax::field(program, f).is_ghost &&
        !is_made_by_checker(f.first))
      return verdict::Premise{
          .sentence = fmt::format("it reads {}, which the invariant writes, and was checked only "
                                  "after such a write; let the invariant use a local variable",
                                  source->field_name(f.first, f.second))};
  return {};
}

}  // namespace heapsum::check
