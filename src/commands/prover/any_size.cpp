// SPDX-License-Identifier: Apache-2.0
#include <heapsum/prover/any_size.hpp>

#include <algorithm>
#include <ranges>

#include <heapsum/syntax/keeping.hpp>

#include "evaluator/evaluator.hpp"

namespace heapsum::prover {

namespace {

class SizeProver {
 public:
  SizeProver(const SizeTask& task, Meter& meter)
      : task_(task),
        evaluator_(
            task.program, nullptr, meter, none_,
            {.has_stack = task.program.is_from_class_files(), .invariants = task.invariants}) {}

  void run(SizeProof& proof) {
    using enum semantics::OutcomeKind;
    evaluator_.run(ExitRule::refuse);
    if (static_cast<Wide>(t_.size()) >= kGap / 2) throw GiveUp{"the formula is too large"};
    proof.open = first_open([](const Obligation& o) { return o.kind == unsupported; });
    if (!proof.open) proof.open = first_open([&](const Obligation& o) { return is_kept(o); });
    proof.keeps_invariants = !proof.open && !task_.only_at;
    proof.needs_bound = p_.shared.solver.needs_bound();
    if (!proof.open)
      proof.open =
          first_open([&](const Obligation& o) { return o.kind != unsupported && !is_kept(o); });
    if (proof.open) return;
    proof.owned_parameters = owned_parameters();
    proof.needs_bound = p_.shared.solver.needs_bound();
    proof.has_list = !p_.shared.walks.empty();
    proof.has_array = p_.loops.has_read_elements();
    for (const auto& [head, sentences] : p_.sentences) proof.by.loops[head].invariants = sentences;
  }

 private:
  using What = SizeProof::Open::What;

  [[nodiscard]] bool is_kept(const Obligation& o) const {
    return syntax::is_kept(task_.program, o.where);
  }

  /// Returns the condition under which the obligation is reached and is no refusal.
  Term unexcused(const Evaluation::Reached& r) {
    using enum semantics::OutcomeKind;
    const Obligation& o = r.obligation;
    if (o.kind == unsupported) return r.when;
    if (task_.only_at && o.where != task_.only_at) return kFalse;
    // The search has seen one class at this place, and another need not be a refusal.
    if (o.kind == exception && o.what == kOfSeveralClasses) return r.when;
    if (o.kind == exception && task_.refusals.contains(o.where)) return kFalse;
    Term when = r.when;
    if ((o.kind == exception || o.kind == null_dereference) &&
        task_.refusals_of_null.contains(o.where))
      for (const std::size_t slot : task_.null_arguments) {
        const Term argument = p_.operands.at(slot).term;
        const Term is_cause = o.kind == exception ? kTrue : may_come_from(r.dereferenced, argument);
        when = t_.both(when, t_.no(t_.both(t_.equal(argument, kZero), is_cause)));
      }
    return when;
  }

  /// Returns the condition under which a value is the argument, or something that a loop may have made of it.
  Term may_come_from(Term value, Term argument) {
    std::map<Term, Term> known{{argument, kTrue}};
    const auto of = [&](this const auto& self, Term term) -> Term {
      if (const auto at = known.find(term); at != known.end()) return at->second;
      const Node node = t_[term];
      const auto [condition, first, second] = node.operands;
      if (node.op != Op::choice)
        return Terms::truth(node.time > 0 && !p_.shared.m.heap.column_read_by(node) &&
                            std::ranges::none_of(p_.shared.walks, [&](const Walk& walk) {
                              return walk.is_at(node);
                            }));
      const Term then = self(first), otherwise = self(second);
      return known[term] = t_.choice(condition, then, otherwise);
    };
    return of(value);
  }

  /// One query for all obligations would mix their instances, and take several times as long.
  std::optional<SizeProof::Open> first_open(
      const std::function<bool(const Obligation&)>& is_meant) {
    for (const Evaluation::Reached& r : evaluator_.result().obligations)
      if (is_meant(r.obligation))
        if (const auto model = p_.shared.solver.model_of(unexcused(r)))
          return described(r.obligation, *model);
    return {};
  }

  [[nodiscard]] SizeProof::Open described(const Obligation& o,
                                          const Instances::Model& model) const {
    if (o.kind == semantics::OutcomeKind::unsupported)
      return p_.obstacles.contains(o.where)
                 ? SizeProof::Open{What::loop, o.where, p_.obstacles.at(o.where)}
                 : SizeProof::Open{What::unsupported, o.where, o.what};
    if (!is_kept(o)) return {What::failure, o.where, o.what};
    for (const auto& [test, reached] : p_.tests | std::views::reverse)
      if (model(reached)) return {What::test_of_invariant, test};
    return {What::test_of_invariant};
  }

  std::set<std::size_t> owned_parameters() {
    const syntax::Program& program = task_.program;
    Memory& m = p_.shared.m;
    const auto is_of_receiver = [&](syntax::ExprId assumption) {
      const syntax::Invoke& call = syntax::invariant_call(program, assumption);
      const auto* object = std::get_if<syntax::Variable>(&program[call.object].node);
      return !call.of_class && object != nullptr && object->slot.index() == 0;
    };
    std::set<std::size_t> all;
    if (!std::ranges::all_of(program.assumptions, is_of_receiver)) return all;
    Term writes = kFalse;
    for (const Effects::Written& w : m.effects.written)
      if (!m.heap[w.column].is_ghost && t_[w.object.term].sort.range.high > 0 &&
          (!m.field_of(w.column) || m.field_of(w.column)->of != program.statics))
        writes = t_.either(writes, w.when);
    for (std::size_t slot = 1; slot <= program[program.entry].parameters.size(); ++slot) {
      const Value given = p_.operands[slot];
      const auto may_have_it = [&](const Walk& walk) {
        return m.objects.common(walk.root.kinds, given.kinds) != Kinds{};
      };
      if (std::ranges::none_of(p_.shared.walks, may_have_it)) continue;
      const Term is_owned =
          t_.either(t_.equal(given.term, kZero), p_.loops.was_checked(given.term));
      if (p_.shared.solver.refutes(t_.both(writes, t_.no(is_owned)))) all.insert(slot);
    }
    return all;
  }

  const SizeTask& task_;
  EarlyInitialisers none_;
  Evaluator evaluator_;
  ByPositions& p_ = evaluator_.use_positions(task_);
  Terms& t_ = evaluator_.terms();
};

}  // namespace

SizeProof prove_by_positions(const SizeTask& task, const Limits& limits) {
  using Open = SizeProof::Open;
  if (task.program.linker != nullptr)
    return {Open{Open::What::limit, {}, "the program is not complete"}};
  Meter meter(limits);
  SizeProof proof;
  try {
    SizeProver(task, meter).run(proof);
  } catch (const GiveUp& stop) {
    proof.open = {Open::What::limit, {}, stop.why};
  } catch (const std::bad_alloc&) {
    proof.open = {Open::What::limit, {}, "memory ran out"};
  }
  proof.exhausted = meter.exhausted();
  return proof;
}

}  // namespace heapsum::prover
