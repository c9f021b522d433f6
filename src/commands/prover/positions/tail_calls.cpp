// SPDX-License-Identifier: Apache-2.0
#include "tail_calls.hpp"

#include <algorithm>
#include <optional>

#include <heapsum/base/match.hpp>

namespace heapsum::prover {

namespace {

using Assigned = std::optional<std::pair<syntax::LocalSlot, bool>>;

/// Returns the constant with which the blocks end after this step, if nothing else happens. javac passes it in a variable.
std::optional<bool> constant_result(const syntax::Program& program, syntax::ExprId e,
                                    Assigned assigned = {}) {
  const syntax::Node& node = program[e].node;
  if (const auto* constant = std::get_if<syntax::Boolean>(&node)) return constant->value;
  if (const auto* variable = std::get_if<syntax::Variable>(&node))
    return assigned && assigned->first == variable->slot ? std::optional(assigned->second)
                                                         : std::nullopt;
  if (const auto* jump = std::get_if<syntax::Goto>(&node); jump != nullptr && !jump->back)
    return constant_result(
        program, std::get<syntax::Blocks>(program[jump->blocks].node).blocks[jump->target].body,
        assigned);
  const auto* steps = std::get_if<syntax::Begin>(&node);
  if (steps == nullptr || steps->body.size() != 2) return {};
  const auto* first = std::get_if<syntax::Assign>(&program[steps->body[0]].node);
  const auto* value =
      first != nullptr ? std::get_if<syntax::Boolean>(&program[first->value].node) : nullptr;
  if (value == nullptr) return {};
  return constant_result(program, steps->body[1], std::pair(first->slot, value->value));
}

/// The value of the expression is the result of its method.
void add_results(const syntax::Program& program, syntax::ExprId e, std::set<syntax::ExprId>& all) {
  all.insert(e);
  const auto add = [&](syntax::ExprId part) { add_results(program, part, all); };
  std::visit(match{[&](const syntax::If& branch) {
                     add(branch.then_branch);
                     add(branch.else_branch);
                     if (constant_result(program, branch.then_branch) == true &&
                         constant_result(program, branch.else_branch) == false)
                       all.insert(branch.condition);
                   },
                   [&](const syntax::And& both) { add(both.right); },
                   [&](const syntax::Or& either) { add(either.right); },
                   [&](const syntax::Let& let) { add(let.body); },
                   [&](const syntax::Begin& steps) {
                     if (!steps.body.empty()) add(steps.body.back());
                   },
                   [&](const syntax::Blocks& blocks) {
                     for (const syntax::Block& block : blocks.blocks) add(block.body);
                   },
                   [](const auto&) {}},
             program[e].node);
}

}  // namespace

std::set<syntax::ExprId> tail_calls_of(const syntax::Program& program, syntax::MethodId method) {
  const syntax::Method& m = program[method];
  std::set<syntax::ExprId> results, calls;
  if (m.overridden || m.kind == syntax::Method::Kind::abstract) return calls;
  for (const syntax::ExprId e : syntax::subexpressions(program, m.body))
    if (const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
        call != nullptr && call->target == method)
      calls.insert(e);
  if (!calls.empty()) add_results(program, m.body, results);
  return std::ranges::includes(results, calls) ? calls : std::set<syntax::ExprId>{};
}

}  // namespace heapsum::prover
