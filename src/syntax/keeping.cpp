// SPDX-License-Identifier: Apache-2.0
// Asserts the assumed invariants again after the entry. The program has its types already, so the new expressions get theirs here.
#include <heapsum/base/check.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/children.hpp>

namespace heapsum::syntax {
namespace {

constexpr Type kTruth{Type::Kind::boolean};

ExprId appended(Program& program, Expr e) {
  program.exprs.push_back(std::move(e));
  return ExprId(program.exprs.size() - 1);
}

/// An assumption calls the invariant on variables, and may first test one for null.
ExprId copy_at(Program& program, ExprId of, Span where) {
  Expr e = program[of];
  e.where = where;
  const auto copy = [&](ExprId& part) { part = copy_at(program, part, where); };
  if (auto* call = std::get_if<Invoke>(&e.node)) {
    copy(call->object);
    std::ranges::for_each(call->arguments, copy);
  } else if (auto* either = std::get_if<Or>(&e.node)) {
    copy(either->left);
    copy(either->right);
  } else if (auto* equal = std::get_if<Equal>(&e.node)) {
    copy(equal->left);
    copy(equal->right);
  } else if (auto* conversion = std::get_if<Convert>(&e.node)) {
    copy(conversion->operand);
  }
  return appended(program, std::move(e));
}

/// The assertion stands where the invariant is declared.
ExprId assertion_of(Program& program, ExprId assumption) {
  const ExprId condition = std::get<Assume>(program[assumption].node).condition;
  const auto* guarded = std::get_if<Or>(&program[condition].node);
  const Method& invariant =
      program[std::get<Invoke>(program[guarded != nullptr ? guarded->right : condition].node)
                  .target];
  const Span where =
      program.is_from_class_files() ? program[invariant.body].where : invariant.where;
  const ExprId holds = copy_at(program, condition, where);
  const ExprId assertion = appended(program, {Assert{holds, Duty::invariant}, where, kTruth});
  program.kept.push_back(assertion);
  return assertion;
}

}  // namespace

void keep_invariants(Program& program) {
  if (!has_assumptions(program)) return;
  const ExprId at = *program.after_assuming;
  const auto wrapper = std::ranges::find_if(program.methods, [&](const Method& m) {
    return m.role == Method::Role::wrapper &&
           std::ranges::count(children(program[m.body].node), at) > 0;
  });
  HS_CHECK(wrapper != program.methods.end());
  const std::string name = "result-of-entry";
  const LocalSlot slot(wrapper->locals++);
  wrapper->local_names.push_back(name);
  const Expr call = program[at];
  std::vector<ExprId> steps;
  steps.reserve(program.assumptions.size() + 1);
  // Every wrapper has the parameters of the entry, so each assumption means the same in the innermost one.
  for (const ExprId assumption : program.assumptions)
    steps.push_back(assertion_of(program, assumption));
  steps.push_back(appended(program, {Variable{name, slot}, call.where, call.type}));
  const ExprId body = appended(program, {Begin{std::move(steps)}, call.where, call.type});
  const ExprId value = appended(program, call);
  program.exprs[at.index()].node = Let{wrapper->result, name, value, body, slot};
}

}  // namespace heapsum::syntax
