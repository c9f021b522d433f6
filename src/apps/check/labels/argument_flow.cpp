// SPDX-License-Identifier: Apache-2.0
#include "argument_flow.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include <heapsum/syntax/children.hpp>

namespace heapsum::check {

namespace {

using syntax::ExprId;
using Flow = report::Cause::Flow;

struct Traced {
  ExprId expression;
  bool is_direct;
};

bool names_check(std::string_view method) {
  constexpr auto kWords =
      std::to_array<std::string_view>({"heck", "alid", "equire", "nsure", "erify", "ssert"});
  return std::ranges::any_of(
      kWords, [&](std::string_view word) { return method.find(word) != std::string_view::npos; });
}

/// The expressions whose values decide whether the operation fails.
std::vector<ExprId> operands_of(const syntax::Node& node, const report::Cause& cause) {
  const bool is_null = cause.thrown == "java/lang/NullPointerException";
  if (const auto* e = std::get_if<syntax::ReadElement>(&node))
    return {is_null ? e->array : e->index};
  if (const auto* e = std::get_if<syntax::WriteElement>(&node)) return {e->index};
  if (const auto* e = std::get_if<syntax::Arithmetic>(&node)) return {e->right};
  if (const auto* e = std::get_if<syntax::Invoke>(&node); e != nullptr && !is_null)
    return e->arguments;
  return syntax::children(node);
}

class MethodFlow {
 public:
  MethodFlow(const syntax::Program& program, const explore::Active& active)
      : program_(program), method_(program[active.in]) {
    for (std::vector<ExprId> pending{method_.body}; !pending.empty();) {
      const ExprId at = pending.back();
      pending.pop_back();
      note(program[at].node, at == active.at);
      for (const ExprId part : syntax::children(program[at].node)) pending.push_back(part);
    }
  }

  /// Returns the parameters that the values come from, by index, and whether they come unchanged.
  std::map<std::size_t, bool> sources(std::vector<Traced> pending, report::Cause& cause) const {
    std::map<std::size_t, bool> found;
    std::set<std::pair<std::string, bool>> seen;
    while (!pending.empty()) {
      const Traced next = pending.back();
      pending.pop_back();
      const syntax::Node& node = program_[next.expression].node;
      const auto* variable = std::get_if<syntax::Variable>(&node);
      if (variable == nullptr) {
        cause.is_element |= next.is_direct && std::holds_alternative<syntax::ReadElement>(node);
        const bool is_same = std::holds_alternative<syntax::Convert>(node) ||
                             std::holds_alternative<syntax::Cast>(node);
        for (const ExprId part : syntax::children(node))
          pending.push_back({part, next.is_direct && is_same});
      } else if (seen.emplace(variable->name, next.is_direct).second) {
        const bool is_direct = follow(variable->name, next.is_direct, pending);
        cause.is_checked |= is_direct && checked_.contains(variable->name);
        const auto at =
            std::ranges::find(method_.parameters, variable->name, &syntax::Parameter::name);
        if (at != method_.parameters.end())
          found[static_cast<std::size_t>(at - method_.parameters.begin())] |= is_direct;
      }
    }
    return found;
  }

 private:
  /// Adds what the variable depends on. Returns whether it still has its first value.
  bool follow(const std::string& name, bool is_direct, std::vector<Traced>& pending) const {
    const bool is_parameter =
        std::ranges::count(method_.parameters, name, &syntax::Parameter::name) > 0;
    const bool is_fixed = is_direct && assigned_.count(name) <= (is_parameter ? 0U : 1U);
    for (auto [at, end] = assigned_.equal_range(name); at != end; ++at)
      pending.push_back({at->second, is_fixed});
    // A counter depends on its limit.
    if (assigned_.count(name) > 1)
      for (auto [at, end] = compared_.equal_range(name); at != end; ++at)
        pending.push_back({at->second, false});
    return is_fixed;
  }

  void note(const syntax::Node& node, bool is_active) {
    if (const auto* assign = std::get_if<syntax::Assign>(&node))
      assigned_.emplace(assign->variable, assign->value);
    if (const auto* let = std::get_if<syntax::Let>(&node); let != nullptr && !is_blank(*let))
      assigned_.emplace(let->variable, let->value);
    if (const auto* order = std::get_if<syntax::Compare>(&node)) {
      compare(order->left, order->right);
      compare(order->right, order->left);
    }
    const auto* call = std::get_if<syntax::Invoke>(&node);
    if (call == nullptr || is_active || !names_check(call->method)) return;
    for (const ExprId argument : call->arguments)
      if (const auto* variable = number_variable(argument)) checked_.insert(variable->name);
  }

  /// Lowering declares variables with null or 0 before their first assignment.
  [[nodiscard]] bool is_blank(const syntax::Let& let) const {
    return syntax::children(program_[let.value].node).empty() &&
           !std::holds_alternative<syntax::Variable>(program_[let.value].node);
  }

  void compare(ExprId one, ExprId other) {
    const syntax::Variable* variable = number_variable(one);
    if (variable == nullptr) return;
    checked_.insert(variable->name);
    compared_.emplace(variable->name, other);
  }

  [[nodiscard]] const syntax::Variable* number_variable(ExprId at) const {
    while (const auto* wider = std::get_if<syntax::Convert>(&program_[at].node))
      at = wider->operand;
    return program_[at].type.is_number() ? std::get_if<syntax::Variable>(&program_[at].node)
                                         : nullptr;
  }

  const syntax::Program& program_;
  const syntax::Method& method_;
  std::multimap<std::string, ExprId> assigned_{}, compared_{};  // by variable
  std::set<std::string> checked_{};
};

}  // namespace

void add_argument_flow(const syntax::Program& program, const std::vector<explore::Active>& stack,
                       report::Cause& cause) {
  if (stack.empty()) return;
  std::vector<Traced> operands;
  for (const ExprId operand : operands_of(program[stack[0].at].node, cause))
    operands.push_back({operand, true});
  std::map<std::size_t, bool> sources = MethodFlow(program, stack[0]).sources(operands, cause);
  for (std::size_t n = 1; n < stack.size() && !sources.empty(); ++n) {
    const auto* call = std::get_if<syntax::Invoke>(&program[stack[n].at].node);
    operands.clear();
    for (const auto& [parameter, is_direct] : sources)
      if (call != nullptr && parameter < call->arguments.size())
        operands.push_back({call->arguments[parameter], is_direct});
    sources = MethodFlow(program, stack[n]).sources(operands, cause);
  }
  for (const auto& [parameter, is_direct] : sources) {
    const bool is_object =
        program[stack.back().in].parameters[parameter].type.resolved.is_reference();
    Flow& flow = is_object ? cause.from_object : cause.from_number;
    flow = std::max(flow, is_direct ? Flow::direct : Flow::computed);
  }
}

}  // namespace heapsum::check
