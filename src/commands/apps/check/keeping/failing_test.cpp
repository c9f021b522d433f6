// SPDX-License-Identifier: Apache-2.0
#include "failing_test.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/syntax/reach.hpp>

#include "structure.hpp"

namespace heapsum::check {

using semantics::Config;
using semantics::Location;
using semantics::OutcomeKind;
using syntax::ExprId;

namespace {

bool is_test(const syntax::Expr& e) {
  return e.type.kind == syntax::Type::Kind::boolean &&
         (std::holds_alternative<syntax::Compare>(e.node) ||
          std::holds_alternative<syntax::Equal>(e.node) ||
          std::holds_alternative<syntax::InstanceOf>(e.node) ||
          std::holds_alternative<syntax::ReadField>(e.node) ||
          std::holds_alternative<syntax::Invoke>(e.node));
}

std::optional<ExprId> expression_of(const semantics::Frame& frame) {
  return std::visit(
      [](const auto& k) -> std::optional<ExprId> {
        if constexpr (requires { k.at; }) return k.at;
        return std::nullopt;
      },
      frame);
}

}  // namespace

void TestWatch::see(const Config& c) {
  const auto* thrown = std::get_if<semantics::Thrown>(&c.control);
  if (thrown != nullptr && !was_thrown_) fails(thrown->kind, thrown->at);
  // An error ends the run at once in a program without exceptions, and so does a false assertion in any.
  if (c.ended() && !stack_.empty() && waiting_ && !was_thrown_) {
    const syntax::Node& node = program_[*waiting_].node;
    const bool is_check = std::holds_alternative<syntax::Assert>(node) ||
                          std::holds_alternative<syntax::Assume>(node);
    fails(is_check ? OutcomeKind::assertion_failure : OutcomeKind::invariant, *waiting_);
  }
  was_thrown_ = thrown != nullptr;
  while (!stack_.empty() && stack_.back().depth > c.kont.depth()) stack_.pop_back();
  if (const auto* eval = std::get_if<semantics::Eval>(&c.control)) evaluates(c, eval->expr);
  if (const auto* given = std::get_if<semantics::Return>(&c.control)) returns(c, given->value);
}

void TestWatch::evaluates(const Config& c, ExprId at) {
  const auto* call = c.kont.empty() ? nullptr : std::get_if<semantics::PopTo>(&c.kont.top());
  if (call != nullptr && program_[call->callee].body == at) {
    stack_.push_back({call->callee, c.kont.depth(), false});
    stack_.back().has_node = !node_at(c, at).is_null();
  }
  if (stack_.empty() || !is_test(program_[at]) || !source_.is_users(at) ||
      source_.expression(at).is_internal)
    return;
  Activation& top = stack_.back();
  top.goes_on();
  top.last = FailingTest{at, node_at(c, at)};
  top.depth_of_last = c.kont.depth();
}

void TestWatch::returns(const Config& c, const semantics::Value& value) {
  if (!c.kont.empty()) waiting_ = expression_of(c.kont.top());
  if (stack_.empty()) return;
  Activation& top = stack_.back();
  const auto* truth = std::get_if<guard::Formula>(&value);
  if (!c.kont.empty() && std::holds_alternative<semantics::ConditionOf>(c.kont.top()))
    top.is_latest_unused = false;
  if (top.last && !top.last->result && top.depth_of_last == c.kont.depth() && truth != nullptr)
    top.last->result = truth->is_true();
  if (top.depth != c.kont.depth()) return;
  const auto* number = std::get_if<guard::NumberTerm>(&value);
  const bool is_negative = top.has_node && number != nullptr && number->value() < 0;
  const std::optional<FailingTest> cause = top.cause();
  const syntax::MethodId method = top.method;
  stack_.pop_back();
  if (stack_.empty()) {
    failing_ = cause;
    error_.reset();
    return;
  }
  Activation& caller = stack_.back();
  if (caller.of_bad_callee || !is_pass(method)) return;
  if (is_negative) caller.of_bad_callee = cause;
  if (truth == nullptr) return;
  caller.of_latest_callee = cause;
  caller.is_latest_unused = truth->is_false();
}

/// A deliberate failure follows its test, and a run-time error has none.
void TestWatch::fails(OutcomeKind kind, ExprId at) {
  error_ = {kind, at};
  const auto has_test = [](const Activation& a) { return a.last.has_value(); };
  const auto own = std::ranges::find_if(stack_ | std::views::reverse, has_test);
  if (own != stack_.rend()) failing_ = own->cause();
  const bool is_deliberate =
      kind == OutcomeKind::exception || kind == OutcomeKind::assertion_failure;
  if (!failing_ || (!is_deliberate && source_.is_users(at)))
    failing_ = FailingTest{at, failing_ ? failing_->node : Location()};
}

/// The method walks a structure. A helper without a loop or a recursion is shown as the test that it is.
bool TestWatch::is_pass(syntax::MethodId m) {
  const auto [known, is_new] = passes_.try_emplace(m);
  if (!is_new) return known->second;
  // A call back to a method that is being examined is a recursion.
  known->second = true;
  const auto is_repeated = [&](ExprId e) {
    const syntax::Node& node = program_[e].node;
    const auto* jump = std::get_if<syntax::Goto>(&node);
    const auto* call = std::get_if<syntax::Invoke>(&node);
    if (call == nullptr)
      return std::holds_alternative<syntax::While>(node) || (jump != nullptr && jump->back);
    // While code is still being linked, a class may lack the implementation of a method.
    if (program_.linker != nullptr)
      return call->target.index() < program_.methods.size() &&
             (!call->of_class || !call->arguments.empty()) && is_pass(call->target);
    // A static method without arguments, such as the initializer of a class, gets no node.
    return (!call->of_class || !call->arguments.empty()) &&
           std::ranges::any_of(syntax::targets_of(program_, *call),
                               [&](syntax::MethodId callee) { return is_pass(callee); });
  };
  return known->second =
             !program_[m].is_library &&
             std::ranges::any_of(syntax::subexpressions(program_, program_[m].body), is_repeated);
}

Location TestWatch::node_at(const Config& c, ExprId at) const {
  // A recursion has its node among the parameters, and its bounds after it. A loop has it in a variable that the test names.
  std::vector<syntax::LocalSlot> slots;
  const std::size_t parameters =
      stack_.empty() ? 0 : program_[stack_.back().method].parameters.size();
  for (std::size_t i = 0; i <= parameters; ++i) slots.emplace_back(i);
  if (stack_.empty() || program_[stack_.back().method].body != at)
    for (const ExprId e : syntax::subexpressions(program_, at))
      if (const auto* variable = std::get_if<syntax::Variable>(&program_[e].node))
        slots.push_back(variable->slot);
  for (const syntax::LocalSlot slot : slots)
    if (const Location l = slot.index() < c.env.size() ? object_in(c.env[slot]) : Location();
        !l.is_null() && syntax::is_linked_class(program_, c.heap[l].of))
      return l;
  return {};
}

}  // namespace heapsum::check
