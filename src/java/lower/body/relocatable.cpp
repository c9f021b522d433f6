// SPDX-License-Identifier: Apache-2.0
#include "relocatable.hpp"

#include <utility>

#include <heapsum/syntax/each_child.hpp>

namespace heapsum::lower {

namespace {

/// Binds the names of classes, fields and methods. The type checker refuses a name that is left.
template <typename Node>
void bind_names(Node& e, const std::vector<Binding>& bindings) {
  if constexpr (requires { e.name; }) bind_name(e.name, bindings);
  if constexpr (requires { e.variable; }) bind_name(e.variable, bindings);
  if constexpr (requires { e.class_name; }) bind_name(e.class_name, bindings);
  if constexpr (requires { e.field; }) bind_name(e.field, bindings);
  if constexpr (requires { e.method; }) bind_name(e.method, bindings);
  if constexpr (requires { e.type.name; }) bind_name(e.type.name, bindings);
  if constexpr (std::is_same_v<Node, syntax::Exempt>) bind_name(e.object, bindings);
  if constexpr (std::is_same_v<Node, syntax::Try>)
    for (syntax::Catch& handler : e.handlers) bind_names(handler, bindings);
  if constexpr (std::is_same_v<Node, syntax::Unchanged>)
    for (syntax::Exempt& part : e.except) bind_names(part, bindings);
}

std::optional<syntax::ExprId> filled(const Filler& filler, const HoleSite& site) {
  if (filler) return filler(site);
  return site.operands.empty() ? std::nullopt : std::optional(site.operands[0]);
}

template <typename... Forms>
bool is_one_of(const syntax::Node& node) {
  return (std::holds_alternative<Forms>(node) || ...);
}

/// Notes the instruction of each expression that can fail, for labels and obligations.
void note_instructions(const RelocatableBody& body,
                       const std::vector<std::optional<syntax::ExprId>>& copies, World& world) {
  for (std::size_t n = 0; n < body.exprs.size(); ++n)
    if (is_one_of<syntax::Invoke, syntax::ReadField, syntax::WriteField, syntax::ReadElement,
                  syntax::WriteElement, syntax::Arithmetic, syntax::Cast, syntax::NewArray,
                  syntax::Throw, syntax::Assert>(body.exprs[n].node))
      world.remarks.instructions.emplace(copies[n].value(), body.instructions[n]);
}

/// Without an input of such a type, only an unchecked cast can have given the value its type variable.
void note_further_bounds(const RelocatableBody& body,
                         const std::vector<std::optional<syntax::ExprId>>& copies, World& world) {
  for (std::size_t n = 0; n < body.exprs.size() && !body.further_bounds.empty(); ++n)
    if (const auto bound = body.further_bounds.find(body.instructions[n]);
        bound != body.further_bounds.end() && is_one_of<syntax::Cast>(body.exprs[n].node) &&
        world.entry.takes_further_bound(bound->second))
      world.remarks.casts_to_further_bounds.insert(copies[n].value());
}

}  // namespace

std::vector<Binding> resolve_symbols(const RelocatableBody& body, World& world, const Job& job) {
  std::vector<Binding> bindings;
  bindings.reserve(body.symbols.size());
  for (const Resolver& resolve : body.symbols) bindings.push_back(resolve(world, job.place));
  return bindings;
}

void link_body(const RelocatableBody& body, const std::vector<Binding>& bindings, World& world,
               const Job& job) {
  std::vector<std::optional<syntax::ExprId>> copies;  // none for a statement that stays empty
  copies.reserve(body.exprs.size());
  const auto is_empty = [&](syntax::ExprId e) { return !copies[e.index()]; };
  for (const syntax::Expr& original : body.exprs) {
    syntax::Node node = original.node;
    auto* sequence = std::get_if<syntax::Begin>(&node);
    if (sequence != nullptr) std::erase_if(sequence->body, is_empty);
    syntax::each_child(node, [&](syntax::ExprId& e) { e = copies.at(e.index()).value(); });
    std::visit([&](auto& e) { bind_names(e, bindings); }, node);
    HoleSite site{world, bound_span(original.where, bindings), {}};
    if (sequence != nullptr) site.operands = sequence->body;
    const auto hole =
        sequence == nullptr ? body.holes.end() : body.holes.find(syntax::ExprId(copies.size()));
    if (hole != body.holes.end())
      copies.push_back(filled(std::get<Filler>(bindings[hole->second.index()]), site));
    else
      copies.emplace_back(site.operands.size() == 1 ? site.operands[0] : site.add(std::move(node)));
  }
  for (const syntax::ExprId e : body.decisions) world.remarks.decides(copies[e.index()].value());
  if (!classfile::is_of_the_runtime(job.place.owner->name)) note_instructions(body, copies, world);
  note_further_bounds(body, copies, world);
  syntax::Method& method = world.program.methods[job.id.index()];
  for (std::size_t i = 0; i < method.parameters.size(); ++i)
    method.parameters[i].name = body.parameters.at(i);
  method.body = copies[body.root.index()].value();
}

}  // namespace heapsum::lower
