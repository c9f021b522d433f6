// SPDX-License-Identifier: Apache-2.0
// The proof of contents. It proves the invariant again with the sums as further measures, and then keeps the templates that hold.
#include <heapsum/unfold/contents.hpp>

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include <heapsum/syntax/keeping.hpp>

#include "invariant/recursions.hpp"
#include "summaries/contents/templates.hpp"
#include "summaries/invariant/induction.hpp"
#include "summaries/prefix.hpp"
#include "summaries/solving.hpp"

namespace heapsum::unfold {
namespace trees {
namespace {

using Values = FollowedEntry::Values;

/// Each is one proof.
struct Case {
  bool is_key_null;
  Values values;
  /// A recursion that may throw must not write before it recurs. So at first, a throw in one that writes has to be dead.
  bool admits_all_throws;
};

struct Met {
  std::string words;
  contents::Conventions conventions;
  bool has_object_as_key, is_key_argument_object;
};

/// Drops the claims that the clause may break, and all of them if the solver does not decide. It has the clause's premises.
void drop_broken(Subject& subject, const Clause& clause, std::set<std::size_t>& alive) {
  for (;;) {
    Exprs ways;
    for (const auto& [claim, fails] : clause.breaches)
      if (alive.contains(claim)) ways.push_back(fails);
    const Answer answer = ways.empty() ? Answer::unsat : subject.check({subject.logic.any(ways)});
    if (answer == Answer::unsat) return;
    const std::size_t before = alive.size();
    if (answer == Answer::sat) {
      const z3::model model = subject.facts.model();
      for (const auto& [claim, fails] : clause.breaches)
        if (alive.contains(claim) && is_true_in(model, fails)) alive.erase(claim);
    }
    if (alive.size() == before) alive.clear();
  }
}

/// Returns the first claim that no clause can break. The answer of the proof rests on this and on `is_solved`.
std::optional<std::size_t> first_unbroken(Subject& subject, const Attempt& attempt,
                                          const Solution& solution, std::size_t claims) {
  std::set<std::size_t> alive(std::from_range, std::views::iota(0UZ, claims));
  Prefix told(subject.facts);
  for (const Clause& clause : attempt.system.clauses) {
    if (clause.breaches.empty() || alive.empty()) continue;
    told.become(premises_of(subject.logic, clause, attempt.outline.predicates, solution));
    drop_broken(subject, clause, alive);
  }
  return alive.empty() ? std::nullopt : std::optional(*alive.begin());
}

/// The lemmas of the invariant are facts here, and stay.
void add_templates(const FollowedCall& call, const Dimensions& dimensions, const Attempt& attempt,
                   Solution& solution) {
  const Predicates& predicates = attempt.outline.predicates;
  std::vector<Clause> steps;
  for (const Clause& clause : attempt.system.clauses)
    if (clause.head)
      steps.push_back({premises_of(call.m.logic, clause, predicates, solution),
                       clause.uses,
                       {},
                       clause.assumed,
                       clause.head});
  std::vector<Atoms> guesses;
  for (const Predicate& predicate : predicates)
    guesses.push_back(templates_of(call, dimensions, attempt.system, predicate));
  const Solution more = surviving(call.m.subject, steps, predicates, guesses);
  for (auto [known, found] : std::views::zip(solution, more)) known.append_range(found);
}

bool throws_a(const syntax::Program& program, const syntax::Throw& thrown, std::string_view name) {
  return name.empty() ||
         std::ranges::any_of(program[program[thrown.value].type.of].is_a,
                             [&](syntax::ClassId of) { return program[of].name == name; });
}

Refusals refusals_in(const TreeTask& task, const contents::Role& role, const Case& c) {
  using namespace syntax;
  const Program& program = task.program;
  const CallGraph graph = folded_code(program, task.plan.roles);
  const ExprId call = kept_call(program);
  std::set<ExprId> dead;
  for (const MethodId m : graph.reached(call))
    if (!c.admits_all_throws && !c.is_key_null && graph.is_recursive(m) &&
        std::ranges::any_of(graph.effects(program[m].body).writes,
                            [&](const FieldOf& f) { return task.plan.links.contains(f); }))
      dead.insert_range(graph.code(program[m].body));
  const ClassId node = field(program, *task.plan.links.begin()).type.resolved.of;
  const auto may_be_key = [&](ExprId object) {
    const Type type = program[object].type;
    return type.kind == Type::Kind::object && !is_subclass(program, type.of, node) &&
           type.of != program.entry_owner;
  };
  Refusals all;
  for (const ExprId e : graph.code(call)) {
    const auto* read = std::get_if<ReadField>(&program[e].node);
    const auto* invoke = std::get_if<Invoke>(&program[e].node);
    const bool uses_key = (read != nullptr && !read->of_class && may_be_key(read->object)) ||
                          (invoke != nullptr && !invoke->of_class && may_be_key(invoke->object));
    const auto* thrown = std::get_if<Throw>(&program[e].node);
    if (thrown != nullptr ? !dead.contains(e) && throws_a(program, *thrown, prescribed_throw(role))
                          : uses_key && c.is_key_null)
      all.emplace(e, Refusal::on_any_input);
  }
  return all;
}

class ContentsProver {
 public:
  ContentsProver(const TreeTask& task, const contents::Entries& entries, const contents::Role& role,
                 const Limits& limits, Costs& costs)
      : task_(task), entries_(entries), role_(role), limits_(limits), costs_(costs) {}

  contents::Answer answer(Values values) {
    contents::Answer answer{.operation = role_.operation, .needs_bound = true, .is_of_tree = true};
    auto met = in_case({false, values, false});
    if (!met && met.error().where &&
        std::holds_alternative<syntax::Throw>(task_.program[*met.error().where].node))
      met = in_case({false, values, true});
    if (!met) return open(answer, met.error());
    Met all = std::move(met).value();
    if (all.is_key_argument_object) {
      const auto of_null = in_case({true, values, true});
      if (!of_null) return open(answer, of_null.error(), "for a null key, ");
      all.words += "; " + of_null.value().words;
      for (const auto& [choice, made] : of_null.value().conventions)
        if (all.conventions.emplace(choice, made).first->second != made) {
          answer.sentence = "a null key gives another result than an absent one";
          return answer;
        }
    }
    if (all.has_object_as_key) all.words += "; keys that compare as equal count as one key";
    if (values == Values::never_null) {
      all.words += "; all this provided that no stored value is null";
      all.conventions.emplace(kChoiceOfNullValues, kNeverStored);
    }
    answer.kind = contents::Answer::Kind::proved;
    answer.sentence = std::move(all.words);
    if (!all.conventions.empty()) answer.conventions = {std::move(all.conventions)};
    return answer;
  }

 private:
  static contents::Answer open(contents::Answer answer, const Unproved& why,
                               const char* where = "") {
    answer.sentence =
        fmt::format("{}{}{}", where,
                    why.kind == Unproved::Kind::open ? "no lemma excludes that " : "", why.reason);
    return answer;
  }

  Result<Met, Unproved> in_case(const Case& c) {
    return attempted(task_.names, [&] {
      Subject subject({task_.program, task_.plan, refusals_in(task_, role_, c), task_.names},
                      limits_, costs_);
      return proof(subject, c);
    });
  }

  void refuse_further_data(const Measures& m) const {
    for (const syntax::FieldOf& f : entries_.derived)
      if (contents::changes_entries(role_.operation) && !follows_from_invariant(m, f))
        throw NotCovered{
            fmt::format("a node has further data in {}", syntax::field(task_.program, f).name)};
  }

  /// The sums count keys by their rank, wherever they are. Callers of some containers can tell more.
  void refuse_lost_distinctions(const Measures& m, const FollowedEntry& entry) const {
    const syntax::Type type = syntax::field(task_.program, entries_.key.value()).type.resolved;
    const bool is_box = std::ranges::any_of(
        task_.plan.roles.boxers | std::views::keys,
        [&](syntax::MethodId boxer) { return task_.program[boxer].owner == type.of; });
    if (entry.may_repeat && type.is_reference() && !is_box &&
        role_.copies != contents::Role::Copies::one && contents::changes_entries(role_.operation))
      throw NotCovered{"keys that compare as equal may be different objects"};
    if (!m.order && task_.plan.links.size() == 1 &&
        (role_.operation == contents::Operation::push ||
         role_.operation == contents::Operation::enqueue))
      throw NotCovered{"a recursive checker gives its list no positions"};
  }

  Met proof(Subject& subject, const Case& c) const {
    Logic& logic = subject.logic;
    const Dimensions dimensions(subject);
    narrow_keys(subject, dimensions);
    Measures measures = measured(subject, dimensions).measures;
    refuse_further_data(measures);
    contents::Entries followed = entries_;
    // The result of `find` is the stored object, and not just one that equals it.
    if (role_.operation == contents::Operation::find && !followed.value)
      followed.value = followed.key;
    const FollowedEntry entry(measures, followed, c.values);
    refuse_lost_distinctions(measures, entry);
    const Measures bounded = with_bound(std::move(measures));
    FollowedCall call(bounded, entry, role_);
    const bool may_be_null = call.key && logic.is_reference(call.key->given);
    if (may_be_null)
      subject.facts.add(
          logic.same(logic.same(call.key->given, logic.null), logic.truth(c.is_key_null)));
    subject.facts.add(bounded.is_valid(call.claims.at_entry));
    const Statements menu = c.is_key_null ? statements_for_null_key(call) : statements_of(call);
    if (menu.empty()) refuse("no usual statement fits its signature and its checker");
    call.claims.all = {std::from_range, menu | std::views::transform(&Statement::claim)};
    auto [attempt, atoms, solution] = solved(bounded, dimensions, &call.claims);
    auto met = first_unbroken(subject, *attempt, solution, menu.size());
    if (!met) {
      add_templates(call, dimensions, *attempt, solution);
      met = first_unbroken(subject, *attempt, solution, menu.size());
    }
    if (!met) refuse("");
    require_solved(subject, *attempt, solution);
    return {menu[*met].words, menu[*met].conventions, logic.is_reference(entry.key_formal),
            may_be_null};
  }

  const TreeTask& task_;
  const contents::Entries& entries_;
  const contents::Role& role_;
  const Limits& limits_;
  Costs& costs_;
};

}  // namespace
}  // namespace trees

contents::Answer prove_contents(const TreeTask& task, const contents::Question& question,
                                const Limits& limits, Costs& costs) {
  using enum contents::Answer::Kind;
  const contents::Entries& entries = question.entries;
  contents::Answer first{not_covered, {}, "a tree has no positions"};
  if (task.plan.links.empty()) return {not_covered, {}, "the checker follows no link"};
  const bool may_take_null_for_absent =
      entries.value && entries.is_value_compared_with_null &&
      syntax::field(task.program, *entries.value).type.resolved.is_reference();
  for (const contents::Role& role : question.roles | std::views::filter(trees::suits_trees)) {
    contents::Answer answer;
    try {
      trees::ContentsProver prover(task, entries, role, limits, costs);
      answer = prover.answer(trees::Values::any);
      if (answer.kind != proved && may_take_null_for_absent)
        if (auto second = prover.answer(trees::Values::never_null); second.kind == proved)
          return second;
    } catch (trees::NotCovered& why) {
      answer = {not_covered, role.operation, std::move(why.reason)};
    }
    if (answer.kind == proved) return answer;
    if (first.kind == not_covered) first = std::move(answer);
  }
  return first;
}

}  // namespace heapsum::unfold
