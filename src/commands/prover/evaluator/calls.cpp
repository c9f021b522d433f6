// SPDX-License-Identifier: Apache-2.0
// Calls are inlined, unless they are recursive.
#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/lower/generated_names.hpp>
#include <heapsum/models/models.hpp>

#include "evaluator.hpp"

namespace heapsum::prover {

Value Evaluator::of(State& s, ExprId at, const syntax::Invoke& e) {
  if (const auto value = constant(s, at, e)) return *value;
  std::vector<Value> values{e.of_class ? Value{} : eval(s, e.object)};
  for (const ExprId argument : e.arguments) values.push_back(eval(s, argument));
  return invoke(s, at, e, std::move(values));
}

Value Evaluator::invoke(State& s, ExprId at, const syntax::Invoke& e, std::vector<Value> values) {
  if (s.is_dead || (!e.of_class && !is_object(s, values[0], at))) return {};
  if (e.of_class || !program_[e.target].overridden) return call(s, at, e.target, std::move(values));
  return dispatch(s, at, e, std::move(values));
}

/// Returns the value of a call that lowering has made of a string literal or a class literal.
std::optional<Value> Evaluator::constant(State& s, ExprId at, const syntax::Invoke& e) {
  if (!library_ || !e.of_class || !e.arguments.empty()) return {};
  const auto [known, is_new] = constants_.try_emplace(e.target);
  if (is_new) known->second = lower::constant_returned_by(program_, e);
  const std::optional<lower::ConstantOrigin>& origin = known->second;
  if (!origin) return {};
  if (!origin->is_class) return library_->literal({origin->text.begin(), origin->text.end()});
  if (std::string(origin->text.begin(), origin->text.end())
          .starts_with(classfile::java_name(models::kAbstractPackage))) {
    refuse(s, {kTrue, "the class of an iterator, entry or view"}, at);
    return Value{};
  }
  early_.add({e.method, stack_.back().method, at});
  return {};
}

Value Evaluator::initialise(State& s, ExprId at, const syntax::If& e) {
  const std::string& flag = std::get<syntax::ReadField>(program_[e.condition].node).field;
  const std::string of(lower::class_of_initialiser_flag(flag));
  const Term has_begun = eval(s, e.condition).term;
  const auto skip = [&](State& x) {
    watch_.note_begun(of);
    return eval(x, e.then_branch);
  };
  return branch(s, has_begun, skip, [&](State& x) {
    early_.add({flag, stack_.back().method, at});
    watch_.enter(of);
    const Value v = eval(x, e.else_branch);
    watch_.leave();
    return v;
  });
}

Value Evaluator::dispatch(State& s, ExprId at, const syntax::Invoke& e, std::vector<Value> values) {
  const Kinds declared = m_.objects.subtypes(program_[e.object].type.of);
  const Value receiver =
      m_.paths.narrowed(s, {values[0].term, m_.objects.common(values[0].kinds, declared)});
  std::map<syntax::MethodId, std::vector<Kind>> targets;
  for (const Kind kind : m_.objects[receiver.kinds])
    targets[syntax::implementation(program_, kind.of, e.target)].push_back(kind);
  const State before = std::exchange(s, {});
  Value result;
  for (const auto& [method, kinds] : targets) {
    State side = before;
    values[0].kinds = m_.objects.kinds(kinds);
    if (targets.size() > 1)
      m_.paths.assume(side, m_.objects.is_among(receiver.term, values[0].kinds));
    if (side.is_dead) continue;
    const Value v = call(side, at, method, values);
    m_.paths.join(s, result, std::move(side), v);
  }
  return result;
}

/// A library method may be active twice without any recursion of the user's, as when a callback calls it again.
bool Evaluator::is_recursion(syntax::MethodId method, const std::vector<Value>& values) const {
  constexpr std::ptrdiff_t kMostActivations = 4;
  const Value receiver = values[0];
  // The way to a nested call passes the methods of a mutual recursion again.
  // Nested quantifiers call the same methods again too.
  const auto recent = std::span(stack_).subspan(
      std::max(quantifier_depth_, recursions_.empty() ? 0 : recursions_.back().depth));
  const auto active = std::ranges::count(recent, method, &Activation::method);
  if (active == 0) return false;
  if (active == kMostActivations) return true;
  if (rules_.has_stack && active == 1 && stack_.back().method != method) return false;
  if (receiver.term != kNoTerm && t_.is_constant(receiver.term)) {
    // A walk over known objects or numbers may end soon, and is exact.
    const auto is_same = [&](const Activation& a) {
      return a.method == method && a.receiver == receiver.term;
    };
    const auto is_symbolic = [&](Value v) {
      return (!library_ || v.kinds == Kinds{}) && !t_[v.term].sort.is_bool &&
             !t_.is_constant(v.term);
    };
    return may_summarise(method) && std::ranges::any_of(recent, is_same) &&
           std::ranges::any_of(values, is_symbolic);
  }
  const auto is_named = [&](std::string_view name) {
    return receiver.term != kNoTerm && lower::may_be_lowered_as(name, program_[method].name);
  };
  return !library_ || library_->is_users(method) || is_named("toString") || is_named("hashCode") ||
         is_named("equals");
}

std::string Evaluator::shown(syntax::MethodId method) const {
  const syntax::Method& m = program_[method];
  return fmt::format("{}.{}", program_[m.owner].name, lower::source_member(program_, m.name));
}

Value Evaluator::call(State& s, ExprId at, syntax::MethodId method, std::vector<Value> values) {
  if (const auto result =
          library_ ? library_->primitive(s, method, std::span(values).subspan(1)) : std::nullopt) {
    refuse(s, result->refusal, at);
    return result->value;
  }
  if (const auto value = by_rule(s, at, method, values)) return *value;
  if (const auto value = positions_ ? by_role(s, at, method, values) : std::nullopt) return *value;
  if (library_ && !refuse(s, library_->refusal_of_call(method, values), at)) return {};
  if (program_[method].kind == syntax::Method::Kind::abstract) {
    refuse(s, {kTrue, "the abstract method " + shown(method)}, at);
    return {};
  }
  std::optional<Value> result;
  if (std::ranges::count(recursions_, method, &Recursion::method) > 0)
    result = nested_call(s, method, values);
  else if (!is_recursion(method, values))
    result = activate(s, at, method, std::move(values));
  else if (!positions_ && may_summarise(method))
    result = outermost_call(s, at, method, values);
  if (!result) refuse(s, {kTrue, "a recursion of " + shown(method)}, at);
  return result.value_or(Value{});
}

Value Evaluator::activate(State& s, ExprId at, syntax::MethodId method, std::vector<Value> values) {
  const syntax::Method& callee = program_[method];
  stack_.push_back({method, at, values[0].term});
  std::vector<Value> caller = std::exchange(s.variables, std::move(values));
  s.variables.resize(callee.locals);
  const std::size_t from = flights_.size();
  const bool is_loop = positions_ && (positions_->is_assuming || asserted_) &&
                       positions_->tail_calls.contains(method) &&
                       !positions_->tail_calls[method].empty();
  const Value v =
      is_loop ? tail_loop(s, *positions_->tail_calls[method].begin()) : eval(s, callee.body);
  stack_.pop_back();
  for (Flight& flight : std::span(flights_).subspan(from))
    if (flight.to.is != Target::Is::call) flight.state.variables = caller;
  s.variables = std::move(caller);
  return v;
}

}  // namespace heapsum::prover
