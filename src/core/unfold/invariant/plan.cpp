// SPDX-License-Identifier: Apache-2.0
// Tries plans, and skips one more method that cannot be folded after each failure.
#include <heapsum/unfold/plan.hpp>

#include <algorithm>

#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "invariant/planner.hpp"
#include "invariant/recursions.hpp"
#include "invariant/skipping.hpp"

namespace heapsum::unfold {
namespace {

using syntax::MethodId;

/// The facts take the arguments of each assumption to be those of the entry. Returns a call of a wrapper that has others.
std::optional<syntax::ExprId> changed_arguments(const syntax::Program& program,
                                                const syntax::Roles& roles) {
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
      if (const auto* v = std::get_if<syntax::Variable>(
              &program[without_identity(program, roles, passed[i])].node);
          v == nullptr || v->slot.index() != i + (call->of_class ? 1 : 0))
        return syntax::ExprId(e);
  }
  return std::nullopt;
}

/// The path is translated into integer arithmetic too.
std::optional<Misfit> misfit_of_method(const syntax::Program& whole, const syntax::Roles& roles) {
  if (const auto call = changed_arguments(whole, roles))
    return Misfit{"gets generated arguments", *call};
  if (syntax::keeps_invariants(whole)) return std::nullopt;
  const syntax::Program program = syntax::without_assumptions(whole);
  for (const MethodId m : methods_of_entry(program, roles))
    for (const syntax::ExprId e : folded_code(program, roles).parts(program[m].body))
      if (program[e].type.is_floating() && !program[m].is_library)
        return Misfit{"computes with floating-point numbers", e};
  return std::nullopt;
}

/// A resolver changes nothing here if it can only yield the sentinel or a constant of a known enum.
bool is_identity(const syntax::Program& program, const syntax::Roles& roles, MethodId resolver) {
  if (roles.enums.contains(program[resolver].parameters[0].type.resolved.of)) return true;
  return std::ranges::all_of(
      folded_code(program, roles).parts(program[resolver].body), [&](syntax::ExprId e) {
        if (const auto* call = std::get_if<syntax::Invoke>(&program[e].node))
          return roles.resolvers.contains(call->target) &&
                 is_identity(program, roles, call->target);
        const auto* read = std::get_if<syntax::ReadField>(&program[e].node);
        return read == nullptr || !read->of_class || roles.end == syntax::field_of(program, *read);
      });
}

std::optional<Plan::Keys> keys_of(const syntax::Program& program, MethodId implied) {
  const syntax::Implied kind = *syntax::implied_by(program[implied]);
  if (kind != syntax::Implied::keys && kind != syntax::Implied::elements) return std::nullopt;
  Plan::Keys keys{.may_be_null = kind == syntax::Implied::elements};
  for (const syntax::ExprId e : syntax::CallGraph(program).code(program[implied].body)) {
    const auto* test = std::get_if<syntax::InstanceOf>(&program[e].node);
    const auto* key =
        test != nullptr ? std::get_if<syntax::ReadField>(&program[test->object].node) : nullptr;
    if (key == nullptr || key->of_class) continue;
    keys.fields.insert(syntax::field_of(program, *key));
    keys.of = test->of;
  }
  return keys;
}

Plan first_plan(const syntax::Program& program, syntax::Roles roles) {
  for (const MethodId resolver : roles.resolvers)
    if (is_identity(program, roles, resolver)) roles.identities.insert(resolver);
  Plan plan;
  for (const syntax::ExprId assumption : program.assumptions)
    plan.invariants.merge(folded_code(program, roles).called_in(assumption));
  for (const MethodId m : syntax::implied_invariants(program)) {
    if (syntax::implied_by(program[m]) != syntax::Implied::sentinel) roles.skipped.insert(m);
    if (auto keys = keys_of(program, m)) plan.keys = std::move(keys);
  }
  plan.recursions = recursions_of(program, roles);
  plan.roles = std::move(roles);
  return plan;
}

class Attempts {
 public:
  Attempts(const syntax::Program& program, syntax::Roles roles)
      : program_(program), roles_(std::move(roles)) {}

  Result<Plan, std::vector<Misfit>> plan() {
    constexpr int kMostAttempts = 40;
    for (int attempt = 0; attempt < kMostAttempts; ++attempt) {
      Plan plan = first_plan(program_, roles_);
      try {
        refuse_tangled_loops(plan.recursions);
        complete_plan(program_, plan);
        if (plan.other_passes.empty() || !plan.recursions.empty()) return plan;
        break;
      } catch (const NoSentinel&) {
        roles_.end.reset();
        roles_.class_of_end.reset();
        roles_.fields_of_end.clear();
      } catch (const Misfit& misfit) {
        if (!first_) first_ = misfit;
        if (!skip_one_of(misfit.calls)) break;
      } catch (const Unskippable& skipped) {
        roles_.skipped.erase(skipped.method);
        refused_.insert(skipped.method);
      }
    }
    return Failure{obstacles()};
  }

 private:
  bool skip_one_of(const std::vector<MethodId>& calls) {
    const std::set<MethodId> named = syntax::named_invariants(program_);
    return std::ranges::any_of(calls, [&](MethodId m) {
      return !named.contains(m) && !syntax::implied_by(program_[m]) && !refused_.contains(m) &&
             !program_[m].result.resolved.is_number() && !roles_.resolvers.contains(m) &&
             !roles_.facts.contains(m) && roles_.skipped.insert(m).second;
    });
  }

  /// Each line of the source is named once. What follows from an obstacle mostly stands on the same line.
  std::vector<Misfit> obstacles() {
    constexpr std::size_t kMost = 8;
    roles_.skipped.clear();
    std::vector<Misfit> all = obstacles_of(program_, first_plan(program_, roles_));
    if (first_) all.insert(all.begin(), *first_);
    std::set<std::pair<std::string, std::uint32_t>> lines;
    std::erase_if(all, [&](const Misfit& m) {
      const std::uint32_t at = program_[m.where].where.begin;
      return lines.size() == kMost ||
             !lines.emplace(program_.source.file_at(at), program_.source.place(at).line).second;
    });
    return all;
  }

  const syntax::Program& program_;
  syntax::Roles roles_;
  std::set<MethodId> refused_;
  std::optional<Misfit> first_;
};

}  // namespace

syntax::ExprId start_of(const syntax::Program& program, const Recursion& recursion) {
  if (!recursion.loop) return program[recursion.method].body;
  const syntax::Node& node = program[recursion.loop->head.owner].node;
  if (const auto* loop = std::get_if<syntax::While>(&node)) return loop->condition;
  return std::get<syntax::Blocks>(node).blocks[recursion.loop->head.index].body;
}

std::string sentence_of(const Misfit& misfit, const std::function<std::string(MethodId)>& name_of) {
  const std::string subject = misfit.pass ? name_of(*misfit.pass) : "the method";
  const std::string callee = misfit.callee ? name_of(*misfit.callee) : "";
  // Only generated methods have such names.
  const bool is_named = !callee.empty() && callee.find_first_of("-$") == std::string::npos;
  return subject + (is_named ? " calls " + callee + ", which " : " ") + misfit.reason;
}

Result<Plan, std::vector<Misfit>> plan_of(const syntax::Program& program, syntax::Roles roles) {
  auto plan = Attempts(program, roles).plan();
  roles = plan ? plan.value().roles : first_plan(program, roles).roles;
  const auto misfit = misfit_of_method(program, roles);
  if (!misfit) return plan;
  std::vector<Misfit> all = plan ? std::vector<Misfit>{} : plan.error();
  all.push_back(*misfit);
  return Failure{std::move(all)};
}

}  // namespace heapsum::unfold
