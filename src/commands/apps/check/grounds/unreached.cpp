// SPDX-License-Identifier: Apache-2.0
#include "unreached.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include <heapsum/closure/blocks.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/operators.hpp>
#include <heapsum/syntax/reach.hpp>
#include <heapsum/task/clauses.hpp>

namespace heapsum::check {

namespace {

using closure::closure_of;
using closure::returning_parts;
using syntax::ExprId;

std::size_t side_index(ExprId branch, bool side) { return 2 * branch.index() + (side ? 1 : 0); }

/// The machine records a check wherever it evaluates such an expression.
bool is_always_checked(const syntax::Program& program, ExprId at) {
  const syntax::Node& node = program[at].node;
  if (const auto* sum = std::get_if<syntax::Arithmetic>(&node))
    return syntax::row(sum->op).fails == syntax::Fails::by_zero && !program[at].type.is_floating();
  const auto* call = std::get_if<syntax::Invoke>(&node);
  return (call != nullptr && !call->of_class) ||
         std::holds_alternative<syntax::ReadElement>(node) ||
         std::holds_alternative<syntax::WriteElement>(node);
}

/// A new object takes few branches of its invariant, which shows no gap.
std::set<syntax::MethodId> methods_only_asserted(const syntax::Program& program) {
  std::set<syntax::MethodId> all;
  if (!syntax::keeps_invariants(program) || !program.assumptions.empty()) return all;
  const syntax::CallGraph graph(program);
  for (const syntax::MethodId invariant : syntax::invariant_methods(program)) {
    all.insert(invariant);
    all.merge(graph.reached(program[invariant].body));
  }
  return all;
}

}  // namespace

bool is_run_time_error(const syntax::Node& at, const semantics::Event& event) {
  using Kind = semantics::Event::Kind;
  if (event.result) return event.kind == Kind::null_check || event.kind == Kind::zero_check;
  return event.kind == Kind::bounds ||
         (event.kind == Kind::class_test && !std::holds_alternative<syntax::InstanceOf>(at)) ||
         (event.kind == Kind::branch && std::holds_alternative<syntax::Assert>(at));
}

void TakenBranches::note(const semantics::Event& event) {
  has_run_time_error_ |= is_run_time_error(program_[event.where].node, event);
  if (event.kind == semantics::Event::Kind::handler && event.result)
    handlers_.emplace(event.where, event.target);
  if (event.where.index() >= checked_.size()) checked_.resize(program_.exprs.size());
  checked_[event.where.index()] = true;
  if (event.kind != semantics::Event::Kind::branch) return;
  const std::size_t index = side_index(event.where, event.result);
  if (index >= sides_.size()) sides_.resize(2 * program_.exprs.size());  // a linked program grows
  sides_[index] = true;
}

bool TakenBranches::is_taken(ExprId branch, bool side) const {
  const std::size_t index = side_index(branch, side);
  return index < sides_.size() && sides_[index];
}

std::vector<ExprId> TakenBranches::entered_from(ExprId at) const {
  const syntax::Node& node = program_[at].node;
  if (const auto* method = std::get_if<syntax::Blocks>(&node)) return {method->blocks[0].body};
  if (const auto* jump = std::get_if<syntax::Goto>(&node))
    return {std::get<syntax::Blocks>(program_[jump->blocks].node).blocks[jump->target].body};
  std::vector<ExprId> parts = syntax::children(node);
  if (const auto* branch = std::get_if<syntax::If>(&node)) {
    if (!is_taken(at, true)) std::erase(parts, branch->then_branch);
    if (!is_taken(at, false)) std::erase(parts, branch->else_branch);
  } else if (const auto* attempt = std::get_if<syntax::Try>(&node)) {
    for (std::uint32_t n = 0; n < attempt->handlers.size() && !has_run_time_error_; ++n)
      if (!handlers_.contains({at, n})) std::erase(parts, attempt->handlers[n].body);
  } else if (std::holds_alternative<syntax::Begin>(node)) {
    // A switch is a sequence of conditional jumps, and its default comes after them.
    const auto last = std::ranges::find_if(parts, [&](ExprId part) {
      const auto* test = std::get_if<syntax::If>(&program_[part].node);
      return test != nullptr && !is_taken(part, false) &&
             std::holds_alternative<syntax::Goto>(program_[test->then_branch].node);
    });
    if (last != parts.end()) parts.erase(last + 1, parts.end());
  }
  return parts;
}

std::vector<report::UnreachedLines> TakenBranches::unreached(const programs::Target& target,
                                                             const java::JavaView& view) const {
  std::map<std::string, std::map<std::uint32_t, bool>> is_reached;  // by file and line
  std::set<std::pair<std::string, std::uint32_t>> with_unchecked;
  const std::set<syntax::MethodId> only_asserted = methods_only_asserted(program_);
  for (const auto& [id, method] : std::views::enumerate(program_.methods)) {
    if (method.kind == syntax::Method::Kind::abstract || !view.is_users(method.body) ||
        only_asserted.contains(syntax::MethodId(static_cast<std::size_t>(id))))
      continue;
    ExprId code =
        method.body;  // Its declarations and its list of blocks have no line of their own.
    while (const auto* local = std::get_if<syntax::Let>(&program_[code].node)) code = local->body;
    const auto reached = closure_of(code, [&](ExprId at) { return entered_from(at); });
    if (&method != &program_[program_.entry] && !method.name.starts_with("lambda") &&
        std::ranges::none_of(reached, [&](ExprId at) { return is_checked(at); }))
      continue;
    auto all = closure_of(code, [&](ExprId at) { return returning_parts(program_, at); });
    for (const ExprId at : all)
      if (const std::uint32_t offset = program_[at].where.begin;
          is_always_checked(program_, at) && !is_checked(at) &&
          view.names().instructions.contains(at))
        with_unchecked.emplace(program_.source.file_at(offset), program_.source.place(offset).line);
    all.insert(reached.begin(), reached.end());
    for (const ExprId at : all) {
      if (std::holds_alternative<syntax::Blocks>(program_[at].node)) continue;
      const std::uint32_t offset = program_[at].where.begin;
      is_reached[program_.source.file_at(offset)][program_.source.place(offset).line] |=
          reached.contains(at);
    }
  }
  std::vector<report::UnreachedLines> files;
  for (const auto& [file, lines] : is_reached) {
    report::UnreachedLines found{file, {}};
    for (const auto& [line, is] : lines)
      if ((!is || with_unchecked.contains({file, line})) &&
          task::as_written(target, {line, 0, {}, file}).text.empty())
        found.lines.push_back(line);
    if (!found.lines.empty()) files.push_back(std::move(found));
  }
  return files;
}

}  // namespace heapsum::check
