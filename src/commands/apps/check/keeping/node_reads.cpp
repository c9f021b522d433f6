// SPDX-License-Identifier: Apache-2.0
#include "node_reads.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::check {
namespace {

class NodeReads {
 public:
  NodeReads(const syntax::Program& program, const std::set<std::string>& links)
      : program_(program), links_(links), values_(program.exprs.size()) {}

  std::map<syntax::ExprId, NodeOrigin> of(syntax::MethodId invariant) && {
    std::set<syntax::MethodId> methods =
        syntax::reached_methods(program_, program_[invariant].body);
    methods.insert(invariant);
    while (std::exchange(has_grown_, false))
      for (const syntax::MethodId m : methods)
        for (const syntax::ExprId e :
             syntax::subexpressions(program_, program_[m].body) | std::views::reverse)
          follow(e, m);
    return std::move(reads_);
  }

 private:
  void follow(syntax::ExprId e, syntax::MethodId in) {
    const syntax::Expr& expr = program_[e];
    const NodeOrigin found =
        std::visit([&](const auto& node) { return step(node, e, in); }, expr.node);
    if (expr.type.is_reference()) widen(values_[e.index()], found);
  }

  void widen(NodeOrigin& known, NodeOrigin found) {
    has_grown_ |= found > known;
    known = std::max(known, found);
  }

  [[nodiscard]] NodeOrigin value(syntax::ExprId e) const { return values_[e.index()]; }

  [[nodiscard]] NodeOrigin widest(const std::vector<syntax::ExprId>& all) const {
    return std::ranges::fold_left(
        all, NodeOrigin::argument,
        [&](NodeOrigin most, syntax::ExprId e) { return std::max(most, value(e)); });
  }

  template <typename Node>
  NodeOrigin step(const Node&, syntax::ExprId e, syntax::MethodId) {
    if constexpr (std::same_as<Node, syntax::New> || std::same_as<Node, syntax::ReadElement> ||
                  std::same_as<Node, syntax::CallByContract>)
      return NodeOrigin::anywhere;
    return widest(syntax::children(program_[e].node));
  }

  NodeOrigin step(const syntax::Begin& e, syntax::ExprId, syntax::MethodId) {
    return e.body.empty() ? NodeOrigin::argument : value(e.body.back());
  }

  NodeOrigin step(const syntax::Variable& e, syntax::ExprId, syntax::MethodId in) {
    return variables_[{in, e.slot.index()}];
  }

  NodeOrigin step(const syntax::Let& e, syntax::ExprId, syntax::MethodId in) {
    widen(variables_[{in, e.slot.index()}], value(e.value));
    return value(e.body);
  }

  NodeOrigin step(const syntax::Assign& e, syntax::ExprId, syntax::MethodId in) {
    widen(variables_[{in, e.slot.index()}], value(e.value));
    return value(e.value);
  }

  NodeOrigin step(const syntax::ReadField& e, syntax::ExprId at, syntax::MethodId) {
    if (e.of_class) return NodeOrigin::anywhere;
    const NodeOrigin holder = value(e.object);
    if (holder != NodeOrigin::argument) reads_[at] = holder;
    return std::max(holder, links_.contains(e.field) ? NodeOrigin::links : NodeOrigin::anywhere);
  }

  NodeOrigin step(const syntax::Invoke& e, syntax::ExprId, syntax::MethodId) {
    NodeOrigin result = NodeOrigin::argument;
    for (const syntax::MethodId m : syntax::targets_of(program_, e)) {
      if (!e.of_class) widen(variables_[{m, 0}], value(e.object));
      for (const auto [i, argument] : std::views::enumerate(e.arguments))
        widen(variables_[{m, i + 1}], value(argument));
      result = std::max(result, value(program_[m].body));
    }
    // All callers share a cast or a test for null, so its body would say too little.
    return e.of_class && result != NodeOrigin::argument && loads_no_reference(e.target)
               ? widest(e.arguments)
               : result;
  }

  [[nodiscard]] bool loads_no_reference(syntax::MethodId m) const {
    return std::ranges::none_of(syntax::reached_code(program_, program_[m].body),
                                [&](syntax::ExprId e) {
                                  const syntax::Expr& expr = program_[e];
                                  return expr.type.is_reference() &&
                                         (std::holds_alternative<syntax::ReadField>(expr.node) ||
                                          std::holds_alternative<syntax::ReadElement>(expr.node));
                                });
  }

  const syntax::Program& program_;
  const std::set<std::string>& links_;
  std::vector<NodeOrigin> values_;  // by expression
  std::map<std::pair<syntax::MethodId, std::size_t>, NodeOrigin> variables_;
  std::map<syntax::ExprId, NodeOrigin> reads_;
  bool has_grown_ = true;
};

}  // namespace

std::map<syntax::ExprId, NodeOrigin> reads_of_nodes(const syntax::Program& program,
                                                    syntax::MethodId invariant,
                                                    const std::set<std::string>& links) {
  return NodeReads(program, links).of(invariant);
}

}  // namespace heapsum::check
