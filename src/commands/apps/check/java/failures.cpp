// SPDX-License-Identifier: Apache-2.0
#include "failures.hpp"

#include <algorithm>
#include <array>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/jvm/thrown.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/keeping.hpp>

namespace heapsum::check {

bool is_left_out(const programs::Target& target, const semantics::Outcome& outcome,
                 const std::set<semantics::OutcomeKind>& ignored) {
  using enum semantics::OutcomeKind;
  if (!ignored.contains(outcome.kind) || syntax::is_kept(target.program, outcome.where))
    return false;
  if (outcome.kind != exception || !java_of(target)) return true;
  const syntax::Program& program = target.program;
  const auto class_of = [&](semantics::OutcomeKind kind) {
    return jvm::thrown_by(kind, program, *java_of(target), outcome.of);
  };
  const auto is_wanted_as = [&](semantics::OutcomeKind kind) {
    return !ignored.contains(kind) && class_of(kind) == class_of(exception);
  };
  const auto* thrown = std::get_if<syntax::Throw>(&program[outcome.where].node);
  const bool is_new =
      thrown != nullptr && std::holds_alternative<syntax::Invoke>(program[thrown->value].node);
  constexpr std::array kErrors{null_dereference, class_cast,          division_by_zero,
                               negative_size,    index_out_of_bounds, array_store};
  return !is_wanted_as(assertion_failure) &&
         (is_new || std::ranges::none_of(kErrors, is_wanted_as));
}

std::map<std::string, std::string> inexact_functions(const programs::Target& target) {
  if (!java_of(target)) return {};
  std::map<std::string, std::string> functions;
  for (const auto& unknown : java_of(target)->unknown)
    if ((unknown.owner == "java/lang/StrictMath" || unknown.owner == "java/lang/Math") &&
        unknown.method != "random")
      functions.emplace(unknown.list, "Math." + unknown.method);
  return functions;
}

std::string invented_function(const programs::Target& target, const semantics::InputHeap& input,
                              std::uint64_t most_steps) {
  const auto functions = inexact_functions(target);
  if (functions.empty()) return {};
  for (const syntax::ExprId at : explore::evaluated(target.program, input, most_steps)) {
    const syntax::Expr& e = target.program[at];
    if (e.type.kind != syntax::Type::Kind::object ||
        !std::holds_alternative<syntax::ReadField>(e.node))
      continue;
    const auto name = java_of(target)->classes.find(target.program[e.type.of].name);
    if (name != java_of(target)->classes.end() && functions.contains(name->second))
      return functions.at(name->second);
  }
  return {};
}

}  // namespace heapsum::check
