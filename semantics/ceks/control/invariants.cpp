// SPDX-License-Identifier: Apache-2.0
#include <heapsum/semantics/invariants.hpp>

#include <algorithm>

#include <heapsum/syntax/keeping.hpp>

#include "ceks/control/invariants.hpp"

namespace heapsum::semantics {

namespace {

std::optional<InvariantRun> run_at(const syntax::Program& program, syntax::ExprId check) {
  if (syntax::is_kept(program, check)) return InvariantRun{check, true};
  if (std::ranges::count(program.assumptions, check) > 0) return InvariantRun{check, false};
  return std::nullopt;
}

bool has_strict_invariants(const Step& s) {
  return s.bounds.counts_levels || syntax::keeps_invariants(s.program);
}

void end_invariant(Config& c, const InvariantRun& run) {
  c.ends({.kind = run.is_asserted ? OutcomeKind::invariant : OutcomeKind::excluded,
          .where = run.check,
          .clause = run.check});
}

/// The method adds few nodes to an input within the bounds, so only an invariant that hardly ends gets so far.
std::uint64_t limit_of_asserted(const Bounds& bounds) {
  constexpr std::uint64_t kSpare = 64;
  const std::uint64_t levels = bounds.k == kUnbounded ? 0 : bounds.k;
  return 2 * std::max<std::uint64_t>(levels, bounds.unwind) + kSpare;
}

}  // namespace

std::optional<InvariantRun> invariant_run(const syntax::Program& program, const Continuation& k) {
  std::optional<InvariantRun> run;
  const Frame* waiting = k.newest_where([&](const Frame& frame) {
    if (const auto* check = std::get_if<CheckOf>(&frame)) run = run_at(program, check->at);
    return run.has_value();
  });
  return waiting != nullptr ? run : std::nullopt;
}

const Thrown* thrown_before_invariant(const syntax::Program& program, const Continuation& k) {
  const Frame* frame = k.newest_where([&](const Frame& one) {
    const auto* pending = std::get_if<PendingIn>(&one);
    return pending != nullptr && pending->at == program.keeping.attempt;
  });
  return frame == nullptr ? nullptr
                          : std::get_if<Thrown>(std::get<PendingIn>(*frame).pending.get());
}

namespace ceks {

Bound bound_beyond_unwind(const Step& s, const Config& c, Bound of_method, std::uint32_t count) {
  const auto run = has_strict_invariants(s) ? invariant_run(s.program, c.kont) : std::nullopt;
  if (!run) return of_method;
  if (run->is_asserted)
    return count < limit_of_asserted(s.bounds) ? Bound::none : Bound::asserted_work;
  if (!s.bounds.counts_levels) return of_method;
  if (s.bounds.k == kUnbounded) return Bound::assumed_iterations;
  if (count <= s.bounds.k) return Bound::none;
  if (of_method == Bound::calls) return Bound::levels;
  // A loop with a worklist may take each object of these levels, and each null link.
  return count < 2 * c.heap.input_count() ? Bound::none : Bound::assumed_iterations;
}

void fail(const Step& s, Config& c, const Outcome& outcome) {
  // Any other assumption states a fact about the input, which holds inside an invariant too.
  const bool is_failure =
      is_error(outcome.kind) || s.program.keeping.own_assumptions.contains(outcome.where);
  const auto run =
      is_failure && has_strict_invariants(s) ? invariant_run(s.program, c.kont) : std::nullopt;
  run ? end_invariant(c, *run) : c.ends(outcome);
}

void throw_at_check(const Step& s, Config& c, Thrown x, const CheckOf& k) {
  const auto run = has_strict_invariants(s) ? run_at(s.program, k.at) : std::nullopt;
  if (!run) return throw_on(s, c, std::move(x));
  end_invariant(c, *run);
  s.fired(RuleId::ceks_check_fails, c);
}

}  // namespace ceks
}  // namespace heapsum::semantics
