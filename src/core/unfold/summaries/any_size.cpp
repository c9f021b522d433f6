// SPDX-License-Identifier: Apache-2.0
#include <heapsum/unfold/any_size.hpp>

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include "summaries/invariant/balance.hpp"
#include "summaries/invariant/induction.hpp"
#include "summaries/learn/learner.hpp"
#include "summaries/prefix.hpp"

namespace heapsum::unfold {
namespace trees {
namespace {

/// Each clause holds under the lemmas. The verdict rests on this, and not on the learner.
bool is_solved(Subject& subject, const std::vector<Clause>& clauses, const Predicates& predicates,
               const Solution& solution) {
  const Logic& logic = subject.logic;
  const auto meaning = [&](const Use& use) {
    return use.predicate < solution.size()
               ? logic.all(instances(solution[use.predicate], predicates[use.predicate], use))
               : logic.yes;
  };
  Prefix told(subject.facts);
  return std::ranges::all_of(clauses, [&](const Clause& clause) {
    Exprs given;
    for (const Use& use : clause.uses) given.push_back(meaning(use));
    given.insert(given.end(), clause.facts.begin(), clause.facts.end());
    told.become(given);
    Exprs claims{clause.head ? logic.implies(clause.assumed, meaning(*clause.head)) : logic.yes};
    for (const Clause::Obligation& obligation : clause.obligations)
      claims.push_back(logic.negated(obligation.fails));
    return subject.proves(logic.all(claims));
  });
}

/// The clauses of the method with one kind of arithmetic.
struct Attempt {
  Attempt(const Measures& m, Outline known, Overflow kind)
      : overflow(kind), outline(std::move(known)), system(clauses_of_method(m, outline, kind)) {}

  Overflow overflow;
  Outline outline;
  System system;
};

/// The same lemmas may do without the bound on nodes.
bool holds_without_bound(const Measures& unbounded, const Attempt& solved,
                         const Solution& solution) {
  const auto formals = [](const Attempt& a) {
    return a.outline.predicates.empty() ? Exprs{} : values_of(a.outline.predicates[0].places);
  };
  try {
    const Attempt again(unbounded, solved.outline, solved.overflow);
    return std::ranges::equal(formals(solved), formals(again), is) &&
           is_solved(unbounded.subject, again.system.clauses, again.outline.predicates, solution);
  } catch (const Unproved&) {
    return false;
  }
}

std::vector<TreeProof::Summary> summaries_of(Subject& subject, const Predicates& predicates,
                                             const std::vector<Atoms>& atoms,
                                             const Solution& solution) {
  std::map<RecursionId, TreeProof::Summary> by_recursion;
  for (std::size_t p = 0; p < predicates.size(); ++p) {
    const Recursion& r = subject.task.plan.recursions[predicates[p].of];
    TreeProof::Summary& summary = by_recursion[predicates[p].of];
    summary.method = r.method;
    if (r.loop) summary.loop = start_of(subject.program, r);
    for (const Expr& lemma : solution[p])
      (predicates[p].kind == Predicate::Kind::before ? summary.before : summary.after)
          .push_back(text_of(subject, atoms[p], lemma));
  }
  std::vector<TreeProof::Summary> all;
  all.reserve(by_recursion.size());
  for (auto& [id, summary] : by_recursion) all.push_back(std::move(summary));
  return all;
}

/// Each use of a narrowed variable is an obligation, so a wrong guess only loses the proof.
const Dimensions& with_narrowed_keys(Subject& subject, const Dimensions& dimensions) {
  Plan& plan = subject.task.plan;
  if (!plan.keys) return dimensions;
  const auto narrow = [&](syntax::Type& type, const Slot& slot) {
    for (const syntax::FieldOf& key : plan.keys->fields)
      if (type.kind == syntax::Type::Kind::object &&
          syntax::is_subclass(subject.program, plan.keys->of, type.of) &&
          dimensions.of(slot) == dimensions.of(slot_of_field(id_of(subject.logic.field(key)))))
        type.of = plan.keys->of;
  };
  for (Recursion& r : plan.recursions | std::views::drop(subject.passes)) {
    for (Variable& v : r.parameters) narrow(v.type, slot_of(r.method, v.slot));
    if (!r.loop) narrow(r.results[0], slot_of_result(r.method));
  }
  return dimensions;
}

class Prover {
 public:
  explicit Prover(Subject& subject)
      : subject_(subject),
        dimensions_(subject),
        invariant_(measured(subject, with_narrowed_keys(subject, dimensions_))),
        bounded_(with_bound(invariant_.measures)) {}

  TreeProof proof() {
    std::vector<Language> stages{{2, false}, {2, true}, {3, true}};
    // A test that spares some nodes, such as the root, costs each lemma about it one more atom.
    if (!bounded_.other_tests.empty()) stages.insert(stages.begin() + 1, {3, false});
    const Attempt exact(bounded_, {}, Overflow::excluded);
    std::optional<Attempt> wrapping;
    for (const Language& language : stages) {
      auto found = proof_by(exact, language);
      if (!found && found.error().what == kOverflow)
        found = proof_by(
            wrapping ? *wrapping : wrapping.emplace(bounded_, exact.outline, Overflow::wraps),
            language);
      if (found) return std::move(found).value();
      if (&language == &stages.back())
        throw Unproved{Unproved::Kind::open, found.error().what, found.error().where};
    }
    HS_CHECK(false);
  }

 private:
  Result<TreeProof, Clause::Obligation> proof_by(const Attempt& attempt, Language language) {
    const Predicates& predicates = attempt.outline.predicates;
    const AtomFinder finder(bounded_, dimensions_, attempt.system.holes);
    std::vector<Atoms> atoms;
    for (const Predicate& predicate : predicates) atoms.push_back(finder.of(predicate, language));
    const auto solution =
        learned(subject_, attempt.system.clauses, predicates, atoms, language.width);
    if (!solution) return Failure{solution.error()};
    if (!is_solved(subject_, attempt.system.clauses, predicates, solution.value()))
      throw Unproved{Unproved::Kind::limit, "the solver did not confirm the summaries"};
    // The bound may have made a test of the invariant needless.
    const bool needs_bound = bounded_.tests.size() < invariant_.measures.tests.size() ||
                             !holds_without_bound(invariant_.measures, attempt, solution.value());
    return TreeProof{summaries_of(subject_, predicates, atoms, solution.value()), needs_bound,
                     depth_of(attempt.system), invariant_.errors};
  }

  [[nodiscard]] TreeProof::Depth depth_of(const System& system) const {
    using enum TreeProof::Depth;
    const syntax::Program& program = subject_.program;
    if (!system.has_recursion || (!program.is_from_class_files() && !program.stack)) return none;
    return system.descends && is_balanced(bounded_) ? shallow : deep;
  }

  Subject& subject_;
  const Dimensions dimensions_;
  const Measured invariant_;
  const Measures bounded_;
};

}  // namespace
}  // namespace trees

namespace {

/// One proof covers the calls without such a null argument, and another those with one.
TreeProof proof_by_cases(TreeTask task, const Limits& limits, Costs& costs) {
  const auto proof = [&](bool has_null) {
    TreeTask one = task;
    if (!has_null)
      std::erase_if(one.refusals,
                    [](const auto& r) { return r.second == Refusal::on_null_argument; });
    trees::Subject subject(std::move(one), limits, costs);
    Exprs cases;
    for (const std::size_t slot : task.null_arguments)
      cases.push_back(subject.logic.same(subject.arguments[slot], subject.logic.null));
    subject.facts.add(subject.logic.same(subject.logic.any(cases), subject.logic.truth(has_null)));
    return trees::Prover(subject).proof();
  };
  TreeProof found = proof(false);
  if (task.null_arguments.empty()) return found;
  const TreeProof with_null = proof(true);
  found.needs_bound |= with_null.needs_bound;
  found.depth = std::max(found.depth, with_null.depth);
  return found;
}

}  // namespace

bool admits_only_trees(const syntax::Program& program, const Plan& plan, const Names& names) {
  constexpr std::uint64_t kMostWork = 100'000;
  Costs costs;
  const Limits limits{.of_solver = {.effort = solver::kBriefEffort},
                      .is_out_of_work = [&] { return costs.work > kMostWork; }};
  try {
    trees::Subject subject({program, plan, {}, names}, limits, costs);
    trees::measured(subject, trees::Dimensions(subject));
    return true;
  } catch (const Unproved&) {
  } catch (const Misfit&) {
  } catch (const z3::exception&) {
  }
  return false;
}

Result<TreeProof, Unproved> prove_for_any_size(TreeTask task, const Limits& limits, Costs& costs) {
  const Names names = task.names;
  try {
    return proof_by_cases(std::move(task), limits, costs);
  } catch (Unproved& why) {
    return Failure{std::move(why)};
  } catch (const Misfit& misfit) {
    return Failure{
        Unproved{Unproved::Kind::misfit, sentence_of(misfit, names.method), misfit.where}};
  } catch (const z3::exception&) {
    return Failure{Unproved{Unproved::Kind::limit, "it reached its limit"}};
  }
}

}  // namespace heapsum::unfold
