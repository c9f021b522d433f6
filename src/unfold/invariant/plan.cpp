// SPDX-License-Identifier: Apache-2.0
// Chooses the root of each recursion, and checks that the invariant can be evaluated one level at a time.
#include <heapsum/unfold/plan.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/children.hpp>

#include "invariant/level.hpp"
#include "invariant/recursions.hpp"
#include "logic/facts.hpp"

namespace heapsum::unfold {
namespace {

class Planner {
 public:
  Planner(const syntax::Program& program, Plan& plan)
      : program_(program), plan_(plan), logic_(program, plan) {}

  void run() {
    find_levels();
    // A box is a further class for dispatch, which may find further code.
    for (const Field& f : logic_.fields())
      if (logic_.has_box(f)) plan_.boxed.insert(f.owner);
    if (!plan_.boxed.empty()) find_levels();
    for (const auto& [id, level] : levels_) refuse_boxed_results(plan_.recursions[id]);
    if (!choose_roots(0))
      throw Misfit{fmt::format("has a {} that does not descend along the fields of one {}",
                               plan_.recursions[stuck_].loop ? "loop" : "recursion",
                               plan_.recursions[stuck_].loop ? "variable" : "argument"),
                   start_of(program_, plan_.recursions[stuck_]), plan_.recursions[stuck_].method};
    std::vector<Recursion> all = std::move(plan_.recursions);
    plan_.recursions.clear();
    for (const auto& [id, level] : levels_) plan_.recursions.push_back(all[id]);
    for (const auto& [id, level] : levels_) add_links(all, id);
    // With the roots, calls on null and on the same root are inlined, which may meet a limit.
    for (RecursionId id = 0; id < plan_.recursions.size(); ++id) {
      const Level level = level_of(logic_, id, arbitrary_arguments(logic_, id));
      exclude_unsupported(level, level.types(logic_, id), plan_.recursions[id].method);
    }
    Level top{roots_of_entry()};
    assume_invariants(logic_, recording(logic_, top), top.arguments);
    Exprs types;
    for (const Expr& read : top.reads)
      types.push_back(logic_.is_input(read, logic_.field_of(read)->type));
    exclude_unsupported(top, logic_.all(types), *plan_.invariants.begin());
    for (const Field& f : logic_.fields()) plan_.fields.push_back({f.owner.value, f.slot.value});
  }

 private:
  /// The result of a call that waits stands for an object of the heap, which a new box is not.
  void refuse_boxed_results(const Recursion& recursion) const {
    for (const syntax::Type type : recursion.results)
      for (const syntax::ClassId box : plan_.boxed)
        if (type.kind == syntax::Type::Kind::object && syntax::is_subclass(program_, box, type.of))
          throw Misfit{fmt::format("has a {} whose result may be a boxed number",
                                   recursion.loop ? "loop" : "recursion"),
                       start_of(program_, recursion), recursion.method};
  }

  /// An error makes an input invalid, but unsupported code would only hide it.
  void exclude_unsupported(const Level& level, const Expr& types, syntax::MethodId pass) {
    const Limits limits{.of_solver = {.effort = solver::kBriefEffort}};
    Costs costs;
    for (const auto& [site, guard] : level.failures)
      if (site.kind == semantics::OutcomeKind::unsupported &&
          !Facts(logic_, limits, costs).refutes(logic_.both(types, guard)))
        throw Misfit{"has code that is not supported", site.where, pass};
  }

  Exprs roots_of_entry() {
    Exprs all{logic_.self};
    for (const syntax::Parameter& p : program_[program_.entry].parameters)
      all.push_back(logic_.fresh(p.type.resolved));
    return all;
  }

  Hooks without_roots(Level& into) {
    Hooks hooks = recording(logic_, into);
    hooks.has_roots = false;
    return hooks;
  }

  /// Of the recursions that are called, which need not be all that the call graph has.
  void find_levels() {
    levels_.clear();
    order_.clear();
    Level top{roots_of_entry()};
    assume_invariants(logic_, without_roots(top), top.arguments);
    for (std::vector<Level::Call> open = top.calls; !open.empty();) {
      const RecursionId id = open.back().recursion;
      open.pop_back();
      if (levels_.contains(id)) continue;
      Level& level = levels_.emplace(id, Level{arbitrary_arguments(logic_, id)}).first->second;
      evaluated(logic_, without_roots(level), id, level.arguments);
      open.insert(open.end(), level.calls.begin(), level.calls.end());
      order_.push_back(id);
    }
  }

  bool choose_roots(std::size_t done) {
    if (done == order_.size()) return true;
    const RecursionId id = order_[done];
    Recursion& recursion = plan_.recursions[id];
    if (done >= furthest_) std::tie(furthest_, stuck_) = std::pair(done, id);
    for (recursion.root = 0; recursion.root < recursion.parameters.size(); ++recursion.root) {
      if (recursion.parameters[recursion.root].type.kind != syntax::Type::Kind::object) continue;
      constexpr unsigned kMostTries = 10'000;
      if (++tries_ > kMostTries) return false;
      if (descends({order_.begin(), order_.begin() + static_cast<std::ptrdiff_t>(done) + 1}) &&
          choose_roots(done + 1))
        return true;
    }
    return false;
  }

  /// True if each call among these recursions is on null, on its caller's root or on a chain of fields of that root, and
  /// if the calls on the same root form no cycle.
  bool descends(const std::set<RecursionId>& chosen) {
    std::set<std::pair<RecursionId, RecursionId>> stays;
    for (const RecursionId id : chosen) {
      const Level& level = levels_.at(id);
      const Expr& root = level.arguments[plan_.recursions[id].root];
      for (const Level::Call& call : level.calls) {
        if (!chosen.contains(call.recursion)) continue;
        for (const Leaf& leaf :
             logic_.leaves(call.arguments[plan_.recursions[call.recursion].root])) {
          if (is(leaf.value, root)) stays.emplace(id, call.recursion);
          if (!is(leaf.value, logic_.null) && !is(origin_of(logic_, leaf.value), root))
            return false;
        }
      }
    }
    // Without a cycle, some call always leads to a recursion that makes none.
    const auto is_last = [&](const auto& call) {
      return std::ranges::none_of(stays,
                                  [&](const auto& next) { return next.first == call.second; });
    };
    while (!stays.empty()) {
      const auto last = std::ranges::find_if(stays, is_last);
      if (last == stays.end()) return false;
      stays.erase(last);
    }
    return true;
  }

  void add_links(const std::vector<Recursion>& all, RecursionId id) {
    for (const Level::Call& call : levels_.at(id).calls)
      for (const Leaf& leaf : logic_.leaves(call.arguments[all[call.recursion].root]))
        for (Expr e = leaf.value; logic_.field_of(e) != nullptr; e = e.arg(0))
          plan_.links.emplace(logic_.field_of(e)->owner, logic_.field_of(e)->slot);
  }

  const syntax::Program& program_;
  Plan& plan_;
  Logic logic_;
  std::map<RecursionId, Level> levels_;
  std::vector<RecursionId> order_;
  std::size_t furthest_ = 0;
  RecursionId stuck_ = 0;
  unsigned tries_ = 0;
};

/// The facts take the arguments of each assumption to be those of the entry. Returns a call of a wrapper that has others.
std::optional<syntax::ExprId> changed_arguments(const syntax::Program& program) {
  const auto assumes = [&](const syntax::Method& m) {
    return m.role == syntax::Method::Role::wrapper &&
           std::ranges::any_of(syntax::children(program[m.body].node), [&](syntax::ExprId e) {
             return std::ranges::count(program.assumptions, e) > 0;
           });
  };
  for (std::size_t e = 0; e < program.exprs.size(); ++e) {
    const auto* call = std::get_if<syntax::Invoke>(&program.exprs[e].node);
    if (call == nullptr || !assumes(program[call->target])) continue;
    const std::vector<syntax::ExprId> passed = syntax::children(program.exprs[e].node);
    for (std::size_t i = 0; i < passed.size(); ++i)
      if (const auto* v = std::get_if<syntax::Variable>(&program[passed[i]].node);
          v == nullptr || v->slot.index() != i + (call->of_class ? 1 : 0))
        return syntax::ExprId(e);
  }
  return std::nullopt;
}

/// The path is translated into integer arithmetic too.
std::optional<Misfit> misfit_of_method(const syntax::Program& whole, const syntax::Roles& roles) {
  if (const auto call = changed_arguments(whole)) return Misfit{"gets generated arguments", *call};
  const syntax::Program program = syntax::without_assumptions(whole);
  for (const syntax::MethodId m : methods_of_entry(program, roles))
    for (const syntax::ExprId e : parts_of(program, roles, program[m].body))
      if (program[e].type.is_floating() && !program[m].is_library)
        return Misfit{"computes with floating-point numbers", e};
  return std::nullopt;
}

}  // namespace

syntax::ExprId start_of(const syntax::Program& program, const Recursion& recursion) {
  if (!recursion.loop) return program[recursion.method].body;
  const syntax::Node& node = program[recursion.loop->head.owner].node;
  if (const auto* loop = std::get_if<syntax::While>(&node)) return loop->condition;
  return std::get<syntax::Blocks>(node).blocks[recursion.loop->head.index].body;
}

Result<Plan, Misfit> plan_of(const syntax::Program& program, syntax::Roles roles) {
  Plan plan{.recursions = recursions_of(program, roles), .roles = std::move(roles)};
  for (const syntax::ExprId assumption : program.assumptions)
    plan.invariants.merge(methods_called_in(program, plan.roles, assumption));
  try {
    Planner(program, plan).run();
  } catch (Misfit& misfit) {
    return Failure{std::move(misfit)};
  }
  if (auto misfit = misfit_of_method(program, plan.roles)) return Failure{*std::move(misfit)};
  return plan;
}

}  // namespace heapsum::unfold
