// SPDX-License-Identifier: Apache-2.0
#include "assertions.hpp"

#include <optional>

namespace heapsum::check {

namespace {

using syntax::ExprId;

template <typename T>
const T* node_as(const syntax::Program& program, ExprId at) {
  return std::get_if<T>(&program[at].node);
}

/// The statements of a block or of a side of a branch.
std::vector<ExprId> statements(const syntax::Program& program, ExprId body) {
  while (const auto* attempt = node_as<syntax::Try>(program, body)) body = attempt->body;
  const auto* sequence = node_as<syntax::Begin>(program, body);
  return sequence == nullptr || sequence->body.empty() ? std::vector{body} : sequence->body;
}

ExprId last_statement(const syntax::Program& program, ExprId body) {
  for (ExprId last = statements(program, body).back(); last != body;
       last = statements(program, body).back())
    body = last;
  return body;
}

/// Returns the (assert false) that the block ends with.
std::optional<ExprId> failing_assert(const syntax::Program& program, ExprId body) {
  const std::vector<ExprId> all = statements(program, body);
  if (all.size() < 2 || node_as<syntax::Throw>(program, all.back()) == nullptr) return {};
  const ExprId before = all[all.size() - 2];
  const auto* check = node_as<syntax::Assert>(program, before);
  const auto* value =
      check == nullptr ? nullptr : node_as<syntax::Boolean>(program, check->condition);
  return value != nullptr && !value->value ? std::optional(before) : std::nullopt;
}

bool jumps_to(const syntax::Program& program, const syntax::If& branch, std::size_t block) {
  const auto does = [&](ExprId side) {
    const auto* jump = node_as<syntax::Goto>(program, last_statement(program, side));
    return jump != nullptr && jump->target == block;
  };
  return does(branch.then_branch) || does(branch.else_branch);
}

}  // namespace

Assertions::Assertions(const syntax::Program& program) {
  for (const syntax::Expr& e : program.exprs)
    if (const auto* blocks = std::get_if<syntax::Blocks>(&e.node)) add(program, *blocks);
}

/// A condition with || has branches that do not lead to the failure directly. They stand before it, on its line.
void Assertions::add(const syntax::Program& program, const syntax::Blocks& blocks) {
  for (std::size_t failure = 0; failure < blocks.blocks.size(); ++failure) {
    const auto check = failing_assert(program, blocks.blocks[failure].body);
    if (!check) continue;
    unreachable_.insert(statements(program, blocks.blocks[failure].body).back());
    const Site site{semantics::failure_of(node_as<syntax::Assert>(program, *check)->duty), *check};
    for (std::size_t before = failure; before-- > 0;) {
      const ExprId end = last_statement(program, blocks.blocks[before].body);
      const auto* branch = node_as<syntax::If>(program, end);
      const bool is_part = program[end].where == program[*check].where ||
                           (branch != nullptr && jumps_to(program, *branch, failure));
      if (!is_part && program.source.place(program[end].where.begin) <
                          program.source.place(program[*check].where.begin))
        break;
      if (is_part && branch != nullptr) by_branch_.emplace(end, site);
      if (failing_assert(program, blocks.blocks[before].body)) break;
    }
  }
}

std::vector<Site> Assertions::tested_by(ExprId branch) const {
  std::vector<Site> all;
  for (auto [at, end] = by_branch_.equal_range(branch); at != end; ++at) all.push_back(at->second);
  return all;
}

}  // namespace heapsum::check
