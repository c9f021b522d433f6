// SPDX-License-Identifier: Apache-2.0
#include "invariant/recursions.hpp"

#include <algorithm>
#include <map>

#include <heapsum/syntax/liveness.hpp>

namespace heapsum::unfold {
namespace {

using syntax::ExprId;
using syntax::MethodId;
using syntax::Program;

/// Turns the loops of one method into recursions of their live variables.
class LoopVariables {
 public:
  LoopVariables(const Program& program, MethodId m)
      : program_(program), method_(m), liveness_(program, m) {}

  [[nodiscard]] Recursion recursion_of(syntax::Loop found) const {
    std::map<syntax::LocalSlot, syntax::Type> used;
    for (const ExprId e : found.code) {
      const syntax::Node& node = program_[e].node;
      if (const auto* v = std::get_if<syntax::Variable>(&node))
        used.emplace(v->slot, program_[e].type);
      if (const auto* w = std::get_if<syntax::WriteField>(&node); w != nullptr && !w->of_class)
        used.emplace(w->object, declared_type(w->object));
      if (const auto* a = std::get_if<syntax::Assign>(&node))
        used.emplace(a->slot, declared_type(a->slot));
    }
    Recursion recursion{.method = method_, .results = {{syntax::Type::Kind::integer}}};
    Loop& loop = recursion.loop.emplace(std::move(found));
    for (const auto& [slot, type] : used) {
      const Variable variable{slot, type};
      if (live_at(loop.head).contains(slot)) recursion.parameters.push_back(variable);
      const auto is_live = [&](Label exit) { return live_at(exit).contains(variable.slot); };
      if (!loop.assigned.contains(slot) || std::ranges::none_of(loop.exits, is_live)) continue;
      loop.outputs.push_back(variable);
      recursion.results.push_back(type);
    }
    return recursion;
  }

 private:
  [[nodiscard]] syntax::LiveSlots live_at(Label l) const {
    if (const auto* e = std::get_if<syntax::Blocks>(&program_[l.owner].node))
      return liveness_.live_before(e->blocks[l.index].body);
    return l.index == 0 ? liveness_.live_before(l.owner) : liveness_.live_after(l.owner);
  }

  [[nodiscard]] syntax::Type declared_type(syntax::LocalSlot slot) const {
    for (const ExprId e : syntax::subexpressions(program_, program_[method_].body))
      if (const auto* let = std::get_if<syntax::Let>(&program_[e].node);
          let != nullptr && let->slot == slot)
        return let->type.resolved;
    if (slot.index() == 0) return {syntax::Type::Kind::object, program_[method_].owner};
    const auto& parameters = program_[method_].parameters;
    const bool is_parameter = slot.index() >= 1 && slot.index() <= parameters.size();
    return is_parameter ? parameters[slot.index() - 1].type.resolved : syntax::Type{};
  }

  const Program& program_;
  MethodId method_;
  syntax::Liveness liveness_;
};

void add_loops(const Program& program, const syntax::CallGraph& code, MethodId m,
               std::vector<Recursion>& all) {
  std::vector<syntax::Loop> loops = syntax::loops_in(program, code, program[m].body);
  if (loops.empty()) return;
  const LoopVariables variables(program, m);
  for (syntax::Loop& loop : loops) all.push_back(variables.recursion_of(std::move(loop)));
}

Recursion recursion_of(const Program& program, MethodId m) {
  const syntax::Method& method = program[m];
  const bool is_static = method.kind == syntax::Method::Kind::of_class;
  Recursion recursion{.method = m, .results = {method.result.resolved}};
  recursion.parameters.push_back(
      {{}, {is_static ? syntax::Type::Kind::null : syntax::Type::Kind::object, method.owner}});
  for (const syntax::Parameter& p : method.parameters)
    recursion.parameters.push_back(
        {syntax::LocalSlot(recursion.parameters.size()), p.type.resolved});
  return recursion;
}

}  // namespace

syntax::CallGraph folded_code(const Program& program, const syntax::Roles& roles) {
  const auto is_opaque = [&](ExprId e) {
    return roles.starts.contains(e) || std::holds_alternative<syntax::Throw>(program[e].node);
  };
  const auto is_left_out = [&](const syntax::Invoke& call, MethodId) {
    return roles.printers.contains(call.target) || roles.boxers.contains(call.target) ||
           roles.skipped.contains(call.target) || roles.identities.contains(call.target) ||
           roles.on_sets.contains(call.target);
  };
  return syntax::CallGraph(program, {is_opaque, is_left_out});
}

ExprId without_identity(const Program& program, const syntax::Roles& roles, ExprId e) {
  const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
  return call != nullptr && roles.identities.contains(call->target) ? call->arguments[0] : e;
}

bool jumps_out_of(const Program& program, ExprId whole) {
  const std::vector<ExprId> all = syntax::subexpressions(program, whole);
  std::set<ExprId> targets;
  for (const ExprId e : all)
    if (const auto to = syntax::target_of(program[e].node)) targets.insert(to->owner);
  for (const ExprId part : all) targets.erase(part);
  return !targets.empty();
}

std::vector<Recursion> recursions_of(const Program& program, const syntax::Roles& roles) {
  const syntax::CallGraph code = folded_code(program, roles);
  std::set<MethodId> methods;
  for (const ExprId assumption : program.assumptions) methods.merge(code.reached(assumption));
  std::vector<Recursion> all;
  for (const MethodId m : methods) {
    if (!roles.facts.contains(m) && code.is_recursive(m)) all.push_back(recursion_of(program, m));
    add_loops(program, code, m, all);
  }
  return all;
}

std::vector<Recursion> recursions_under(const Program& program, const syntax::Roles& roles,
                                        MethodId first) {
  const syntax::CallGraph code = folded_code(program, roles);
  std::vector<Recursion> all;
  code.search(first, [&](MethodId m, syntax::CallGraph::Met met) {
    if (met == syntax::CallGraph::Met::first)
      add_loops(program, code, m, all);
    else if (!roles.facts.contains(m))
      all.push_back(recursion_of(program, m));
  });
  return all;
}

std::set<MethodId> methods_of_entry(const Program& program, const syntax::Roles& roles) {
  std::set<MethodId> all = folded_code(program, roles).reached(program[program.entry].body);
  all.insert(program.entry);
  return all;
}

void refuse_tangled_loops(const std::vector<Recursion>& all) {
  for (const Recursion& r : all)
    if (r.loop && !r.loop->blocks.empty() && *r.loop->blocks.begin() < r.loop->head.index &&
        std::ranges::any_of(all, [&](const Recursion& outer) {
          return outer.loop && outer.loop->head.owner == r.loop->head.owner &&
                 outer.loop->head.index < r.loop->head.index &&
                 r.loop->blocks.contains(outer.loop->head.index);
        }))
      throw Misfit{"has nested loops with several entries", r.loop->bodies.front(), r.method};
}

}  // namespace heapsum::unfold
