// SPDX-License-Identifier: Apache-2.0
#include "invariant/recursions.hpp"

#include <algorithm>
#include <map>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/liveness.hpp>

namespace heapsum::unfold {
namespace {

using syntax::ExprId;
using syntax::MethodId;
using syntax::Program;

/// Returns the nodes that are reached by one edge or more.
template <typename Node, typename Successors>
std::set<Node> reached_from(std::vector<Node> open, const Successors& successors) {
  std::set<Node> seen;
  while (!open.empty()) {
    const Node node = open.back();
    open.pop_back();
    for (const Node next : successors(node))
      if (seen.insert(next).second) open.push_back(next);
  }
  return seen;
}

class CallGraph {
 public:
  CallGraph(const Program& program, const syntax::Roles& roles)
      : program_(program), roles_(roles) {}

  [[nodiscard]] std::set<MethodId> called_in(ExprId whole) const {
    std::set<MethodId> all;
    for (const ExprId e : parts_of(program_, roles_, whole)) {
      const auto* call = std::get_if<syntax::Invoke>(&program_[e].node);
      if (call == nullptr || roles_.printers.contains(call->target) ||
          roles_.boxers.contains(call->target) || roles_.skipped.contains(call->target) ||
          roles_.identities.contains(call->target) || roles_.on_sets.contains(call->target))
        continue;
      all.insert(call->target);
      if (call->of_class || !program_[call->target].overridden) continue;
      const syntax::Type receiver = program_[call->object].type;
      for (std::size_t i = 0; i < program_.classes.size(); ++i) {
        const syntax::ClassId of(i);
        const bool has_objects =
            program_[of].kind == syntax::Class::Kind::concrete || of == program_.entry_owner;
        if (has_objects && receiver.kind == syntax::Type::Kind::object &&
            syntax::is_subclass(program_, of, receiver.of))
          all.insert(syntax::implementation(program_, of, call->target));
      }
    }
    return all;
  }

  std::set<MethodId> callees(std::vector<MethodId> callers) {
    return reached_from(std::move(callers), [this](MethodId m) -> const std::set<MethodId>& {
      const auto [known, is_new] = direct_.try_emplace(m);
      if (is_new) known->second = called_in(program_[m].body);
      return known->second;
    });
  }

 private:
  const Program& program_;
  const syntax::Roles& roles_;
  std::map<MethodId, std::set<MethodId>> direct_;
};

std::optional<Label> target_of(const syntax::Node& node) {
  if (const auto* e = std::get_if<syntax::Goto>(&node)) return Label{e->blocks, e->target};
  if (const auto* e = std::get_if<syntax::ContinueLoop>(&node)) return Label{e->loop, 0};
  if (const auto* e = std::get_if<syntax::BreakLoop>(&node)) return Label{e->loop, 1};
  return std::nullopt;
}

class LoopFinder {
 public:
  LoopFinder(const Program& program, const syntax::Roles& roles, MethodId m)
      : program_(program),
        roles_(roles),
        method_(m),
        parts_(parts_of(program, roles, program[m].body)) {}

  void add_to(std::vector<Recursion>& all) {
    for (const ExprId e : parts_) {
      const syntax::Node& node = program_[e].node;
      if (std::holds_alternative<syntax::While>(node))
        all.push_back(recursion_of({.head = {e, 0}, .exits = {{e, 1}}}, syntax::children(node)));
      if (const auto* blocks = std::get_if<syntax::Blocks>(&node)) add_loops(e, *blocks, all);
    }
  }

 private:
  /// The loop of a head has the later blocks that lie on a cycle through it.
  void add_loops(ExprId owner, const syntax::Blocks& e, std::vector<Recursion>& all) {
    std::vector<std::set<std::uint32_t>> next(e.blocks.size()), before(e.blocks.size());
    for (std::uint32_t i = 0; i < e.blocks.size(); ++i)
      for (const ExprId part : parts_of(program_, roles_, e.blocks[i].body))
        if (const auto to = target_of(program_[part].node); to && to->owner == owner) {
          next[i].insert(to->index);
          before[to->index].insert(i);
        }
    for (std::uint32_t head = 0; head < e.blocks.size(); ++head) {
      if (before[head].lower_bound(head) == before[head].end()) continue;
      const auto reached = [&](const std::vector<std::set<std::uint32_t>>& edges) {
        return reached_from(std::vector{head}, [&](std::uint32_t i) {
          return std::vector(edges[i].lower_bound(head), edges[i].end());
        });
      };
      Loop loop{.head = {owner, head}};
      std::ranges::set_intersection(reached(next), reached(before),
                                    std::inserter(loop.blocks, loop.blocks.end()));
      std::vector<ExprId> bodies;
      bodies.reserve(loop.blocks.size());
      for (const std::uint32_t i : loop.blocks) bodies.push_back(e.blocks[i].body);
      if (!bodies.empty()) all.push_back(recursion_of(std::move(loop), bodies));
    }
  }

  Recursion recursion_of(Loop loop, const std::vector<ExprId>& bodies) {
    if (!liveness_) liveness_.emplace(program_, method_);
    std::set<ExprId> inside;
    for (const ExprId body : bodies)
      for (const ExprId e : parts_of(program_, roles_, body)) inside.insert(e);
    std::map<syntax::LocalSlot, syntax::Type> used;
    std::set<syntax::LocalSlot> assigned;
    for (const ExprId e : inside) {
      const syntax::Node& node = program_[e].node;
      if (const auto* v = std::get_if<syntax::Variable>(&node))
        used.emplace(v->slot, program_[e].type);
      if (const auto* w = std::get_if<syntax::WriteField>(&node); w != nullptr && !w->of_class)
        used.emplace(w->object, declared_type(w->object));
      if (const auto* a = std::get_if<syntax::Assign>(&node)) {
        assigned.insert(a->slot);
        used.emplace(a->slot, declared_type(a->slot));
      }
      const auto to = target_of(node);
      if (to && !inside.contains(to->owner) && *to != loop.head &&
          std::ranges::count(loop.exits, *to) == 0 &&
          (to->owner != loop.head.owner || !loop.blocks.contains(to->index)))
        loop.exits.push_back(*to);
    }
    Recursion recursion{.method = method_, .results = {{syntax::Type::Kind::integer}}};
    for (const auto& [slot, type] : used) {
      const Variable variable{slot, type};
      if (live_at(loop.head).contains(slot)) recursion.parameters.push_back(variable);
      const auto is_live = [&](Label exit) { return live_at(exit).contains(variable.slot); };
      if (!assigned.contains(slot) || std::ranges::none_of(loop.exits, is_live)) continue;
      loop.outputs.push_back(variable);
      recursion.results.push_back(type);
    }
    loop.assigned = std::move(assigned);
    loop.bodies = bodies;
    recursion.loop = std::move(loop);
    return recursion;
  }

  [[nodiscard]] syntax::LiveSlots live_at(Label l) const {
    if (const auto* e = std::get_if<syntax::Blocks>(&program_[l.owner].node))
      return liveness_->live_before(e->blocks[l.index].body);
    return l.index == 0 ? liveness_->live_before(l.owner) : liveness_->live_after(l.owner);
  }

  [[nodiscard]] syntax::Type declared_type(syntax::LocalSlot slot) const {
    for (const ExprId e : parts_)
      if (const auto* let = std::get_if<syntax::Let>(&program_[e].node);
          let != nullptr && let->slot == slot)
        return let->type.resolved;
    if (slot.index() == 0) return {syntax::Type::Kind::object, program_[method_].owner};
    const auto& parameters = program_[method_].parameters;
    const bool is_parameter = slot.index() >= 1 && slot.index() <= parameters.size();
    return is_parameter ? parameters[slot.index() - 1].type.resolved : syntax::Type{};
  }

  const Program& program_;
  const syntax::Roles& roles_;
  MethodId method_;
  std::vector<ExprId> parts_;
  std::optional<syntax::Liveness> liveness_;
};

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

std::vector<ExprId> parts_of(const Program& program, const syntax::Roles& roles, ExprId whole) {
  std::vector all{whole};
  for (std::size_t i = 0; i < all.size(); ++i) {
    const syntax::Node& node = program[all[i]].node;
    if (roles.starts.contains(all[i]) || std::holds_alternative<syntax::Throw>(node)) continue;
    std::ranges::copy(syntax::children(node), std::back_inserter(all));
  }
  return all;
}

ExprId without_identity(const Program& program, const syntax::Roles& roles, ExprId e) {
  const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
  return call != nullptr && roles.identities.contains(call->target) ? call->arguments[0] : e;
}

bool jumps_out_of(const Program& program, ExprId whole) {
  std::vector all{whole};
  std::set<ExprId> targets;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const syntax::Node& node = program[all[i]].node;
    if (const auto* e = std::get_if<syntax::Goto>(&node)) targets.insert(e->blocks);
    if (const auto* e = std::get_if<syntax::BreakLoop>(&node)) targets.insert(e->loop);
    if (const auto* e = std::get_if<syntax::ContinueLoop>(&node)) targets.insert(e->loop);
    std::ranges::copy(syntax::children(node), std::back_inserter(all));
  }
  for (const ExprId part : all) targets.erase(part);
  return !targets.empty();
}

std::vector<Recursion> recursions_of(const Program& program, const syntax::Roles& roles) {
  CallGraph graph(program, roles);
  std::set<MethodId> methods;
  for (const ExprId assumption : program.assumptions) methods.merge(graph.called_in(assumption));
  methods.merge(graph.callees({methods.begin(), methods.end()}));
  std::vector<Recursion> all;
  for (const MethodId m : methods) {
    if (!roles.facts.contains(m) && graph.callees({m}).contains(m))
      all.push_back(recursion_of(program, m));
    LoopFinder(program, roles, m).add_to(all);
  }
  return all;
}

std::vector<Recursion> recursions_under(const Program& program, const syntax::Roles& roles,
                                        MethodId first) {
  const CallGraph graph(program, roles);
  std::vector<Recursion> all;
  std::set<MethodId> seen, active, called_again;
  const auto visit = [&](const auto& self, MethodId m) -> void {
    if (active.contains(m) && !roles.facts.contains(m) && called_again.insert(m).second)
      all.push_back(recursion_of(program, m));
    if (!seen.insert(m).second) return;
    LoopFinder(program, roles, m).add_to(all);
    active.insert(m);
    for (const MethodId callee : graph.called_in(program[m].body)) self(self, callee);
    active.erase(m);
  };
  visit(visit, first);
  return all;
}

std::set<MethodId> methods_called_in(const Program& program, const syntax::Roles& roles,
                                     ExprId whole) {
  return CallGraph(program, roles).called_in(whole);
}

std::set<MethodId> methods_of_entry(const Program& program, const syntax::Roles& roles) {
  std::set<MethodId> all = CallGraph(program, roles).callees({program.entry});
  all.insert(program.entry);
  return all;
}

}  // namespace heapsum::unfold
