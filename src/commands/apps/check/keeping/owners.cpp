// SPDX-License-Identifier: Apache-2.0
#include "owners.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <ranges>
#include <utility>
#include <vector>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/reach.hpp>

#include "node_reads.hpp"

namespace heapsum::check {
namespace {

struct ComparedField {
  const syntax::ReadField* read;
  syntax::ExprId with;
};

/// Returns the two sides of a test for identity. Lowering compares values of the type Object by a call.
std::vector<syntax::ExprId> sides_of(const syntax::Program& program, syntax::ExprId test) {
  const syntax::Node& node = program[test].node;
  const auto* call = std::get_if<syntax::Invoke>(&node);
  std::vector<syntax::ExprId> sides;
  if (std::holds_alternative<syntax::Equal>(node)) sides = syntax::children(node);
  if (call != nullptr && call->of_class && call->method == "is-same") sides = call->arguments;
  return sides;
}

/// Returns the classes, other than those of nodes, whose objects the invariant compares by identity with anything but a constant.
/// The checked class is among them also if the invariant passes it under another type, as to `equals`.
std::set<syntax::ClassId> compared_classes(const syntax::Program& program,
                                           syntax::MethodId invariant, syntax::ClassId of) {
  const auto is_one = [&](syntax::Type type) {
    return type.kind == syntax::Type::Kind::object && syntax::is_subclass(program, type.of, of);
  };
  const auto is_token = [&](syntax::ExprId e) {
    const syntax::Expr& side = program[without_facts(program, e)];
    const auto* read = std::get_if<syntax::ReadField>(&side.node);
    return side.type.kind == syntax::Type::Kind::object && (read == nullptr || !read->of_class) &&
           (is_one(side.type) || !syntax::is_linked_class(program, side.type.of));
  };
  std::set<syntax::MethodId> methods = syntax::reached_methods(program, program[invariant].body);
  methods.insert(invariant);
  std::erase_if(methods, [&](syntax::MethodId m) { return program[m].is_library; });
  std::set<syntax::ClassId> all;
  for (const syntax::MethodId m : methods)
    for (const syntax::ExprId e : syntax::subexpressions(program, program[m].body)) {
      if (const auto sides = sides_of(program, e); std::ranges::all_of(sides, is_token))
        for (const syntax::ExprId side : sides) all.insert(program[side].type.of);
      const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
      if (call == nullptr || without_facts(program, e) != e) continue;
      if (call->method.starts_with("equals") && !call->of_class &&
          is_one(program[call->object].type))
        all.insert(of);
      for (std::size_t i = 0; i < call->arguments.size(); ++i)
        if (is_one(program[call->arguments[i]].type) &&
            !is_one(program[call->target].parameters[i].type.resolved))
          all.insert(of);
    }
  return all;
}

std::vector<ComparedField> compared_fields(const syntax::Program& program, syntax::ExprId test) {
  const std::vector<syntax::ExprId> sides = sides_of(program, test);
  std::vector<ComparedField> all;
  for (std::size_t i = 0; sides.size() == 2 && i < 2; ++i)
    if (const auto* read =
            std::get_if<syntax::ReadField>(&program[without_facts(program, sides[i])].node))
      all.push_back({read, without_facts(program, sides[1 - i])});
  return all;
}

/// Returns the reads that the invariant compares by identity with `this` or with a field of it, each with that name.
std::map<const syntax::ReadField*, std::string> tokens_of_reads(const syntax::Program& program,
                                                                syntax::MethodId invariant) {
  std::map<const syntax::ReadField*, std::string> all;
  for (const syntax::ExprId test : syntax::reached_code(program, program[invariant].body))
    for (const auto& [read, with] : compared_fields(program, test)) {
      const auto* token = std::get_if<syntax::ReadField>(&program[with].node);
      const bool is_field = token != nullptr && !token->of_class;
      const auto* holder =
          std::get_if<syntax::Variable>(&program[is_field ? token->object : with].node);
      if (holder != nullptr && holder->name == "this")
        all.emplace(read, is_field ? token->field : "this");
    }
  return all;
}

/// A field of a node that names its owner, as `this` or by a token.
struct Claim {
  std::string field, token;
  syntax::ClassId node;
};

bool has_two_owners(const syntax::Program& program, const std::vector<Claim>& claims) {
  return std::ranges::any_of(std::views::cartesian_product(claims, claims), [&](const auto& both) {
    const auto& [a, b] = both;
    return a.field != b.field && a.token == b.token && syntax::is_subclass(program, a.node, b.node);
  });
}

/// Returns the branch that is taken if the owner is another object; nothing if the test is not about the owner.
std::optional<syntax::ExprId> branch_for_stranger(const syntax::Program& program,
                                                  const syntax::If& choice,
                                                  syntax::LocalSlot parameter, const Owners& owners,
                                                  Owner owner) {
  const auto* negation = std::get_if<syntax::Not>(&program[choice.condition].node);
  for (const auto& [read, with] :
       compared_fields(program, negation != nullptr ? negation->operand : choice.condition)) {
    const auto* node = std::get_if<syntax::Variable>(&program[read->object].node);
    const auto* other = std::get_if<syntax::Variable>(&program[with].node);
    if (!read->of_class && node != nullptr && node->slot == parameter &&
        owners.fields.contains(read->field) &&
        (other != nullptr ? other->name == "this"
                          : owner == Owner::this_or_null && owners.certain.contains(read->field) &&
                                std::holds_alternative<syntax::Null>(program[with].node)))
      return negation != nullptr ? choice.then_branch : choice.else_branch;
  }
  return std::nullopt;
}

}  // namespace

syntax::ExprId without_facts(const syntax::Program& program, syntax::ExprId e) {
  while (const auto* call = std::get_if<syntax::Invoke>(&program[e].node)) {
    const syntax::Method& m = program[call->target];
    if (!call->of_class || !m.is_library || call->arguments.empty()) break;
    const auto* steps = std::get_if<syntax::Begin>(&program[m.body].node);
    const bool assumes = steps != nullptr && steps->body.size() == 2 &&
                         std::holds_alternative<syntax::Assume>(program[steps->body[0]].node);
    const auto* result =
        std::get_if<syntax::Variable>(&program[assumes ? steps->body[1] : m.body].node);
    if (result == nullptr || result->name != m.parameters[0].name) break;
    e = call->arguments[0];
  }
  return e;
}

Owners owners_of(const syntax::Program& program, syntax::MethodId invariant, syntax::ClassId of,
                 const std::set<std::string>& links) {
  const auto is_below = [&](syntax::Type type, syntax::ClassId c) {
    return type.kind == syntax::Type::Kind::object && syntax::is_subclass(program, type.of, c);
  };
  const std::set<syntax::ClassId> tokens = compared_classes(program, invariant, of);
  Owners all;
  const auto compared = tokens_of_reads(program, invariant);
  std::vector<Claim> claims;
  std::set<std::string> of_class_too;
  for (const auto& [e, reached] : reads_of_nodes(program, invariant, links)) {
    const auto* read = &std::get<syntax::ReadField>(program[e].node);
    const syntax::Type type = program[e].type;
    const syntax::Type holder = program[read->object].type;
    if (holder.kind != syntax::Type::Kind::object ||
        (reached == NodeOrigin::links && is_below(holder, of)) ||
        syntax::field(program, holder.of, read->slot).is_ghost)
      continue;
    if (is_below(holder, of) || syntax::is_subclass(program, of, holder.of))
      of_class_too.insert(read->field);
    if (type.kind != syntax::Type::Kind::object) continue;
    // Keys have these types too.
    const bool is_untyped = type.of == program.object || program[type.of].name == "Comparable";
    const bool is_typed =
        !is_untyped && (is_below(type, of) || syntax::is_subclass(program, of, type.of));
    if (!is_typed && (is_untyped ? tokens.empty() : !tokens.contains(type.of))) continue;
    all.fields.insert(read->field);
    if (is_typed) all.certain.insert(read->field);
    if (is_typed || compared.contains(read))
      claims.push_back({read->field, is_typed ? "this" : compared.at(read), holder.of});
  }
  all.are_shared = has_two_owners(program, claims);
  // Of several untyped fields, a null in one says nothing of the owner.
  if (all.fields.size() == 1) all.certain = all.fields;
  if (std::ranges::any_of(all.fields,
                          [&](const std::string& f) { return of_class_too.contains(f); }))
    all.of_class_too = std::move(of_class_too);
  return all;
}

std::set<syntax::FieldSlot> sentinels_of(const syntax::Program& program,
                                         syntax::MethodId invariant) {
  const auto is_node = [&](syntax::ExprId e) {
    const syntax::Type type = program[e].type;
    return type.kind == syntax::Type::Kind::object && syntax::is_linked_class(program, type.of);
  };
  std::set<syntax::FieldSlot> all;
  for (const syntax::ExprId test : syntax::reached_code(program, program[invariant].body)) {
    const std::vector<syntax::ExprId> sides = sides_of(program, test);
    if (sides.empty() || !std::ranges::all_of(sides, is_node)) continue;
    // Lowering passes a static object through a call.
    for (const syntax::ExprId e : syntax::subexpressions(program, test))
      if (const auto* read = std::get_if<syntax::ReadField>(&program[e].node);
          read != nullptr && read->of_class && is_node(e))
        all.insert(read->slot);
  }
  return all;
}

std::set<syntax::ExprId> behind_test_of_owner(const syntax::Program& program, syntax::MethodId in,
                                              syntax::LocalSlot parameter, const Owners& owners,
                                              Owner owner) {
  const std::vector<syntax::ExprId> code = syntax::subexpressions(program, program[in].body);
  if (std::ranges::any_of(code, [&](syntax::ExprId e) {
        const auto* assign = std::get_if<syntax::Assign>(&program[e].node);
        return assign != nullptr && assign->slot == parameter;
      }))
    return {};
  std::set<syntax::ExprId> rest(code.begin(), code.end());
  for (std::vector open{program[in].body}; !open.empty();) {
    const syntax::ExprId e = open.back();
    open.pop_back();
    if (rest.erase(e) == 0) continue;
    const syntax::Node& node = program[e].node;
    const auto* choice = std::get_if<syntax::If>(&node);
    if (const auto* jump = std::get_if<syntax::Goto>(&node))
      open.push_back(
          std::get<syntax::Blocks>(program[jump->blocks].node).blocks[jump->target].body);
    else if (const auto* blocks = std::get_if<syntax::Blocks>(&node))
      open.push_back(blocks->blocks.front().body);
    else if (const auto branch =
                 choice != nullptr ? branch_for_stranger(program, *choice, parameter, owners, owner)
                                   : std::nullopt)
      open.insert(open.end(), {choice->condition, *branch});
    else
      std::ranges::copy(syntax::children(node), std::back_inserter(open));
  }
  return rest;
}

}  // namespace heapsum::check
