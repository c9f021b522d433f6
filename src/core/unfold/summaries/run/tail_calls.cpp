// SPDX-License-Identifier: Apache-2.0
#include "summaries/run/tail_calls.hpp"

#include <algorithm>

#include <heapsum/syntax/reach.hpp>

namespace heapsum::unfold::trees {
namespace {

/// Requires: the expression is the last step of its method.
bool only_returns(const syntax::Program& program, syntax::ExprId e) {
  const syntax::Node& node = program[e].node;
  if (const auto* jump = std::get_if<syntax::Goto>(&node))
    return !jump->back &&
           only_returns(
               program,
               std::get<syntax::Blocks>(program[jump->blocks].node).blocks[jump->target].body);
  return std::holds_alternative<syntax::Boolean>(node) ||
         std::holds_alternative<syntax::Null>(node) ||
         std::holds_alternative<syntax::Variable>(node);
}

void add_last_steps(const syntax::Program& program, syntax::ExprId e,
                    std::set<syntax::ExprId>& last) {
  const syntax::Node& node = program[e].node;
  last.insert(e);
  if (const auto* branch = std::get_if<syntax::If>(&node)) {
    add_last_steps(program, branch->then_branch, last);
    add_last_steps(program, branch->else_branch, last);
  }
  if (const auto* both = std::get_if<syntax::And>(&node))
    add_last_steps(program, both->right, last);
  if (const auto* either = std::get_if<syntax::Or>(&node))
    add_last_steps(program, either->right, last);
  if (const auto* let = std::get_if<syntax::Let>(&node)) add_last_steps(program, let->body, last);
  if (const auto* blocks = std::get_if<syntax::Blocks>(&node))
    for (const syntax::Block& block : blocks->blocks) add_last_steps(program, block.body, last);
  const auto* steps = std::get_if<syntax::Begin>(&node);
  if (steps == nullptr || steps->body.empty()) return;
  const bool ends_plainly = steps->body.size() > 1 && only_returns(program, steps->body.back());
  add_last_steps(program, steps->body[steps->body.size() - (ends_plainly ? 2 : 1)], last);
}

}  // namespace

bool has_only_tail_calls(const syntax::Program& program, syntax::MethodId m, const Code& code) {
  std::set<syntax::ExprId> last;
  add_last_steps(program, program[m].body, last);
  return std::ranges::all_of(code.parts, [&](syntax::ExprId e) {
    const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
    return call == nullptr || last.contains(e) || !syntax::targets_of(program, *call).contains(m);
  });
}

}  // namespace heapsum::unfold::trees
