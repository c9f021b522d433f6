// SPDX-License-Identifier: Apache-2.0
#include "breakage.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "../labels/endless.hpp"
#include "breakage_watch.hpp"

namespace heapsum::check {
namespace {

using report::Breakage;
using semantics::Config;
using semantics::Location;
using semantics::OutcomeKind;
using syntax::ExprId;

/// An endless invariant is watched for so many steps from its start.
constexpr std::uint64_t kStepsOfEndless = 30'000;

/// The state is one of the wrapper, which has the entry's parameters, and then its result.
void begin_assertion(const syntax::Program& program, const syntax::Invoke& call,
                     const guard::Terms& terms, const Config& c, BreakageWatch& watch) {
  BreakageWatch::Roots roots = watch.operands_in(c, program.entry);
  Location subject;
  for (const ExprId e :
       syntax::subexpressions(program, call.of_class ? call.arguments[0] : call.object))
    if (const auto* variable = std::get_if<syntax::Variable>(&program[e].node)) {
      subject = object_in(c.env[variable->slot]);
      if (variable->slot.index() > program[program.entry].parameters.size())
        roots.emplace_back("result", c.env[variable->slot]);
    }
  for (const ExprId e : syntax::subexpressions(program, call.object) | std::views::reverse)
    if (const auto* outer = std::get_if<syntax::ReadField>(&program[e].node))
      subject = object_in(c.heap[subject].fields[outer->slot.index()]);
  watch.begin_invariant(terms, c, roots, subject);
}

const explore::Seen kNothing = [](const guard::Terms&, const Config&) {};

/// Returns the step at which the run begins the assertion.
std::optional<std::uint64_t> start_of(const syntax::Program& program,
                                      const semantics::InputHeap& input, ExprId assertion,
                                      std::uint64_t most_steps) {
  std::optional<std::uint64_t> step;
  bool is_last = false;
  const auto look = [&](const guard::Terms&, const Config& c) {
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    if (eval == nullptr || !syntax::is_kept(program, eval->expr)) return;
    is_last = eval->expr == assertion;
    step = c.steps;
  };
  explore::follow_concretely(program, input, most_steps, look, kNothing);
  return is_last ? step : std::nullopt;
}

}  // namespace

std::optional<Breakage> breakage_of(report::NamedPlaces& places, const semantics::InputHeap& input,
                                    ExprId assertion, std::uint64_t most_steps) {
  const syntax::Program& program = places.program();
  std::optional<semantics::Outcome> end;
  explore::run_concretely(program, input, most_steps, [&](const Config& c) { end = c.outcome(); });
  if (end && (end->kind != OutcomeKind::invariant || end->where != assertion)) return std::nullopt;
  BreakageWatch watch(places);
  if (!end) {
    const auto start = start_of(program, input, assertion, most_steps);
    const auto at = start ? repeated_state(program, input, *start) : std::nullopt;
    if (!at) return std::nullopt;
    watch.expect_endless(*at);
    most_steps = *start + kStepsOfEndless;
  }
  const ExprId method = syntax::kept_call(program);
  const syntax::Invoke& invariant = syntax::invariant_call(program, assertion);
  const auto look = [&](const guard::Terms& terms, const Config& c) {
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    if (eval != nullptr && eval->expr == method)
      watch.begin_method(c, watch.operands_in(c, program.entry));
    if (eval != nullptr && eval->expr == assertion)
      begin_assertion(program, invariant, terms, c, watch);
    watch.see(c);
  };
  explore::follow_concretely(program, input, most_steps, look, kNothing);
  return std::move(watch).take(invariant.target);
}

bool needs_inner_fields(const syntax::Program& program, const semantics::InputHeap& input,
                        std::uint64_t most_steps) {
  std::set<syntax::FieldOf> outer;
  for (const ExprId assertion : program.keeping.assertions)
    outer.merge(syntax::field_use(program, syntax::subexpressions(program, assertion)).reads);
  bool needs = false;
  const auto look = [&](const guard::Terms&, const Config& c) {
    const auto* given = std::get_if<semantics::Return>(&c.control);
    const auto* read = given != nullptr && !c.kont.empty()
                           ? std::get_if<semantics::ReadOf>(&c.kont.top())
                           : nullptr;
    if (read == nullptr || object_in(given->value) != Location::input(0)) return;
    const auto& e = std::get<syntax::ReadField>(program[read->at].node);
    const auto* call = std::get_if<semantics::PopTo>(c.kont.newest_where(
        [](const semantics::Frame& k) { return std::holds_alternative<semantics::PopTo>(k); }));
    needs |= !outer.contains(syntax::field_of(program, e)) && call != nullptr &&
             program[call->callee].role != syntax::Method::Role::wrapper &&
             !syntax::field(program, program.entry_owner, e.slot).is_ghost;
  };
  if (!outer.empty()) explore::follow_concretely(program, input, most_steps, look, kNothing);
  return needs;
}

}  // namespace heapsum::check
